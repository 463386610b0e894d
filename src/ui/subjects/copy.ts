import type { SimTime } from '../../model/time.ts';
import type { TraceRecord } from '../../model/trace.ts';
import type { Ts } from '../../model/ts.ts';
import { TS_ZERO } from '../../model/ts.ts';

/** One key in both clusters, and what was promised about it. */
export interface CopyPicture {
  readonly key: string;
  /** Newest version upstream; null: none. */
  readonly here: Ts | null;
  /** The version that the second cluster was given last. */
  readonly there: Ts | null;
  /** The second cluster is said to have everything up to here. */
  readonly promised: Ts;
}

export function copyAt(records: readonly TraceRecord[], key: string, at: SimTime): CopyPicture {
  let here: Ts | null = null;
  let there: Ts | null = null;
  let promised = TS_ZERO;
  for (const { at: when, event } of records) {
    if (when > at) break;
    if (event.kind === 'changefeed.checkpoint') promised = event.checkpoint;
    else if (event.kind === 'sink.wrote' && event.key === key) there = event.ts;
    else if (
      (event.kind === 'raw.proposed' || event.kind === 'txn.commit-proposed') &&
      event.cluster === 'upstream' &&
      event.key === key
    )
      here = here === null || event.ts > here ? event.ts : here;
  }
  return { key, here, there, promised };
}
