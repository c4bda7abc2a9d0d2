// The six suites and their parts. A part first runs in `npm test` (quick), in CI (ci) or in
// `npm run test:all` (slow).
import { script, vitest } from './run-part.mjs';

const lessonsCheck = 'scripts/lessons/lessons-check.mjs';
const coreLessons = '01-first-run,01-efak,03-kraft/02-three-nodes,02-wordcount-dsl';
const inChromium = ['programs', 'site', 'chromium'];

/** What a suite needs: the built `programs`, the `site`, `chromium`, Apache Kafka's `jars`, `linux`. */
export const suiteNeeds = {
  check: ['programs'],
  unit: [],
  node: ['programs', 'linux'],
  chromium: inChromium,
  interop: ['programs', 'jars', 'linux'],
  install: [...inChromium, 'linux'],
};

/** Each can also be named by itself. Without `isOneUnit`, its files or lessons are timed and sharded one by one. */
const parts = {
  check: { ...part('check', 'ci', () => script('scripts/check.mjs')), isOneUnit: true },
  // It leaves a third of the CPU idle, so it comes early, while the drills run in the background.
  interop: part('interop', 'ci', () => vitest(['interop', 'interop-alone'])),
  unit: part('unit', 'quick', () => vitest(['unit', 'unit-mocks'])),
  'long-unit': part('unit', 'ci', () => vitest(['unit-ci'])),
  clients: part('node', 'quick', () => vitest(['node'])),
  'long-clients': {
    ...part('node', 'ci', () => vitest(['node-ci'])),
    needs: ['programs', 'site', 'linux'],
  },
  e2e: part('chromium', 'quick', () => vitest(['e2e-quick'])),
  'core-lessons': part('chromium', 'quick', () => solve('--chromium', coreLessons)),
  // Every lesson in both code languages, on Node, apart from what `core-lessons` proves.
  solutions: part('chromium', 'ci', () =>
    script(lessonsCheck, '--jobs=4', '--no-ways', `--proved=${coreLessons}`),
  ),
  'tour-text': part('chromium', 'ci', () =>
    script(lessonsCheck, '--text', '--plain-http', '/zh/', 'tour'),
  ),
  container: part('chromium', 'ci', () => solve('--webcontainer', '02-wordcount-dsl')),
  journeys: part('chromium', 'ci', () => vitest(['e2e'])),
  // They run in virtual time, so they can wait for the CPU as long as it takes.
  drills: {
    ...part('node', 'ci'),
    needs: [],
    isOneUnit: true,
    inBackground: 'scripts/lessons/drills-check.ts',
  },
  platform: {
    ...part('node', 'ci', () => script('src/package/testing/platform/platform-check.ts')),
    needs: ['programs', 'site'],
    isOneUnit: true,
  },
  install: part('install', 'ci', () => vitest(['install'])),
  'slow-unit': part('unit', 'slow', () => vitest(['unit-slow'])),
  'slow-clients': part('node', 'slow', () => vitest(['node-slow'])),
  'slow-interop': part('interop', 'slow', () => vitest(['interop-slow', 'interop-alone-slow'])),
  'slow-journeys': {
    ...part('chromium', 'slow', () => vitest(['e2e-slow'])),
    needs: [...inChromium, 'jars', 'linux'],
  },
  lessons: part('chromium', 'slow', () => script(lessonsCheck, '--jobs=3')),
  'extra-record': part('node', 'slow', () => script(lessonsCheck, '--jobs=3', '--extra-record')),
  java: part('chromium', 'slow', () =>
    script(
      lessonsCheck,
      '--jobs=2',
      '--java',
      '--text',
      '--rotate',
      '--except=tests-and,first-message',
      '00-start,02-transactions,04-streams,tour',
    ),
  ),
  commands: part('chromium', 'slow', () => script(lessonsCheck, '--jobs=4', '--text', '--rotate')),
  trips: part('chromium', 'slow', () =>
    script(lessonsCheck, '--jobs=3', '--trips', '--rotate', `tour,${coreLessons}`),
  ),
  detours: part('chromium', 'slow', () =>
    script(lessonsCheck, '--jobs=3', '--detours', '--rotate'),
  ),
  'core-containers': part('chromium', 'slow', () => solve('--webcontainer', coreLessons)),
  browsers: part('chromium', 'slow', firstLessonEverywhere),
  'slow-install': part('install', 'slow', () => vitest(['install-slow'])),
};

/** Returns the parts that the words of a command line select. Throws for an unknown word. */
export function partsFor(words, includesSlow) {
  const names = words.length === 0 ? namesWhere(({ depth }) => depth === 'quick') : [];
  for (const word of words) names.push(...namesFor(word, includesSlow));
  return [...new Set(names)].map((name) => ({ name, ...parts[name] }));
}

/** Returns a line for each suite, with its parts. */
export function suiteList() {
  const partsOf = (name) => namesWhere(({ suite }) => suite === name).join(', ');
  return Object.keys(suiteNeeds)
    .map((name) => `  ${name}: ${partsOf(name)}`)
    .join('\n');
}

function namesFor(word, includesSlow) {
  // `lessons` proves every solution too, `commands` follows every text, and `core-containers` includes `container`.
  if (word === 'all')
    return Object.keys(parts).filter(
      (name) => !['core-lessons', 'solutions', 'container'].includes(name),
    );
  if (word === 'ci') return namesWhere(({ depth }) => depth === 'ci');
  if (Object.hasOwn(suiteNeeds, word))
    return namesWhere(({ suite, depth }) => suite === word && (includesSlow || depth !== 'slow'));
  if (Object.hasOwn(parts, word)) return [word];
  throw new RangeError(`There is no suite '${word}', only ${Object.keys(suiteNeeds).join(', ')}.`);
}

function namesWhere(matches) {
  return Object.keys(parts).filter((name) => matches(parts[name]));
}

function part(suite, depth, run) {
  return { suite, depth, run, needs: suiteNeeds[suite] };
}

function firstLessonEverywhere() {
  const outcomes = ['--plain-http', '--webkit', '--firefox', '--webcontainer'].map((flag) =>
    script(lessonsCheck, '--no-ways', flag, '/zh/00-start/01-first-message/'),
  );
  return { isOk: outcomes.every(({ isOk }) => isOk) };
}

/** @param {readonly string[]} choice */
function solve(...choice) {
  return script(lessonsCheck, '--jobs=4', '--no-ways', '/en/', ...choice);
}
