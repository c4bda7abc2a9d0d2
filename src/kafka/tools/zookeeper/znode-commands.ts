import { javaDate } from '../../../base/log-time.ts';
import { joinPath } from '../../../base/paths.ts';
import { childrenOf, creation, deletion, update } from '../../zookeeper/client/znodes.ts';
import { hex } from '../../zookeeper/wire/hex.ts';
import { textOf } from '../../zookeeper/wire/jute.ts';
import { ignoring } from '../../zookeeper/wire/keeper-error.ts';
import {
  type Acl,
  createModes,
  openAcl,
  permissions,
  type Stat,
} from '../../zookeeper/wire/messages.ts';
import { watcherTypes } from '../../zookeeper/wire/watches.ts';
import { CommandError, type CommandLine } from './command-line.ts';
import type { ShellSession } from './shell-session.ts';

// The commands of the shell that work on a znode. Each returns the lines to print.

type Lines = Promise<readonly string[]>;

export async function create({ client }: ShellSession, line: CommandLine): Lines {
  const [, data = null, acl] = line.operands;
  const isSequential = line.has('-s');
  const mode =
    (isSequential ? createModes.sequential : 0) + (line.has('-e') ? createModes.ephemeral : 0);
  if (line.has('-c') && mode !== createModes.persistent) {
    throw new CommandError(
      '-c cannot be combined with -s or -e. Containers cannot be ephemeral or sequential.',
    );
  }
  const plain = {
    ...creation(line.path(isSequential ? '0' : ''), data, mode),
    acl: acl === undefined ? openAcl : parseAcl(acl),
  };
  const lasting = line.has('-c')
    ? ({ ...plain, op: 'createContainer', flags: createModes.container } as const)
    : plain;
  const timed = {
    ...plain,
    op: 'createTTL',
    flags: createModes.ttl + Number(isSequential),
    ttlMs: line.number('-t'),
  } as const;
  const { path } = await client.call(line.has('-t') ? timed : lasting);
  return [`Created ${path}`];
}

export async function get({ client }: ShellSession, line: CommandLine, path = line.path()): Lines {
  const found = await client.call({ op: 'getData', path, watch: line.has('-w') });
  return [found.data === null ? 'null' : textOf(found.data), ...askedStat(line, found)];
}

export async function set({ client }: ShellSession, line: CommandLine): Lines {
  return askedStat(
    line,
    await client.call(update(line.path(), line.operand(1), line.number('-v'))),
  );
}

export async function stat({ client }: ShellSession, line: CommandLine): Lines {
  const found = await client.call({ op: 'exists', path: line.path(), watch: line.has('-w') });
  return statLines(found.stat);
}

export async function ls(shell: ShellSession, line: CommandLine): Lines {
  const [path, watch] = [line.path(), line.has('-w')];
  if (line.has('-R')) return [path, ...(await pathsBelow(shell, path, watch))];
  const found = await shell.client.call({ op: 'getChildren2', path, watch });
  return [`[${found.children.toSorted().join(', ')}]`, ...askedStat(line, found)];
}

export async function remove({ client }: ShellSession, line: CommandLine): Lines {
  await client.call(deletion(line.path(), line.number('-v')));
  return [];
}

export async function removeAll(shell: ShellSession, line: CommandLine): Lines {
  const paths = [line.path(), ...(await pathsBelow(shell, line.path()))];
  for (const path of paths.reverse())
    await shell.client.call(deletion(path)).catch(ignoring('NoNode'));
  return [];
}

export async function getAcl({ client }: ShellSession, line: CommandLine): Lines {
  const found = await client.call({ op: 'getACL', path: line.path() });
  const entries = found.acl.map(({ scheme, id, perms }) => {
    const granted = [...letters].filter(([, bit]) => (perms & bit) !== 0);
    return `'${scheme},'${id}\n: ${granted.map(([letter]) => letter).join('')}`;
  });
  return [...entries, ...askedStat(line, found)];
}

