import pom from '../../../../sandboxes/java-streams/pom.xml?raw';
import logSettings from '../../../../sandboxes/java-streams/src/main/resources/simplelogger.properties?raw';
import { likeliestClass } from '../../../lab/java/library/packages.ts';
import type { SourceFile } from '../../../lab/java/source-tree.ts';
import { reviewJava } from '../../../lab/java/translate-java.ts';
import { askedServers } from '../../content/java-servers.ts';
import { classOf, commentsAndLiterals } from './java-class.ts';

const localBroker = /^(localhost|127\.0\.0\.1):9092$/;

/** The libraries that the lab has beside those of the course's project, by what shows their use. Logs go to SLF4J. */
const libraries: readonly (readonly [RegExp, string])[] = [
  [/\blombok\./, 'org.projectlombok:lombok:1.18.48'],
  [/\bcom\.alibaba\.fastjson\./, 'com.alibaba:fastjson:1.2.84'],
  [/\bcom\.alibaba\.fastjson2\./, 'com.alibaba.fastjson2:fastjson2:2.0.67'],
  [
    /\bjsr310\.|\bfindAnd(Register|Add)Modules\b/,
    'com.fasterxml.jackson.datatype:jackson-datatype-jsr310:2.23.1',
  ],
  [/\borg\.junit\.jupiter\./, 'org.junit.jupiter:junit-jupiter:6.1.3'],
  [/\bcom\.google\.gson\./, 'com.google.code.gson:gson:2.15.0'],
  [/\borg\.apache\.logging\.log4j\.|@Log4j2\b/, 'org.apache.logging.log4j:log4j-to-slf4j:2.26.1'],
  [/\borg\.apache\.log4j\.|@Log4j\b/, 'org.slf4j:log4j-over-slf4j:2.0.20'],
  [/\borg\.apache\.commons\.logging\./, 'org.slf4j:jcl-over-slf4j:2.0.20'],
];

function dependenciesOf(sources: readonly SourceFile[]): string {
  const code = sources
    .map(({ text }) => withImports(text).replace(commentsAndLiterals, ''))
    .join('\n');
  return libraries
    .filter(([use]) => use.test(code))
    .map(([, coordinates]) => {
      const [group, artifact, version] = coordinates.split(':');
      return `    <dependency>
      <groupId>${group}</groupId>
      <artifactId>${artifact}</artifactId>
      <version>${version}</version>
    </dependency>
`;
    })
    .join('');
}

/** Returns the files of a Maven project that runs a learner's program. The first source has its `main`. */
export function mavenProject(
  sources: readonly [SourceFile, ...SourceFile[]],
  machines: readonly string[],
  readme: string,
  lang = 'en',
): Readonly<Record<string, string>> {
  const { program, findings } = reviewJava(sources[0].text, {
    lang,
    machines,
    others: sources.slice(1),
  });
  const conflicts = findings.filter(({ kind }) => kind.startsWith('onlyInKafka'));
  if (conflicts.length > 0)
    throw new RangeError(
      conflicts
        .map(({ path, line, advice }) => `${path || sources[0].path}:${line}: ${advice}`)
        .join(' '),
    );
  const ownPom =
    program?.kafkaVersion === '4.4'
      ? pom.replace(/ *<!-- 3\.9.*\n/, '').replaceAll('>3.9.2<', '>4.4.0<')
      : pom;
  // The class of a compact source file has the file's name.
  const isCompact = program !== undefined && program.className === undefined;
  const mainClass = classOf(isCompact ? { ...sources[0], text: '' } : sources[0]);
  const isOfLab = (address: string): boolean =>
    localBroker.test(address.trim()) ||
    machines.some((each) => address.trim().startsWith(`${each}:`));
  const portable = (text: string): string =>
    withImports(text).replace(commentsAndLiterals, (literal) =>
      /^".*:\d+"$/.test(literal) && literal.slice(1, -1).split(',').every(isOfLab)
        ? askedServers
        : literal,
    );
  return {
    ...Object.fromEntries(
      sources.map((each) => [
        `src/${program?.isTest && each === sources[0] ? 'test' : 'main'}/java/${(each === sources[0] ? mainClass : classOf(each)).replaceAll('.', '/')}.java`,
        portable(each.text),
      ]),
    ),
    'src/main/resources/simplelogger.properties': logSettings,
    'pom.xml': ownPom
      .replace(/^<!--.*\s*/, '')
      .replace(/ *<\/dependencies>/, (end) => dependenciesOf(sources) + end)
      .replace('</properties>', `  <exec.mainClass>${mainClass}</exec.mainClass>\n  $&`),
    'README.md': `# ${mainClass}\n\n${readme}\n\n    mvn ${program?.isTest ? 'test' : '-q compile exec:java'}\n`,
  };
}

/** The lab runs a program without any import, as tutorials print it. javac does not. */
function withImports(text: string): string {
  const code = text.replace(commentsAndLiterals, '');
  const words = new Set(code.match(/(?<![\w.])\w+/g));
  if (words.has('import')) return text;
  for (const [, own = ''] of code.matchAll(/\b(?:class|enum|interface|record)\s+(\w+)/g))
    words.delete(own);
  const lines = [...words]
    .flatMap((word) => likeliestClass(word, code) ?? [])
    .map(({ name, from }) => `import ${from}.${name};\n`);
  const { index = 0, 0: line = '' } = /^\s*package\s[^;]*;\s*/m.exec(text) ?? {};
  return (
    text.slice(0, index + line.length) + lines.sort().join('') + text.slice(index + line.length)
  );
}
