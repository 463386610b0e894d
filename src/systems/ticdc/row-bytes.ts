import { simulatedSizeOf } from '../../model/value.ts';
import type { CdcRow } from '../tikv/msg.ts';

/** Returns the size of a row, both in memory and when sent to a TiKV cluster. */
export function rowBytes(row: CdcRow): number {
  return 24 + row.key.length + simulatedSizeOf(row.value);
}
