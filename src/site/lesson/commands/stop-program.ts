import { say, setPhase, showBadge } from './command-result.ts';
import { type Block, findMissingSteps, offerEarlierSteps } from './earlier-steps.ts';
import { waitForCondition } from './wait-for-condition.ts';

/** The blocks that are at work. A second click must not start a wait that Cancel would leave running. */
const stopping = new Set<HTMLElement>();

/** Does what the button of a `<Stop>` asks for. */
export async function stopProgram(block: Block): Promise<void> {
  const { lab, context, command } = block;
  if (stopping.has(command)) return;
  stopping.add(command);
  setPhase(command, 'waiting');
  command.querySelector('.run-badge')?.remove();
  say(command, '');
  try {
    const early = await findMissingSteps(block);
    if (early) return offerEarlierSteps(block, early, () => void stopProgram(block));
    if ('waitFor' in command.dataset) await waitForCondition(block);
    await lab.perform(command.closest('.step')?.id ?? '', [
      { stop: command.dataset['stop'] ?? '' },
    ]);
    showBadge(command, 'passed', context.text.commandStopped);
    setPhase(command, 'ended');
  } catch (error) {
    setPhase(command, 'refused');
    say(command, error instanceof Error ? error.message : String(error));
  } finally {
    stopping.delete(command);
  }
}
