import type { Program } from '../../../base/program.ts';
import { sleep } from '../../../base/scheduler.ts';
import { parseDate } from '../../shell/commands/support/parse-date.ts';
import { ToolError } from '../../shell/commands/support/tool.ts';
import { controlProgram, print } from './control-program.ts';
import { type Entry, formatEntry, JournalReader } from './journal.ts';
import { unitName } from './unit-file.ts';

const followEveryMs = 250;

export const journalctl: Program = controlProgram(
  'journalctl',
  `[OPTION]...
Print the output of services.
  -u, --unit=UNIT  -n, --lines=NUMBER  -f, --follow  -r, --reverse  -S, --since=DATE  -o, --output=MODE
Accepted without effect:
  -x, --catalog  -e, --pager-end  -b, --boot  -l, --full  --no-pager`,
  async (ctx, options) => {
    const [operand] = options.operands;
    if (operand !== undefined) throw new ToolError(`Unsupported match '${operand}'. Use -u UNIT.`);
    const mode = options.value('o') ?? 'short';
    if (mode !== 'short' && mode !== 'cat')
      throw new ToolError('The output modes are short and cat.');
    const sinceMs = parseSince(options.value('S'), ctx.clock.nowMs());
    const format = (entry: Entry) =>
      mode === 'cat' ? entry.message : formatEntry(entry, ctx.hostname);
    const journal = new JournalReader(ctx);
    const units = options.values('u').map(unitName);
    const read = async () =>
      (await journal.read(units)).filter(({ atMs }) => sinceMs <= atMs).map(format);
    const all = await read();
    const last = all.slice(
      Math.max(0, all.length - options.number('n', options.has('f') ? 10 : all.length)),
    );
    if (options.has('r')) last.reverse();
    await print(ctx, all.length === 0 && !options.has('f') ? ['-- No entries --'] : last);
    while (options.has('f') && !ctx.stdout.isBroken) {
      await sleep(ctx.scheduler, followEveryMs);
      await print(ctx, await read());
    }
    return 0;
  },
);

/** Unlike in `date`, today and yesterday begin at midnight. */
function parseSince(since: string | undefined, nowMs: number): number {
  const atMs = since === undefined ? 0 : parseDate(since, nowMs);
  if (atMs === undefined) throw new ToolError(`Failed to parse timestamp: ${since}`);
  return since === 'today' || since === 'yesterday' ? atMs - (atMs % 86_400_000) : atMs;
}
