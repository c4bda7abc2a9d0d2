/** A card with a few named values in a row. Values that are not set are left out. */
export function Facts({
  facts,
}: {
  readonly facts: readonly (readonly [label: string, value: string | null | undefined])[];
}) {
  return (
    <dl class="card key-facts">
      {facts.map(
        ([label, value]) =>
          value && (
            <div key={label}>
              <dt class="soft">{label}</dt>
              <dd>{value}</dd>
            </div>
          ),
      )}
    </dl>
  );
}
