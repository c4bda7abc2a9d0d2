import { inColumns } from '../../../base/terminal/columns.ts';
import { commandNames } from '../interactive/completion.ts';
import type { Builtin } from '../runtime/environment.ts';
import { languageOf } from '../runtime/language-of.ts';
import { print } from './builtin.ts';

const advice = {
  en: 'For the options of a command, type NAME --help.',
  zh: '要查看某个命令的选项，请输入：命令名 --help',
};

/** Lists all commands of the machine, or those that start with an argument. bash lists only its builtins. */
export const help: Builtin = async (call) => {
  const { env, args } = call;
  const names = [...new Set(await commandNames(env))]
    .filter((name) => args.length === 0 || args.some((start) => name.startsWith(start)))
    .sort();
  const width = env.host.terminal?.size().columns ?? 80;
  // Kafka's scripts have long names, which would widen every column.
  const lists = [false, true]
    .map((isScript) => names.filter((name) => name.endsWith('.sh') === isScript))
    .flatMap((list) => (list.length === 0 ? [] : inColumns(list, width)));
  await print(call, `${[...lists, advice[languageOf(env)]].join('\n')}\n`);
  return names.length === 0 ? 1 : 0;
};
