import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { markdownToHtml } from 'satteri';

export interface ManualPage {
  readonly slug: string;
  readonly lang: string;
  readonly title: string;
  readonly html: string;
}

const forContributors = ['ARCHITECTURE.md', 'DEPENDENCIES.md', 'decisions.md'];
/** Learners' pages first, then those of instructors, authors and Kafka users, as in the README. */
const order = [
  'WORKBENCH JAVA PERF-TESTS SITE DRILLS BROWSERS',
  'CLASSROOM ASSIGNMENTS HOSTING WINDOWS',
  'WRITING EMBEDDING',
  'PACKAGE STREAMS SCHEMAS SHARE-GROUPS MIGRATION CONNECTING EFAK DIFFERENCES INTEROP PERFORMANCE',
  'TROUBLESHOOTING UPGRADING',
].flatMap((line) => line.split(' '));
const rankOf = (name: string) => order.indexOf(name.replace(/\..*/, ''));
const slugOf = (name: string) => name.replace(/\.md$/, '').replace('.', '-').toLowerCase();

/** Renders the users' pages of `docs/`. A link to another file of the repository becomes plain text. */
export function readManual(root: string): readonly ManualPage[] {
  const names = readdirSync(join(root, 'docs')).filter(
    (name) => name.endsWith('.md') && !forContributors.includes(name),
  );
  names.sort((a, b) => rankOf(a) - rankOf(b));
  return names.map((name) => {
    const text = readFileSync(join(root, 'docs', name), 'utf8');
    const html = markdownToHtml(text)
      .html.replace(/<a href="(?!https?:)([^"#]+)([^"]*)">(.*?)<\/a>/g, (_, file, hash, words) =>
        names.includes(file) ? `<a href="../${slugOf(file)}/${hash}">${words}</a>` : words,
      )
      .replace(
        /<(h[23])>(.*?)<\/h/g,
        (_, tag, words) => `<${tag} id="${anchorOf(words)}">${words}</h`,
      )
      .replace(/<(pre|table)>/g, '<$1 tabindex="0">');
    const [, title = name] = /^# (.*)/.exec(text) ?? [];
    return { slug: slugOf(name), lang: name.endsWith('.zh.md') ? 'zh' : 'en', title, html };
  });
}

/** As GitHub makes it, so that the same links work in both places. */
function anchorOf(heading: string): string {
  return heading
    .toLowerCase()
    .replace(/<[^>]*>|&#?\w+;|[^\p{L}\d -]/gu, '')
    .replaceAll(' ', '-');
}