export async function setAcl(shell: ShellSession, line: CommandLine): Lines {
  const request = {
    op: 'setACL',
    acl: parseAcl(line.operand(1)),
    version: line.number('-v'),
  } as const;
  const below = line.has('-R') ? await pathsBelow(shell, line.path()) : [];
  for (const path of below) await shell.client.call({ ...request, path });
  return askedStat(line, await shell.client.call({ ...request, path: line.path() }));
}

export async function addWatch({ client }: ShellSession, line: CommandLine): Lines {
  const modes = ['PERSISTENT', 'PERSISTENT_RECURSIVE'];
  const mode = modes.indexOf(line.value('-m')?.toUpperCase() ?? 'PERSISTENT_RECURSIVE');
  if (mode === -1) throw new CommandError(`The mode must be ${modes.join(' or ')}`);
  await client.call({ op: 'addWatch', path: line.path(), mode });
  return [];
}

export async function removeWatches({ client }: ShellSession, line: CommandLine): Lines {
  const dataOrAny = line.has('-d') ? watcherTypes.data : watcherTypes.any;
  const watcherType = line.has('-c') ? watcherTypes.children : dataOrAny;
  await client.call({ op: 'removeWatches', path: line.path(), watcherType });
  return [];
}

export async function getEphemerals({ client }: ShellSession, line: CommandLine): Lines {
  const { paths } = await client.call({ op: 'getEphemerals', path: line.operands[0] ?? '/' });
  return [`[${paths.join(', ')}]`];
}

export async function countChildren({ client }: ShellSession, line: CommandLine): Lines {
  const { count } = await client.call({ op: 'getAllChildrenNumber', path: line.path() });
  return [String(count)];
}

export async function sync({ client }: ShellSession, line: CommandLine): Lines {
  await client.call({ op: 'sync', path: line.path() });
  return ['Sync is OK'];
}

/** Lists the children first, then the znodes below each child (`ZKUtil.visitSubTreeDFS`). */
async function pathsBelow(shell: ShellSession, root: string, watch = false): Promise<string[]> {
  const children = (await childrenOf(shell.client, root, { watch })).map((name) =>
    joinPath(root, name),
  );
  const lists = [children];
  for (const child of children) {
    lists.push((await pathsBelow(shell, child, watch).catch(ignoring('NoNode'))) ?? []);
  }
  return lists.flat();
}

const letters = new Map<string, number>([
  ['c', permissions.create],
  ['d', permissions.delete],
  ['r', permissions.read],
  ['w', permissions.write],
  ['a', permissions.admin],
]);

/** Parses a list such as `world:anyone:r,digest:alice:hash:cdrwa`. */
function parseAcl(text: string): Acl {
  return text.split(',').map((entry) => {
    const [, scheme, id = '', granted = ''] = /^([^:]*):(.*):([cdrwa]*)$/.exec(entry) ?? [];
    if (scheme === undefined)
      throw new CommandError(`${entry} does not have the form scheme:id:perm`);
    return {
      scheme,
      id,
      perms: [...granted].reduce((sum, letter) => sum | (letters.get(letter) ?? 0), 0),
    };
  });
}

function askedStat(line: CommandLine, result: { readonly stat: Stat }): readonly string[] {
  return line.has('-s') ? statLines(result.stat) : [];
}

function statLines(shown: Stat): readonly string[] {
  return [
    `cZxid = ${hex(shown.czxid)}`,
    `ctime = ${javaDate(shown.ctime)}`,
    `mZxid = ${hex(shown.mzxid)}`,
    `mtime = ${javaDate(shown.mtime)}`,
    `pZxid = ${hex(shown.pzxid)}`,
    `cversion = ${shown.cversion}`,
    `dataVersion = ${shown.version}`,
    `aclVersion = ${shown.aversion}`,
    `ephemeralOwner = ${hex(shown.ephemeralOwner)}`,
    `dataLength = ${shown.dataLength}`,
    `numChildren = ${shown.numChildren}`,
  ];
}
