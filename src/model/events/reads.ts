import type { ProcessId, RegionId, StoreId } from '../ids.ts';
import type { ReadMethod } from '../reads.ts';
import type { Ts } from '../ts.ts';

/** Trace events of reads across zones. They occur only in a run with a `reads` workload. */
export type ReadEvent =
  /** A client of a `reads` workload received the value of one key. */
  | {
      kind: 'read.served';
      reader: ProcessId;
      store: StoreId;
      region: RegionId;
      key: string;
      way: ReadMethod;
      readTs: Ts;
      /** True if the client asked for a stale read, however it was served. */
      isOfPast: boolean;
    }
  /** A replica has applied `index`, and may serve stale reads up to `ts`. */
  | { kind: 'safe-ts.advanced'; store: StoreId; region: RegionId; ts: Ts; index: number }
  /** A replica's safe ts was reset to `ts`, possibly 0, because a merge or a snapshot changed its range or data. */
  | { kind: 'safe-ts.reset'; store: StoreId; region: RegionId; ts: Ts; after: 'merge' | 'snapshot' };
