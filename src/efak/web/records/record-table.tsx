import { useSignal } from '@preact/signals';
import { Icon } from '../../../ui/controls/icon.tsx';
import type { Message } from '../../records/message.ts';
import { query, shownBytes, shownInstant, text } from '../page-state.ts';
import { RecordDetail } from './record-detail.tsx';
import { lineOf, marked, RecordNotes } from './record-line.tsx';

interface Props {
  readonly alias: string;
  /** The topic's path in the API. */
  readonly path: string;
  readonly messages: readonly Message[];
}

const columnCount = 6;

/** One line for each record. A click unfolds it in place. */
export function RecordTable({ alias, path, messages }: Props) {
  const { partition = '', offset = '', search = '' } = Object.fromEntries(query.value);
  const unfolded = useSignal<readonly string[]>([`${partition} ${offset}`]);
  if (messages.length === 0) return null;
  return (
    <table class="records">
      <thead>
        <tr>
          <th scope="col" class="place">{`${text.partition} · Offset`}</th>
          <th scope="col" class="time">
            {text.time}
          </th>
          <th scope="col" class="key">
            {text.key}
          </th>
          <th scope="col">{text.value}</th>
          <th scope="col" class="note">
            {text.note}
          </th>
          <th scope="col" class="size number">
            {text.size}
          </th>
        </tr>
      </thead>
      <tbody>
        {messages.flatMap((message) => {
          const id = `${message.partition} ${message.offset}`;
          const isOpen = unfolded.value.includes(id);
          const toggle = () => {
            unfolded.value = isOpen
              ? unfolded.value.filter((each) => each !== id)
              : [...unfolded.value, id];
          };
          return [
            <Line key={id} message={message} search={search} isOpen={isOpen} onToggle={toggle} />,
            isOpen && (
              <tr key={`${id} detail`} class="unfolded">
                <td colSpan={columnCount}>
                  <RecordDetail alias={alias} path={path} message={message} search={search} />
                </td>
              </tr>
            ),
          ];
        })}
      </tbody>
    </table>
  );
}

interface LineProps {
  readonly message: Message;
  readonly search: string;
  readonly isOpen: boolean;
  onToggle(): void;
}

function Line({ message, search, isOpen, onToggle }: LineProps) {
  const { partition, offset, timestamp, key, value, transaction } = message;
  // The button is for the keyboard. Its click also arrives here. Selecting text does not unfold.
  const toggle = () => (getSelection()?.isCollapsed ?? true) && onToggle();
  return (
    <tr class={`${isOpen ? 'chosen' : ''} ${transaction ?? ''}`} onClick={toggle}>
      <td class="place">
        <button type="button" class="plain" aria-expanded={isOpen}>
          <Icon name={isOpen ? 'down' : 'right'} />
          <span class="visually-hidden">{text.unfold} </span>
          <span class="partition">{partition}</span>{' '}
          <span class={`cell ${transaction ? '' : 'up-to-date'}`}>{offset}</span>
        </button>
      </td>
      <td class="time soft">{timestamp < 0 ? '–' : shownInstant(timestamp)}</td>
      <td class="key">{key !== null && marked(lineOf(key), search)}</td>
      <td class="value">
        {value === null ? (
          <i class="soft">{text.tombstone}</i>
        ) : (
          marked(lineOf(value, search), search)
        )}
      </td>
      <td class="note">
        <RecordNotes message={message} />
      </td>
      <td class="size number soft">
        {shownBytes((key?.sizeBytes ?? 0) + (value?.sizeBytes ?? 0))}
      </td>
    </tr>
  );
}
