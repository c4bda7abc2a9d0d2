import { fill } from '../../../ui/translate.ts';
import type { Listing } from '../../api/listing.ts';
import { changeQuery, query, queryOf, shownNumber, text } from '../page-state.ts';
import { useLoad } from '../use-load.ts';
import type { Cell } from './cells.ts';
import { Grid } from './table.tsx';

interface Props<T> {
  readonly path: string;
  readonly empty: string;
  /** The label of each column, and the server's name for sorting by it. */
  readonly columns: readonly (readonly [label: string, sort?: string])[];
  readonly firstSort: string;
  readonly keyOf: (row: T) => string;
  readonly cellsOf: (row: T) => readonly Cell[];
  /** When it changes, the list is loaded again. */
  readonly tick: unknown;
}

const rowsPerPage = 100;

/** A long list that the server searches, sorts and pages. The address holds these choices. */
export function SearchList<T>(props: Props<T>) {
  const { columns } = props;
  const {
    search = '',
    sort = props.firstSort,
    reverse = '',
    first = '',
  } = Object.fromEntries(query.value);
  const { data, problem } = useLoad<Listing<T>>(
    props.path + queryOf({ search, sort, reverse, first }),
    props.tick,
  );
  return (
    <section class="card sheet">
      <header>
        <input
          type="search"
          aria-label={text.search}
          placeholder={text.search}
          value={search}
          onInput={({ currentTarget }) => changeQuery({ search: currentTarget.value, first: '' })}
        />
        {data.value && <Pages listing={data.value} />}
      </header>
      {problem.value !== '' && <p class="problem">{problem}</p>}
      {data.value && (
        <Grid
          empty={search === '' ? props.empty : text.nothingFound}
          columns={columns.map(([label]) => label)}
          rows={data.value.rows.map((row) => ({
            key: props.keyOf(row),
            cells: props.cellsOf(row),
          }))}
          order={{
            column: columns.findIndex((each) => each[1] === sort),
            isReversed: reverse === 'yes',
          }}
          canSort={(column) => columns[column]?.[1] !== undefined}
          onSort={({ column, isReversed }) =>
            changeQuery({
              sort: columns[column]?.[1] ?? '',
              reverse: isReversed ? 'yes' : '',
              first: '',
            })
          }
        />
      )}
    </section>
  );
}

function Pages({ listing: { first, total, rows } }: { readonly listing: Listing<unknown> }) {
  if (total <= rowsPerPage && first === 0) return null;
  const turn = (by: number) => () => changeQuery({ first: String(Math.max(0, first + by)) });
  return (
    <span class="pages end">
      {fill(text.rows, { from: first + 1, to: first + rows.length, total: shownNumber(total) })}
      <button type="button" disabled={first === 0} onClick={turn(-rowsPerPage)}>
        {text.previous}
      </button>
      <button type="button" disabled={total <= first + rowsPerPage} onClick={turn(rowsPerPage)}>
        {text.next}
      </button>
    </span>
  );
}
