import type { ProcessId, RegionId, StoreId } from '../ids.ts';
import type { ReadWay } from '../reads.ts';
import type { Ts } from '../ts.ts';

/** Reads across zones. Only a run with a `reads` workload has these. */
export type ReadEvent =
  /** A reader has got one key. */
  {
    kind: 'read.served';
    reader: ProcessId;
    store: StoreId;
    region: RegionId;
    key: string;
    way: ReadWay;
    readTs: Ts;
  };
