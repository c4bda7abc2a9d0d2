import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import type { InstructorMessage, Person } from '../../../classroom/messages/client-messages.ts';
import { nameKey } from '../../../classroom/people/display-name.ts';
import { type Doubt, problemOf, type Roster } from '../../../classroom/roster/read-roster.ts';
import { fill } from '../../../ui/translate.ts';
import { RequestForm } from './requests.tsx';
import type { ViewProps } from './teaching.ts';
import { texts } from './texts.ts';

/** Keeps a message below the server's limit of 64 KiB. */
const peoplePerRequest = 100;

/** The people of a roster, before they are added. Each can be left out, and a doubtful row can be corrected. */
export function Enrolment({ view, roster }: ViewProps & { readonly roster: Roster }): VNode {
  const [unticked, setUnticked] = useState<ReadonlySet<Person>>(new Set());
  const [corrections, setCorrections] = useState<Readonly<Record<number, Person | undefined>>>({});
  const people = roster.people.filter((each) => !unticked.has(each));
  const isTaken = roster.doubts.map((_, at) => {
    const person = corrections[at];
    return person !== undefined && !problemOf(person, people) && 0 < people.push(person);
  });
  const toggle = (person: Person) => {
    const next = new Set(unticked);
    if (!next.delete(person)) next.add(person);
    setUnticked(next);
  };
  return (
    <RequestForm
      label={fill(texts.addPeople, { count: people.length })}
      read={() => (people.length === 0 ? texts.noPeople : requestsFor(people))}
    >
      {roster.doubts.map((doubt, at) => (
        <DoubtfulRow
          key={at}
          doubt={doubt}
          isTaken={isTaken[at] === true}
          onChange={(person) => setCorrections({ ...corrections, [at]: person })}
        />
      ))}
      <div class="teach-scroll">
        <table>
          <thead>
            <tr>
              {[texts.number, texts.name, texts.state].map((title) => (
                <th key={title} scope="col">
                  {title}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {roster.people.map((person, at) => (
              <tr key={at}>
                <td>
                  <label class="class-check">
                    <input
                      type="checkbox"
                      aria-label={person.name}
                      checked={!unticked.has(person)}
                      onChange={() => toggle(person)}
                    />
                    {person.id}
                  </label>
                </td>
                <td>{person.name}</td>
                <td>{noteOn(person, { view })}</td>
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      {0 < roster.skipped.length && (
        <small>{fill(texts.skipped, { rows: roster.skipped.join(' / ') })}</small>
      )}
      <Missing
        view={view}
        listed={[...roster.people, ...people, ...roster.doubts.map(({ person }) => person)]}
      />
      <small>{texts.importLocks}</small>
    </RequestForm>
  );
}

function noteOn({ id, name }: Person, { view }: ViewProps): string {
  if (id === '') return '';
  if (view.room.removed.some(({ number }) => number === id)) return texts.removed;
  const known = view.learners.find(({ number }) => number === id);
  if (known === undefined) return '';
  return known.name === name ? texts.known : fill(texts.knownAs, { name: known.name });
}

interface DoubtProps {
  readonly doubt: Doubt;
  readonly isTaken: boolean;
  /** Undefined skips the row. */
  onChange(person: Person | undefined): void;
}

/** The row is skipped until the instructor corrects or ticks it. */
function DoubtfulRow({ doubt: { person: first, error }, isTaken, onChange }: DoubtProps): VNode {
  const [person, setPerson] = useState(first);
  const change = (part: Partial<Person>) => {
    const next = { ...person, ...part };
    setPerson(next);
    onChange({ id: next.id.trim(), name: next.name.trim() });
  };
  return (
    <fieldset class="teach-question class-stack">
      <legend>{fill(texts[error.problem], { ...error.values })}</legend>
      <div class="teach-pair">
        <input
          aria-label={texts.number}
          placeholder={texts.number}
          value={person.id}
          onInput={(event) => change({ id: event.currentTarget.value })}
        />
        <input
          aria-label={texts.name}
          placeholder={texts.name}
          value={person.name}
          onInput={(event) => change({ name: event.currentTarget.value })}
        />
      </div>
      <label class="class-check">
        <input
          type="checkbox"
          checked={isTaken}
          onChange={() => (isTaken ? onChange(undefined) : change({}))}
        />
        {texts.takeRow}
      </label>
    </fieldset>
  );
}

/** Names the learners from earlier rosters whom this one lacks. The import removes none of them. */
function Missing({
  view,
  listed,
}: ViewProps & { readonly listed: readonly Person[] }): VNode | null {
  const keys = new Set(listed.map(({ id, name }) => id || nameKey(name)));
  const missing = view.learners.filter(
    ({ isEnrolled, number, name }) => isEnrolled && !keys.has(number) && !keys.has(nameKey(name)),
  );
  if (missing.length === 0) return null;
  return (
    <details open={missing.length <= 10}>
      <summary data-trouble="true">
        {fill(texts.missingFromRoster, { count: missing.length })}
      </summary>
      {missing.map(({ number, name }) => `${number} ${name}`.trim()).join(' · ')}
    </details>
  );
}

/** Namesakes without numbers stay in one request. In a later one, the server would take them for a repeat. */
function requestsFor(people: readonly Person[]): readonly InstructorMessage[] {
  const keys = people.map(({ id, name }) => id || nameKey(name));
  const batches = keys.map((key) => Math.floor(keys.indexOf(key) / peoplePerRequest));
  return [...new Set(batches)].map((batch) => ({
    type: 'enrol',
    people: people.filter((_, at) => batches[at] === batch),
  }));
}
