import type { HookParameters } from 'astro';
import type { HastPluginDefinition } from 'satteri';
import { createCssVariablesTheme } from 'shiki/core';
import { tokenClasses } from '../../site/content/token-classes.ts';
import { wrapCode } from '../../site/content/wrap-code.ts';
import { requireOfAstro, requirePeer } from './author-packages.ts';
import type { CourseProject } from './course-project.ts';
import { fitColumn } from './fit-column.ts';
import { inLessons } from './in-lessons.ts';
import { lessonLinks } from './lesson-links.ts';
import { explainTerms } from './read-glossary.ts';
import { placeExamples } from './recording/place-examples.ts';

type Satteri = typeof import('@astrojs/markdown-satteri');

const shikiConfig = {
  theme: createCssVariablesTheme({
    name: 'code-colours',
    variablePrefix: '--code-',
    fontStyle: false,
  }),
  transformers: [wrapCode, tokenClasses],
};

/** Adds MDX and the lessons' plugins to the project's Markdown processor. Rejects with AuthorError. */
export async function setUpMarkdown(
  { config, updateConfig, logger }: HookParameters<'astro:config:setup'>,
  { root, base, publicDir, course, isGuest }: CourseProject,
): Promise<void> {
  if (!config.integrations.some(({ name }) => name === '@astrojs/mdx')) {
    requirePeer('@astrojs/mdx', root);
    updateConfig({ integrations: [(await import('@astrojs/mdx')).default()] });
  }
  if (!isGuest) updateConfig({ markdown: { shikiConfig } });
  const satteri = requireOfAstro<Satteri>(root, '@astrojs/markdown-satteri');
  const { processor } = config.markdown;
  if (!satteri.isSatteriProcessor(processor)) {
    logger.warn(
      `markdown.processor is ${processor.name}. Lessons need Astro's default processor to explain terms, to resolve links and to show recordings.`,
    );
    return;
  }
  const links = lessonLinks({ base, languages: course.languages, publicDir });
  const highlighters = isGuest ? [inLessons(root, await highlightLessons(satteri))] : [];
  processor.options.mdastPlugins.unshift(inLessons(root, placeExamples));
  processor.options.hastPlugins.unshift(
    ...highlighters,
    inLessons(root, explainTerms(root)),
    inLessons(root, fitColumn),
    inLessons(root, links),
  );
}

/** Returns a plugin that gives the code of lessons our colours, while the site's other pages keep theirs. */
async function highlightLessons({ satteriCreateHighlightFn }: Satteri) {
  const highlight = await satteriCreateHighlightFn('shiki', shikiConfig);
  const plugin = {
    name: 'highlight-lessons',
    element: {
      filter: ['pre'],
      visit(node, context) {
        const [code] = node.children;
        if (code?.type !== 'element') return undefined;
        // Astro may have highlighted the block already.
        const [, lang = node.properties['dataLanguage'] ?? 'plaintext'] =
          /language-([^,]+)/.exec(String(code.properties['className'])) ?? [];
        return highlight?.(context.textContent(code).replace(/\n$/, ''), String(lang));
      },
    },
  } satisfies HastPluginDefinition;
  return () => plugin;
}
