import type { RowChange } from './row-change.ts';
import { formatRealTso } from '../model/wire-time.ts';

/**
 * Formats a row change as CSV: `I`, `U` or `D`, table, schema, the commit ts if `withTs`, then the columns (docs.pingcap.com: Replicate
 * Data to Storage Services, CSV).
 */
export function csvLine({ type, schema, table, commitTs, data }: RowChange, withTs: boolean): string {
  const cells = [
    quoted(type.charAt(0)),
    quoted(table),
    quoted(schema),
    ...(withTs ? [formatRealTso(commitTs)] : []),
  ];
  for (const value of data) cells.push(cellOf(value));
  return cells.join(',');
}

function cellOf(value: string | null): string {
  if (value === null) return '\\N';
  return /^-?\d+$/.test(value) ? value : quoted(value);
}

function quoted(text: string): string {
  return `"${text.replaceAll('"', '""')}"`;
}
