import { useSignal } from '@preact/signals';
import { useMemo } from 'preact/hooks';
import { fill } from '../../../ui/translate.ts';
import { text } from '../page-state.ts';
import { type JsonNode, jsonTreeOf } from './json-tree.ts';
import { marked } from './record-line.tsx';

/** Deeper objects and arrays start folded. */
const openDepth = 2;
const childrenAtOnce = 100;

/** Shows JSON as a tree whose objects and arrays fold. Other text is shown as it is. */
export function FoldedJson({
  content,
  search,
}: {
  readonly content: string;
  readonly search: string;
}) {
  const tree = useMemo(() => jsonTreeOf(content), [content]);
  return tree === undefined ? (
    <pre>{marked(content, search)}</pre>
  ) : (
    <Branch node={tree} depth={0} search={search} />
  );
}

function Branch({
  node,
  depth,
  search,
}: {
  readonly node: JsonNode;
  readonly depth: number;
  readonly search: string;
}) {
  const { name, token, children } = node;
  const isOpen = useSignal(depth < openDepth);
  const shown = useSignal(childrenAtOnce);
  const label = name !== undefined && [marked(name, search), ': '];
  if (children === undefined) {
    return (
      <div class="leaf">
        {label}
        <span class={token.startsWith('"') ? 'string' : 'constant'}>{marked(token, search)}</span>
      </div>
    );
  }
  const closing = token === '{' ? '}' : ']';
  const showMore = () => {
    shown.value += childrenAtOnce;
  };
  return (
    <details
      open={isOpen.value}
      onToggle={({ currentTarget }) => {
        isOpen.value = currentTarget.open;
      }}
    >
      <summary>
        {label}
        {isOpen.value ? token : `${token} … ${children.length} ${closing}`}
      </summary>
      {isOpen.value && (
        <div class="children">
          {children.slice(0, shown.value).map((child, index) => (
            <Branch key={index} node={child} depth={depth + 1} search={search} />
          ))}
          {shown.value < children.length && (
            <button type="button" onClick={showMore}>
              {fill(text.foldedItems, { count: children.length - shown.value })}
            </button>
          )}
        </div>
      )}
      <div class="leaf">{closing}</div>
    </details>
  );
}
