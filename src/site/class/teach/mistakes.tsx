import type { VNode } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { mistakeKeyOf } from '../../../class/failures/command-error.ts';
import type { FailedCommand, LearnerView } from '../../../class/messages/server-messages.ts';
import { Button } from '../../../ui/controls/button.tsx';
import { fill } from '../../../ui/translate.ts';
import { CommandWords, siteText } from '../shared-views.tsx';
import { HintForm } from './hint-form.tsx';
import { nameOf, SidePanel, selection } from './selection.tsx';
import type { ClassView, ViewProps } from './teaching.ts';
import { texts } from './texts.ts';

interface Mistake {
  readonly key: string;
  /** That of the first learner. */
  readonly failure: FailedCommand;
  readonly learners: LearnerView[];
}

const mistakesMax = 20;
const namesMax = 8;
const commandsMax = 3;

/** Groups the online learners by their last failed command, the largest group first. */
function mistakesIn({ learners }: ClassView): readonly Mistake[] {
  const mistakes = new Map<string, Mistake>();
  for (const learner of learners) {
    const { failedCommand: failure, isOnline, user } = learner;
    if (!failure || !isOnline) continue;
    const key = mistakeKeyOf(failure, user);
    if (!mistakes.has(key)) mistakes.set(key, { key, failure, learners: [] });
    mistakes.get(key)?.learners.push(learner);
  }
  return [...mistakes.values()].sort((a, b) => b.learners.length - a.learners.length);
}

export function namesOf(learners: readonly LearnerView[]): string {
  const rest = learners.length - namesMax;
  return learners.slice(0, namesMax).map(nameOf).join(', ') + (rest > 0 ? ` +${rest}` : '');
}

export function Failure({
  failure: { command, error, count, site },
}: {
  readonly failure: FailedCommand;
}): VNode {
  return (
    <div class="teach-failure" title={`${command}\n${error}`}>
      <code>
        {site && <b>{siteText(site)}$ </b>}
        <CommandWords command={command} />
      </code>
      <samp>
        {count > 1 && <mark>{fill(texts.commandsFailed, { count })}</mark>} {error}
      </samp>
    </div>
  );
}

export function MistakeList({ view }: ViewProps): VNode {
  const online = view.learners.filter(({ isOnline }) => isOnline);
  const count = online.filter(({ failedCommand }) => failedCommand !== undefined).length;
  return (
    <>
      <h2>{texts.failedCommands}</h2>
      <small>{fill(texts.sharingCount, { count, all: online.length })}</small>
      {mistakesIn(view)
        .slice(0, mistakesMax)
        .map(({ key, failure, learners }) => (
          <div key={key} class="teach-mistake">
            <strong>{namesOf(learners)}</strong>
            <Button onClick={() => (selection.value = { mistake: key })}>
              {learners.length === 1
                ? texts.hint
                : fill(texts.hintForThese, { count: learners.length })}
            </Button>
            <Failure failure={{ ...failure, count: 1 }} />
            {learners[0]?.hint && (
              <small>{fill(texts.lastHint, { text: learners[0].hint.text })}</small>
            )}
          </div>
        ))}
    </>
  );
}

/** One hint for all learners who have this failure now. */
export function MistakePanel({
  view,
  mistake: key,
}: ViewProps & { readonly mistake: string }): VNode {
  const mistake = mistakesIn(view).find((each) => each.key === key);
  // The failure and a half-written hint stay in view when the last learner repairs it.
  const failure = useRef<FailedCommand | undefined>(undefined);
  failure.current ??= mistake?.failure;
  const lastIds = useRef(new Set<string>());
  if (mistake) lastIds.current = new Set(mistake.learners.map(({ id }) => id));
  const recipients = view.learners.filter(({ id }) => lastIds.current.has(id));
  useEffect(() => document.querySelector<HTMLElement>('.teach-side [name="text"]')?.focus(), [key]);
  const others = new Set(mistake?.learners.map(({ failedCommand }) => failedCommand?.command));
  others.delete(failure.current?.command);
  return (
    <SidePanel title={namesOf(recipients) || texts.failedCommands}>
      {failure.current && <Failure failure={{ ...failure.current, count: 1 }} />}
      {[...others].slice(0, commandsMax).map((command = '') => (
        <Failure key={command} failure={{ command, error: '', count: 1 }} />
      ))}
      {recipients.length > 0 && <HintForm recipients={recipients} />}
      {!mistake && <p role="status">{texts.mistakeOver}</p>}
    </SidePanel>
  );
}
