import type { RowChange } from './row-change.ts';
import { wireTs } from '../model/wire-time.ts';

/** `I`, `U` or `D`, table, schema, commit ts, then the columns (docs.pingcap.com: Replicate Data to Storage Services, CSV). */
export function csvLine({ type, schema, table, commitTs, data }: RowChange, withTs: boolean): string {
  const cells = [
    quoted(type.charAt(0)),
    quoted(table),
    quoted(schema),
    ...(withTs ? [wireTs(commitTs)] : []),
  ];
  for (const value of data)
    cells.push(value === null ? '\\N' : /^-?\d+$/.test(value) ? value : quoted(value));
  return cells.join(',');
}

function quoted(text: string): string {
  return `"${text.replaceAll('"', '""')}"`;
}
