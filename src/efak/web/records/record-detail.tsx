import { useSignal } from '@preact/signals';
import { fill } from '../../../ui/translate.ts';
import type { Message } from '../../records/message.ts';
import { CopyButton } from '../controls/copy-button.tsx';
import { Link } from '../controls/link.tsx';
import {
  isInLab,
  path as pagePath,
  query,
  queryOf,
  shownBytes,
  shownMoment,
  text,
} from '../page-state.ts';
import { call } from '../server.ts';
import { problemOf } from '../use-load.ts';
import { FoldedJson } from './folded-json.tsx';
import { recordAddress } from './record-address.ts';
import { marked, textOf } from './record-line.tsx';

interface Props {
  readonly alias: string;
  /** The topic's path in the API. */
  readonly path: string;
  readonly message: Message;
  readonly search: string;
}

/** Shows all about one record, with buttons to copy and download it. */
export function RecordDetail({ alias, path, message, search }: Props) {
  const { partition, offset, key, value } = message;
  const source = `${path}/messages/${partition}/${offset}`;
  const formats = { key: query.value.get('key') ?? '', value: query.value.get('value') ?? '' };
  const whole = useSignal<string | undefined>(undefined);
  const problem = useSignal('');
  const shown = whole.value ?? (value === null ? text.tombstone : textOf(value));
  const canLoad = value?.isCut === true && value.text !== undefined && whole.value === undefined;
  const load = async () => {
    if (canLoad)
      whole.value = (
        await call<{ text?: string }>(
          'GET',
          source + queryOf({ ...formats, as: 'text', times: 'iso' }),
        )
      ).text;
    return whole.value ?? shown;
  };
  const tell = (error: unknown) => {
    problem.value = problemOf(error);
  };
  return (
    <div class="detail">
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: only a focusable box scrolls with the arrow keys. */}
      <div class="content is-dark" tabIndex={0}>
        <FoldedJson content={shown} search={search} />
      </div>
      <Facts message={message} search={search} />
      <div class="buttons">
        {canLoad && (
          <button type="button" onClick={() => void load().catch(tell)}>
            {fill(text.loadWhole, { size: shownBytes(value.sizeBytes) })}
          </button>
        )}
        {value !== null && (!value.isCut || value.text !== undefined) && (
          <CopyButton content={load}>{text.copyValue}</CopyButton>
        )}
        <CopyButton content={() => new URL(recordAddress(alias, message), document.baseURI).href}>
          {text.copyLink}
        </CopyButton>
        {key?.text !== undefined && key.text !== '' && !key.isCut && (
          <Link
            class="button"
            to={pagePath.value + queryOf({ ...formats, in: 'key-is', search: key.text })}
          >
            {text.filterKey}
          </Link>
        )}
        {value !== null && !isInLab && (
          <a class="button" href={source} download>
            {text.download}
          </a>
        )}
        {problem.value !== '' && <p class="problem">{problem}</p>}
      </div>
    </div>
  );
}

function Facts({ message, search }: Pick<Props, 'message' | 'search'>) {
  const { timestamp, key, headers, transaction = 'committed', producerId, value } = message;
  const schema =
    value?.problem ??
    key?.problem ??
    (value?.schema && `${value.schema.type}, id ${value.schema.id}`);
  return (
    <dl>
      <dt>{text.time}</dt>
      <dd>{timestamp < 0 ? text.none : `${shownMoment(timestamp)} (${timestamp})`}</dd>
      <dt>{text.key}</dt>
      <dd>{key === null ? text.none : <code>{marked(textOf(key), search)}</code>}</dd>
      <dt>{text.headers}</dt>
      <dd>
        {headers.length === 0 && text.none}
        {headers.map(([name, value], index) => (
          <code key={index}>
            {marked(
              `${name}=${value === null ? 'null' : textOf(value)}${value?.isCut ? '…' : ''}`,
              search,
            )}
          </code>
        ))}
      </dd>
      {schema !== undefined && (
        <>
          <dt>Schema</dt>
          <dd>{schema}</dd>
        </>
      )}
      <dt>{text.transaction}</dt>
      <dd>
        {producerId === undefined
          ? text.none
          : fill(text.ofProducer, { state: text[`record-${transaction}`], id: producerId })}
      </dd>
    </dl>
  );
}
