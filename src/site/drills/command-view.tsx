import { appMachine } from '../../course/drills/places.ts';
import { fill } from '../../ui/translate.ts';
import type { DrillTexts } from '../i18n/drill-texts.ts';
import { labWanted } from '../islands/page-signals.ts';

/** A command with a button that runs it on the machine `app`. */
export function Command({
  command,
  text,
}: {
  readonly command: string;
  readonly text: DrillTexts;
}) {
  const run = async () => {
    const { pageLab } = await import('../playground/page-lab.ts');
    labWanted.send();
    const place = { machine: appMachine, terminal: 1 };
    // The lab's panel shows why a start has failed.
    pageLab()
      .runInTerminal({ ...place, command, ifBusy: 'elsewhere', takesFocus: false })
      .catch(() => undefined);
  };
  return (
    <div class="drill-command is-dark">
      <code>{command}</code>
      <button
        type="button"
        class="primary"
        aria-label={fill(text.runLabel, { command })}
        onClick={run}
      >
        {text.run}
      </button>
    </div>
  );
}
