import { useSignal } from '@preact/signals';
import { useId } from 'preact/hooks';
import type { ClusterNames } from '../../api/cluster-routes.ts';
import { useLoad } from '../use-load.ts';

const offeredMax = 200;

/** Returns the names of all topics and groups. Loads them again when `tick` changes. */
export function useNames(alias: string, tick?: unknown): ClusterNames {
  const { data } = useLoad<ClusterNames>(`/api/clusters/${alias}/names`, tick);
  return data.value ?? { topics: [], groups: [] };
}

interface Props {
  readonly name: string;
  readonly label: string;
  readonly names: readonly string[];
  readonly value?: string;
  /** True if it takes several names with commas. It then offers the next one after each comma. */
  readonly isList?: boolean;
  readonly onInput?: (value: string) => void;
}

/** A field that offers existing names. It also takes others, such as a group that has not started yet. */
export function NameInput({ name, label, names, value = '', isList, onInput }: Props) {
  const list = useId();
  const typed = useSignal(value);
  const [before = ''] = (isList && /^.*,\s*/.exec(typed.value)) || [];
  const wanted = typed.value.slice(before.length).toLowerCase();
  const chosen = before.split(',').map((each) => each.trim());
  const offered = names.filter(
    (each) => each.toLowerCase().includes(wanted) && !chosen.includes(each),
  );
  const follow = ({ currentTarget }: { readonly currentTarget: HTMLInputElement }) => {
    typed.value = currentTarget.value;
    onInput?.(currentTarget.value);
  };
  return (
    <label>
      {label}
      <input
        type="text"
        name={name}
        list={list}
        defaultValue={value}
        autoComplete="off"
        required
        onInput={follow}
        onFocus={follow}
      />
      <datalist id={list}>
        {offered.slice(0, offeredMax).map((each) => (
          <option key={each} value={before + each} />
        ))}
      </datalist>
    </label>
  );
}
