// The architecture, as data. A zone imports itself and the zones of lower rows.
import { existsSync, readdirSync } from 'node:fs';

const rows = [
  ['bin', 'integration'],
  ['server', 'site'],
  ['runtime'],
  ['cli', 'drills', 'classroom', 'checker'],
  ['broker', 'monitor', 'streams', 'registry'],
  ['zookeeper'],
  ['client', 'storage', 'coordinator', 'controller', 'raft', 'shell'],
  ['protocol', 'http', 'course', 'ui'],
  ['host/virtual', 'host/nodejs', 'host/browser'],
  ['base'],
];
/** The only imports between zones of one row. */
const arrows = { bin: ['integration'], drills: ['cli', 'checker'], checker: ['cli'], classroom: ['checker'], controller: ['raft'], raft: ['storage'] };
/** Imports that the rows would allow and the design does not. */
const never = {
  site: ['cli', 'broker', 'storage', 'coordinator', 'controller', 'raft', 'host/nodejs'],
  raft: ['course', 'http'],
};
/** Folders inside a zone, from the top. A folder imports values only from itself and lower ones. */
const rooms = {
  broker: [['handlers', 'migration'], ['replication', 'zookeeper'], ['metadata'], ['network', 'config']],
  client: [['share'], ['producer', 'consumer'], ['admin'], ['connection']],
  streams: [['test-driver', 'observer'], ['tasks'], ['dsl'], ['topology'], ['state'], ['records']],
  zookeeper: [['server', 'client'], ['ensemble'], ['tree'], ['wire']],
};
/** Only these zones choose a host. All others get the ports as parameters. */
const hostUsers = new Set(['bin', 'server', 'site', 'runtime']);

const zones = rows.flat();
checkEveryFolderHasAZone();
checkEveryZoneHasAReadme();

function checkEveryZoneHasAReadme() {
  for (const zone of [...zones, 'testing']) {
    for (const path of [`src/${zone}/`, `src/${zone.split('/')[0]}/README.md`]) {
      if (!existsSync(new URL(path, import.meta.url))) throw new Error(`The zone ${zone} lacks ${path}.`);
    }
  }
}

function checkEveryFolderHasAZone() {
  const listed = new Set([...zones.map((zone) => zone.split('/')[0]), 'testing']);
  const folders = readdirSync(new URL('src/', import.meta.url), { withFileTypes: true });
  for (const folder of folders) {
    if (!folder.isDirectory() || listed.has(folder.name)) continue;
    throw new Error(
      `src/${folder.name}/ is in no zone. Add it to a row in .dependency-cruiser.mjs and to the table in src/README.md.`,
    );
  }
}

function mayImport(zone) {
  const row = rows.findIndex((names) => names.includes(zone));
  return rows
    .slice(row + 1)
    .flat()
    .concat(arrows[zone] ?? [])
    .filter((name) => !never[zone]?.includes(name))
    .filter((name) => !name.startsWith('host/') || hostUsers.has(zone));
}

const pathOf = (zone) => `^src/${zone}/`;
const tests = '\\.(test|bench)\\.ts$';

const zoneRules = zones.map((zone) => ({
  name: `zone-${zone}`,
  severity: 'error',
  from: { path: pathOf(zone), pathNot: tests },
  to: { path: '^src/', pathNot: [zone, ...mayImport(zone)].map(pathOf) },
}));

const roomRules = Object.entries(rooms).flatMap(([zone, order]) =>
  order.slice(1).map((names, above) => ({
    name: `rooms-${zone}-${names.join('-')}`,
    severity: 'error',
    from: { path: names.map((name) => pathOf(`${zone}/${name}`)), pathNot: tests },
    to: {
      path: order.slice(0, above + 1).flatMap((upper) => upper.map((name) => pathOf(`${zone}/${name}`))),
      dependencyTypesNot: ['type-only'],
    },
  })),
);

export default {
  forbidden: [
    { name: 'no-circular', severity: 'error', from: {}, to: { circular: true } },
    {
      name: 'internal-is-private',
      severity: 'error',
      from: { path: '^src/([^/]+)/' },
      to: { path: '^src/[^/]+/internal/', pathNot: '^src/$1/' },
    },
    {
      name: 'no-tests-in-production',
      severity: 'error',
      from: { pathNot: `${tests}|^src/testing/` },
      to: { path: '^src/testing/|\\.test\\.ts$' },
    },
    { name: 'no-scripts-in-src', severity: 'error', from: { path: '^src/' }, to: { path: '^scripts/' } },
    ...zoneRules,
    ...roomRules,
  ],
  options: {
    tsPreCompilationDeps: true,
    tsConfig: { fileName: 'src/tsconfig.universal.json' },
    doNotFollow: { path: 'node_modules' },
  },
};
