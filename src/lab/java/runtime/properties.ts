import { parseProperties } from '../../../base/properties.ts';
import type { AbstractMap } from '../jdk/abstract-map.ts';
import { castFailure } from '../jdk/exceptions.ts';
import { Properties } from '../jdk/maps.ts';
import { compareTo } from '../jdk/strings.ts';
import { text as textOf } from '../jdk/texts.ts';
import type { JvmHost } from './jvm-host.ts';

/** What a client's constructor takes. */
export type Settings = AbstractMap<unknown, unknown>;

export function loadProperties(properties: Properties, text: string): void {
  for (const [name, value] of Object.entries(parseProperties(text))) properties.put(name, value);
}

const unicodeEscape = (char: string): string =>
  `\\u${char.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')}`;
const letters: Readonly<Record<string, string>> = { '\t': 't', '\n': 'n', '\r': 'r', '\f': 'f' };

/** Returns what `store` writes, sorted by name. For a stream of bytes, it escapes all but ASCII. */
export function storedProperties(
  jvm: { nowMs(): number },
  properties: Properties,
  comment: string | null,
  isAscii: boolean,
): string {
  const escaped = (part: unknown, special: RegExp): string => {
    if (typeof part !== 'string') throw castFailure(part, 'java.lang.String');
    const plain = part.replace(special, (char) => `\\${letters[char] ?? char}`);
    return isAscii ? plain.replace(/[^ -~]/g, unicodeEscape) : plain;
  };
  const entries = properties
    .entries()
    .toSorted((one, other) => compareTo(String(one.key), String(other.key)))
    .map(
      ({ key, value }) =>
        `${escaped(key, /[ \\\t\n\r\f=:#!]/g)}=${escaped(value, /^ |[\\\t\n\r\f=:#!]/g)}`,
    );
  const heading = comment
    ?.replace(/[\u0100-\uffff]/g, unicodeEscape)
    .replace(/\r\n?/g, '\n')
    .replace(/\n(?![#!])/g, '\n#');
  const comments = [heading ?? [], textOf(new Date(jvm.nowMs()))].flat();
  return [...comments.map((each) => `#${each}`), ...entries, ''].join('\n');
}

/** `System.getProperties`. The command `java` passes each `-Dname` as a variable. */
export function systemProperties({ env, cwd }: JvmHost): Properties {
  const given = Object.entries(env).flatMap(([name, value]) =>
    name.startsWith('-D') ? [[name.slice(2), value] as const] : [],
  );
  const own = Object.entries({
    'user.home': env['HOME'],
    'user.name': env['USER'],
    'user.dir': cwd,
    'java.io.tmpdir': '/tmp',
    'os.name': 'Linux',
    'line.separator': '\n',
    'file.separator': '/',
  });
  const properties = new Properties();
  for (const [name, value] of [...own, ...given])
    if (value !== undefined) properties.put(name, value);
  return properties;
}
