import { join } from 'node:path';
import { fetchMavenJars } from '../../testing/processes/apache-kafka.ts';
import { projectRoot } from '../../testing/project-root.ts';

const folder = join(projectRoot, '.cache', 'kafka-connect-3.8.0');

/** Finds Connect's file connectors and the JMX exporter. Maven downloads them on first use. */
export function findConnectJars():
  | { readonly connectors: string; readonly jmxExporter: string }
  | { readonly reason: string } {
  const reason = fetchMavenJars(join('connect', 'pom.xml'), folder);
  if (reason !== undefined) return { reason };
  return {
    connectors: join(folder, 'connect-file-3.8.0.jar'),
    jmxExporter: join(folder, 'jmx_prometheus_javaagent-1.0.1.jar'),
  };
}
