import { simulatedSizeOf } from '../../model/value.ts';
import type { CdcRow } from '../tikv/msg.ts';

/** What a row takes in memory, and on the wire to a TiKV cluster. */
export function rowBytes(row: CdcRow): number {
  return 24 + row.key.length + simulatedSizeOf(row.value);
}
