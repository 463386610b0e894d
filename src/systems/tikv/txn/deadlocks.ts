import { ruleOn } from '../../../model/config.ts';
import type { ProcessId, StoreId } from '../../../model/ids.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import type { ScanRegions, ScanRegionsResponse } from '../../pd/msg.ts';
import type { Peer } from '../raftstore/peer.ts';
import type { Store } from '../raftstore/state.ts';
import { Detector } from './detector.ts';
import type { KvDetect, KvDetectResponse, WaitFor } from './msg.ts';

const MESSAGE_BYTES = 48;

/**
 * The time for which the deadlock detector keeps a wait, as a multiple of `lockWaitUs`. It must outlast the wait's timeout, because the
 * client needs two round trips to retry. Otherwise two deadlocked transactions that wait at alternating times would never be seen together.
 */
const WAIT_TTL_FACTOR = 3;

/** A store's part in deadlock detection: it reports waits to the leader of the first Region, and may be that leader itself. */
export class Deadlocks {
  private detector = new Detector();
  /** The detector's store according to PD, or 0 if unknown. Used by a store without a replica of the first Region. */
  private detectorStore: StoreId = 0;

  constructor(private readonly s: Store) {}

  clone(store: Store): Deadlocks {
    return Object.assign(new Deadlocks(store), {
      detector: this.detector.clone(),
      detectorStore: this.detectorStore,
    });
  }

  /** Reports the start or end of a wait to the detector. If this store is the detector, returns its response directly. */
  report(kind: KvDetect['kind'], wait: WaitFor, ctx: ActorContext): KvDetectResponse | null {
    const { s } = this;
    if (!ruleOn(s.options.rules, 'R-TXN-DEADLOCK')) return null;
    const message: KvDetect = { kind, bytes: MESSAGE_BYTES, ...wait };
    const store = this.firstRegion()?.leaderStore ?? this.detectorStore;
    if (store === s.storeId) return this.answer(message, ctx);
    if (store !== 0) ctx.send(s.processOf(store), message);
    else if (kind === 'kv.detect') {
      const request: ScanRegions = {
        kind: 'pd.scan-regions',
        bytes: MESSAGE_BYTES,
        id: 0,
        startKey: '',
        endKey: '',
        limit: 1,
      };
      s.sendPd(request, ctx);
    }
    return null;
  }

  /** Learns the detector's store from PD's reply. Returns true if it was unknown before, so that the waits can now be reported. */
  onRoute({ routes: [first] }: ScanRegionsResponse): boolean {
    const wasKnown = this.detectorStore !== 0;
    const leader = first?.region.startKey === '' ? first.leaderStore : 0;
    this.detectorStore = leader === this.s.storeId ? 0 : leader;
    return !wasKnown && this.detectorStore !== 0 && this.firstRegion() === undefined;
  }

  /** Forgets the detector's store if it is `process`, which has disconnected or is no longer the detector. */
  forget(process: ProcessId): void {
    if (this.detectorStore !== 0 && this.s.processOf(this.detectorStore) === process) this.detectorStore = 0;
  }

  answer(message: KvDetect, ctx: ActorContext): KvDetectResponse | null {
    const { s } = this;
    const { waiterTs, holderTs, key } = message;
    if (message.kind === 'kv.detect-clean-up') {
      this.detector.cleanUp(message);
      return null;
    }
    const response = { kind: 'kv.detect-response', bytes: MESSAGE_BYTES, waiterTs, holderTs, key } as const;
    if (this.firstRegion()?.isLeader !== true) return { ...response, deadlock: null };
    const nowUs = ctx.monotonicUs();
    const untilUs = nowUs + WAIT_TTL_FACTOR * s.options.config.txn.lockWaitUs;
    const deadlock = this.detector.detect(message, nowUs, untilUs);
    if (deadlock === null) return null;
    ctx.sometimes('txn.deadlock-found');
    ctx.trace({ kind: 'txn.deadlock', store: s.storeId, cycle: deadlock.cycle });
    return { ...response, deadlock };
  }

  private firstRegion(): Peer | undefined {
    for (const peer of this.s.peers.values())
      if (peer.initialized && peer.region.startKey === '') return peer;
    return undefined;
  }
}
