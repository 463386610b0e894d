import type { KeyValueChange } from '../../formats/row-change.ts';
import { withTableDefinition, rowChangeOf } from '../../formats/row-change.ts';
import { idempotentStatement } from '../../formats/sql.ts';
import type { Catalogue } from '../../model/catalogue.ts';
import type { UndoMode } from '../../model/recovery.ts';
import { TS_MAX } from '../../model/ts.ts';
import type { Ts } from '../../model/ts.ts';

/** A change that takes another one back: the key holds `oldValue`, and shall hold `value`. Null: no row. */
export type Inverse = Required<Pick<KeyValueChange, 'key' | 'value' | 'oldValue' | 'ts'>>;

/**
 * The transactions that take `changes` back, which are in the order of their commits. None where these cancel each other out.
 * Collapsed, each writes at most `batch` keys.
 */
export function inversesOf(
  changes: readonly KeyValueChange[],
  mode: UndoMode,
  batch: number,
): readonly (readonly Inverse[])[] {
  const net = new Map<string, Inverse>();
  const txns = new Map<Ts, Map<string, Inverse>>();
  for (const { key, value, oldValue = null, ts } of changes) {
    const inverse = { key, value: oldValue, oldValue: value, ts };
    net.set(key, { ...(net.get(key) ?? inverse), oldValue: value });
    // By key, since a Region that is subscribed again sends its changes again.
    if (value !== oldValue) txns.set(ts, (txns.get(ts) ?? new Map<string, Inverse>()).set(key, inverse));
  }
  const changed = [...net.values()].filter(({ value, oldValue }) => value !== oldValue);
  if (mode === 'reverse' && changed.length > 0)
    return [...txns.values()].map((rows) => [...rows.values()].toReversed()).toReversed();
  return Array.from({ length: Math.ceil(changed.length / batch) }, (_, i) =>
    changed.slice(i * batch, (i + 1) * batch),
  );
}

/** The same as SQL, a statement a line, for the tables as the last job of `catalogue` left them. */
export function sqlOfInverses(txns: readonly (readonly Inverse[])[], catalogue: Catalogue): string {
  const lines = txns.flatMap((rows) => [
    'BEGIN',
    ...rows
      .flatMap((row) => rowChangeOf(withTableDefinition(row, catalogue, TS_MAX) ?? row) ?? [])
      .map(idempotentStatement),
    'COMMIT',
  ]);
  return lines.map((line) => `${line};\n`).join('');
}
