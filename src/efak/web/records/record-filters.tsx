import { type Signal, useSignal } from '@preact/signals';
import { Select } from '../../../ui/controls/select.tsx';
import { searchPlaces } from '../../records/message.ts';
import type { ByteFormat } from '../../records/shown-bytes.ts';
import { navigate, path, query, queryOf, text } from '../page-state.ts';

type Options = readonly (readonly [value: string, label: string])[];

const starts: Options = [
  ['', text.newest],
  ['earliest', text['to-earliest']],
  ['offset', text['to-offset']],
  ['time', text.atTime],
];
const formats: readonly (readonly [ByteFormat | '', string])[] = [
  ['', text.automatic],
  ['json', 'JSON'],
  ['text', text.plainText],
  ['int32', 'int32'],
  ['int64', 'int64'],
  ['float64', 'float64'],
  ['base64', 'Base64'],
];
const places: Options = searchPlaces.map((place) => [
  place === 'all' ? '' : place,
  text[`in-${place}`],
]);
const aborted: Options = [
  ['', text.abortedShown],
  ['hidden', text.abortedHidden],
];

interface Props {
  readonly partitions: number;
  /** Undefined unless the newest records are shown. */
  readonly isFollowing: Signal<boolean> | undefined;
}

/** The form above the records. It starts with the filters of the address, and puts its own there. */
export function RecordFilters({ partitions, isFollowing }: Props) {
  const { search = '', offset = '', time = '', from: start = '' } = Object.fromEntries(query.value);
  const from = useSignal(start);
  const numbers = Array.from(
    { length: partitions },
    (_, index) => [String(index), String(index)] as const,
  );
  return (
    <form class="filters" onSubmit={submit}>
      <span class="field wide">
        <Choice name="in" label={text.searchIn} options={places} isBare />
        <input
          type="search"
          name="search"
          aria-label={text.searchText}
          maxLength={1_000}
          defaultValue={search}
        />
      </span>
      <Choice name="partition" label={text.partition} options={[['', text.all], ...numbers]} />
      <Choice name="from" label={text.from} options={starts} chosen={from} />
      {from.value === 'offset' && (
        <input
          type="text"
          name="offset"
          aria-label="Offset"
          inputMode="numeric"
          size={10}
          defaultValue={offset}
          required
        />
      )}
      {from.value === 'time' && (
        <input
          type="datetime-local"
          name="time"
          aria-label={text.time}
          step="1"
          defaultValue={localTimeOf(time)}
          required
        />
      )}
      <button type="submit" class="primary">
        {text.search}
      </button>
      <div class="more">
        <Choice name="key" label={text.keyAs} options={formats} />
        <Choice name="value" label={text.valueAs} options={formats} />
        <Choice name="aborted" label={text.abortedRecords} options={aborted} />
        {isFollowing && (
          <label class="check end">
            <input
              type="checkbox"
              checked={isFollowing.value}
              onChange={({ currentTarget }) => {
                isFollowing.value = currentTarget.checked;
              }}
            />
            {text.follow}
          </label>
        )}
      </div>
    </form>
  );
}

interface ChoiceProps {
  readonly name: string;
  readonly label: string;
  readonly options: Options;
  /** True if only screen readers get the label. */
  readonly isBare?: boolean;
  readonly chosen?: Signal<string>;
}

function Choice({ name, label, options, isBare, chosen }: ChoiceProps) {
  const own = useSignal(query.value.get(name) ?? '');
  const value = chosen ?? own;
  // The address may name a default, or a partition that is not listed yet.
  const isListed = options.some(([each]) => each === value.value);
  return (
    <label class={isBare ? '' : 'field'}>
      <span class={isBare ? 'visually-hidden' : 'soft'}>{label}</span>
      <Select
        name={name}
        options={options}
        value={isListed ? value.value : ''}
        onChange={(chosen) => {
          value.value = chosen;
        }}
      />
    </label>
  );
}

function submit(event: SubmitEvent): void {
  event.preventDefault();
  const fields = Object.fromEntries(new FormData(event.currentTarget as HTMLFormElement)) as Record<
    string,
    string
  >;
  // The form has the browser's local time.
  if (fields['time']) fields['time'] = String(new Date(fields['time']).getTime());
  navigate(path.value + queryOf(fields));
}

/** Returns the value of a `datetime-local` field for milliseconds since 1970. */
function localTimeOf(ms: string): string {
  if (!/^\d{1,14}$/.test(ms)) return '';
  const shiftMs = new Date(Number(ms)).getTimezoneOffset() * 60_000;
  return new Date(Number(ms) - shiftMs).toISOString().slice(0, 19);
}
