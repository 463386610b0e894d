import type { AwaitedReply } from '../../model/awaited.ts';
import type { RegionId, StoreId } from '../../model/ids.ts';
import type { SimTime } from '../../model/time.ts';
import type { TraceRecord } from '../../model/trace.ts';
import { WAIT_KINDS } from '../../model/waterfall.ts';
import type { WaitKind } from '../../model/waterfall.ts';
import { commitsEntry } from '../experiment/write-steps.ts';
import type { ProposedEntry } from '../experiment/write-steps.ts';
import { clusterOf, storeProcessIn } from '../../model/ids.ts';

interface Progress {
  readonly store: StoreId;
  readonly at: SimTime;
  readonly is: WaitKind;
  readonly entry?: ProposedEntry | undefined;
}

/** Determines what a request waits for, from what its client has sent and from how far the trace shows the stores to have got. */
export class WaitClassifier {
  private readonly progress = new Map<RegionId, Progress>();

  constructor(private readonly request: number) {}

  note({ at, event }: TraceRecord): void {
    if (event.kind === 'raft.committed') {
      const regionProgress = this.progress.get(event.region);
      if (regionProgress?.entry !== undefined && commitsEntry(event, regionProgress.entry))
        this.progress.set(event.region, { ...regionProgress, is: 'reply' });
    }
    if (!('request' in event) || event.request !== this.request) return;
    if (event.kind === 'txn.waits') this.reach(event, at, 'lock');
    else if ('term' in event && 'index' in event && event.kind !== 'txn.heart-beat-proposed')
      this.reach(event, at, 'raft', event);
  }

  kindOf(awaited: readonly AwaitedReply[]): WaitKind {
    const kinds = new Set(awaited.map((each) => this.kindOfOne(each)));
    // A call that waits for PD to locate its Region has no store, like one in a backoff, but must not count as backing off.
    if (kinds.has('pd')) kinds.delete('backoff');
    return WAIT_KINDS.find((kind) => kinds.has(kind)) ?? 'backoff';
  }

  private kindOfOne(awaited: AwaitedReply): WaitKind | null {
    if (awaited.on === 'pd' || awaited.on === 'lock') return awaited.on;
    if (awaited.on !== 'region') return null;
    if (awaited.store === null) return 'backoff';
    const regionProgress = this.progress.get(awaited.region);
    const reached = regionProgress && storeProcessIn(clusterOf(awaited.store), regionProgress.store);
    return regionProgress !== undefined && reached === awaited.store && regionProgress.at >= awaited.sentAt
      ? regionProgress.is
      : 'request';
  }

  private reach(
    { region, store }: { region: RegionId; store: StoreId },
    at: SimTime,
    is: WaitKind,
    entry?: ProposedEntry,
  ): void {
    this.progress.set(region, { store, at, is, entry });
  }
}
