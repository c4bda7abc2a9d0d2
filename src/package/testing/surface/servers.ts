import type { Route } from '../../../efak/api/routes.ts';
import type { Checkout } from './checkout.ts';

/** Lists the site's pages, EFAK's routes, and the paths that the other servers name. */
export async function* routes(checkout: Checkout): AsyncGenerator<string> {
  for (const path of checkout.find('src/site/pages/**/*.{astro,ts}'))
    yield path
      .replace('src/site/pages', 'page ')
      .replace(/(\/index)?\.(astro|ts)$/, '')
      .replace(/ $/, ' /');
  for (const path of checkout.find('src/efak/api/efak-handler.ts')) {
    const efak = await checkout.load<{ routes: readonly Route[] }>(path);
    for (const route of efak.routes) yield `efak ${route.method} ${route.path}`;
  }
  const servers =
    'src/{package/{bin,commands,server},class,lab/{bridge,container},kafka/{embedded,broker/metrics},efak/{nodejs,programs}}/**/*.ts';
  const paths = /(?<=['`}])\/(class|api|metrics|kafka|lti)[\w/-]*(?=['`])/g;
  yield* checkout.scan(paths, servers, 'scripts/*.mjs').map((path) => `server ${path}`);
}

/** The directory that reads each group of `promised/settings.txt`. */
const settingDirectories: Readonly<Record<string, string>> = {
  broker: 'kafka/broker',
  controller: 'kafka/controller',
  client: 'kafka/client',
  zookeeper: 'kafka/zookeeper',
  streams: 'streams',
  monitor: 'efak',
};

/** Lists the names of settings and variables that occur in the code that reads them. */
export function* settings(checkout: Checkout): Generator<string> {
  const key = /(?<=')[a-z4][a-z\d]*(\.[a-z][a-z\d]*)+(?=')/g;
  for (const [zone, directory] of Object.entries(settingDirectories)) {
    const files = `src/${directory}/**/*{config,settings,security,keys}*.ts`;
    yield* checkout.scan(key, files).map((name) => `${zone} ${name}`);
  }
  const zooKeeperKey = /(?<=[([]')[a-z]+[A-Z]\w+(?=')/g;
  yield* checkout
    .scan(zooKeeperKey, 'src/kafka/zookeeper/*-config.ts')
    .map((name) => `zookeeper ${name}`);
  const variable =
    /(?<=(?<!meta\.)\benv(\.|\['|, '))[A-Z][A-Z_]+|\b(CLASSROOM|TLS|KE|BROKERLAB)_[A-Z_]+/g;
  const readers = [
    'src/{package,efak,class/server,kafka/{tools,embedded},lab/{bridge,container},streams/nodejs}/**/*.ts',
    'scripts/**/*.{mjs,ts}',
  ];
  yield* checkout
    .scan(variable, ...readers)
    // These pass between the lab's own processes.
    .filter((name) => !name.startsWith('LAB_'))
    .map((name) => `variable ${name}`);
}
