import type { KeyValueChange } from '../../formats/row-change.ts';
import { withTableDefinition, rowChangeOf } from '../../formats/row-change.ts';
import { idempotentStatement } from '../../formats/sql.ts';
import type { Catalogue } from '../../model/catalogue.ts';
import type { UndoMode } from '../../model/recovery.ts';
import { TS_MAX } from '../../model/ts.ts';
import type { Ts } from '../../model/ts.ts';

/** A change that reverts another: the key holds `oldValue`, and is to be set to `value`. Null means no row. */
export type Inverse = Required<Pick<KeyValueChange, 'key' | 'value' | 'oldValue' | 'ts'>>;

/**
 * Returns the transactions that revert `changes`, which are in commit order. The result is empty if the changes cancel out. Except in
 * `reverse` mode, the changes are collapsed by key, and each transaction writes at most `batch` keys.
 */
export function inversesOf(
  changes: readonly KeyValueChange[],
  mode: UndoMode,
  batch: number,
): readonly (readonly Inverse[])[] {
  const netInverseByKey = new Map<string, Inverse>();
  const txns = new Map<Ts, Map<string, Inverse>>();
  for (const { key, value, oldValue = null, ts } of changes) {
    const inverse = { key, value: oldValue, oldValue: value, ts };
    netInverseByKey.set(key, { ...(netInverseByKey.get(key) ?? inverse), oldValue: value });
    // Deduplicate by key, since a Region that is resubscribed sends its changes again.
    if (value !== oldValue) txns.set(ts, (txns.get(ts) ?? new Map<string, Inverse>()).set(key, inverse));
  }
  const netChanges = [...netInverseByKey.values()].filter(({ value, oldValue }) => value !== oldValue);
  if (mode === 'reverse' && netChanges.length > 0)
    return [...txns.values()].map((rows) => [...rows.values()].toReversed()).toReversed();
  return Array.from({ length: Math.ceil(netChanges.length / batch) }, (_, i) =>
    netChanges.slice(i * batch, (i + 1) * batch),
  );
}

/** Returns the inverse transactions as SQL, one statement per line. It uses the table definitions after the last job of `catalogue`. */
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
