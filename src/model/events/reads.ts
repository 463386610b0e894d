import type { ProcessId, RegionId, StoreId } from '../ids.ts';
import type { ReadWay } from '../reads.ts';
import type { Ts } from '../ts.ts';

/** Reads across zones. Only a run with a `reads` workload has these. */
export type ReadEvent =
  /** A reader has got one key. */
  | {
      kind: 'read.served';
      reader: ProcessId;
      store: StoreId;
      region: RegionId;
      key: string;
      way: ReadWay;
      readTs: Ts;
      /** The reader asked for a stale read, whichever way it was served. */
      isOfPast: boolean;
    }
  /** A replica has applied `index`, and may serve stale reads up to `ts`. */
  | { kind: 'safe-ts.advanced'; store: StoreId; region: RegionId; ts: Ts; index: number }
  /** Its range or its data has changed, and this is what is left of its safe ts; 0: nothing. */
  | { kind: 'safe-ts.reset'; store: StoreId; region: RegionId; ts: Ts; after: 'merge' | 'snapshot' };
