// Apache Kafka 3.8.0 cannot log in with SASL on Java 24 or later, so its servers and tools run on JDK 17. Learners'
// programs run on the default JDK, as their downloaded projects do.
import { globSync } from 'node:fs';
import { delimiter, join } from 'node:path';

const { env } = process;

/** Makes JDK 17 the `java` and Maven's JDK of this process and its children, if it is in JAVA17_HOME or Debian's place. */
export function useReferenceJdk(): void {
  const home = env['JAVA17_HOME'] ?? globSync('/usr/lib/jvm/java-17-openjdk-*')[0];
  if (home === undefined || env['DEFAULT_JDK_PATH'] !== undefined) return;
  env['DEFAULT_JDK_PATH'] = env['PATH'];
  env['DEFAULT_JDK_HOME'] = env['JAVA_HOME'] ?? '';
  env['PATH'] = join(home, 'bin') + delimiter + env['PATH'];
  env['JAVA_HOME'] = home;
}

/** Undoes `useReferenceJdk` for the rest of a test file. */
export function useDefaultJdk(): void {
  if (env['DEFAULT_JDK_PATH'] === undefined) return;
  env['PATH'] = env['DEFAULT_JDK_PATH'];
  env['JAVA_HOME'] = env['DEFAULT_JDK_HOME'];
}

/** Returns this process's environment with the default JDK's `java`. */
export function defaultJdkEnv(): NodeJS.ProcessEnv {
  return { ...env, PATH: env['DEFAULT_JDK_PATH'] ?? env['PATH'] };
}
