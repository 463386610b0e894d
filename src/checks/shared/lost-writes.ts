import { Memo } from '../../base/memo.ts';
import type { RegionId } from '../../model/ids.ts';
import { encodeRawKey } from '../../model/key.ts';
import { rangeContains } from '../../model/region.ts';
import type { EventOf, TraceRecord } from '../../model/trace.ts';
import type { CausingCommand, Caveat } from '../../model/verdict.ts';
import { firstKeysSorted, formatFirstKeys } from '../../model/verdict.ts';
import type { SharedCheckState } from './shared-state.ts';
import { CopyOnWriteNumbers, CopyOnWriteTriples } from './copy-on-write.ts';
import type { TxnProposal } from './applied-txns.ts';
import type { WriteProposal } from './applied-writes.ts';
import type { RegionColumn } from './region-state-table.ts';

/** The position of an entry in a Region's Raft log. */
interface Position {
  readonly region: RegionId;
  readonly index: number;
  readonly term: number;
}

/** Identifies a write by its key's number and its timestamp, which in a transaction is the start ts. */
const writeIdOf = (key: number, ts: number) => `${key} ${ts}`;

/** Finds the acknowledged writes that unsafe recoveries lost: those that are in no surviving log. */
export class LostWrites {
  /**
   * The key, Region and log index of each upstream write and prewrite that took effect. The parallel lists `terms` and `stamps` hold each
   * one's Raft term and timestamp.
   */
  private entries = new CopyOnWriteTriples();
  private terms = new CopyOnWriteNumbers();
  private stamps = new CopyOnWriteNumbers();
  private entryCount = 0;
  /** The key of each acknowledged write. `ackedStamps` has its timestamp. */
  private ackedKeys = new CopyOnWriteNumbers();
  private ackedStamps = new CopyOnWriteNumbers();
  private ackedCount = 0;
  /** For each Region, the newest entry that any store has applied. */
  private readonly newest: RegionColumn<{ index: number; term: number }>;
  /** For each Region, the log entry of the split that created it. `splitting` is the split that was applied last. */
  private readonly births: RegionColumn<Position>;
  private splitting: Position | null = null;
  /** The acknowledged writes that unsafe recoveries lost, each with its key and the recovery's command. The map is replaced, never mutated. */
  private lostWrites: ReadonlyMap<string, { readonly key: string; readonly cause: CausingCommand }> =
    new Map();
  private readonly reported = new Memo<readonly Caveat[]>();

  constructor(private readonly shared: SharedCheckState) {
    this.newest = shared.rows.byRegion('lost-writes newest', (newest) => ({ ...newest }));
    this.births = shared.rows.byRegion('lost-writes births');
  }

  /** Tracks applied and acknowledged writes, and unsafe recoveries. Call with each trace record, before any check sees it. */
  observe(record: TraceRecord): void {
    this.shared.writes.observe(record, this.onWrite);
    this.shared.txns.observe(record, this.onTxnStep);
    const { event } = record;
    switch (event.kind) {
      case 'client.acked':
        if (event.op !== 'get' && event.ts > 0) this.onAcked(event.key, event.ts);
        return;
      case 'txn.committed':
        for (const key of event.keys) this.onAcked(key, event.startTs);
        return;
      case 'raft.applied': {
        const newest = this.newest.get(event.region) ?? this.newest.set(event.region, { index: 0, term: 0 });
        const index = event.from + event.terms.length - 1;
        if (index <= newest.index) return;
        newest.index = index;
        newest.term = event.terms[event.terms.length - 1] ?? 0;
        return;
      }
      case 'region.updated':
        this.onUpdated(event);
        return;
      case 'raft.forced':
        this.onForced(event);
    }
  }

  /** Returns one warning for each unsafe recovery that lost acknowledged writes. */
  caveats(): readonly Caveat[] {
    return this.reported.get([this.lostWrites], () => this.caveatsOfLost());
  }

  private caveatsOfLost(): readonly Caveat[] {
    const lostWrites = [...this.lostWrites.values()];
    return [...new Set(lostWrites.map(({ cause }) => cause))].map((cause) => {
      const writes = lostWrites.filter((write) => write.cause === cause);
      const writtenKeys = new Set(writes.map(({ key }) => key));
      const keys = firstKeysSorted(writtenKeys);
      return {
        id: `lost-writes/${cause.command}`,
        kind: 'damage',
        check: null,
        cause,
        size: writes.length,
        unit: 'writes',
        keys,
        says: [
          'damage.writes-lost',
          writes.length,
          writtenKeys.size,
          formatFirstKeys(keys, writtenKeys.size),
        ],
      };
    });
  }

  clone(shared: SharedCheckState): LostWrites {
    const copy = new LostWrites(shared);
    copy.entries = this.entries.clone();
    copy.terms = this.terms.clone();
    copy.stamps = this.stamps.clone();
    copy.entryCount = this.entryCount;
    copy.ackedKeys = this.ackedKeys.clone();
    copy.ackedStamps = this.ackedStamps.clone();
    copy.ackedCount = this.ackedCount;
    copy.splitting = this.splitting;
    copy.lostWrites = this.lostWrites;
    return copy;
  }

  private readonly onWrite = (write: WriteProposal): void => {
    if (write.kind === 'raw.proposed') {
      this.keep(write, write.ts);
      return;
    }
    const name = this.lostWrites.size === 0 ? '' : writeIdOf(this.shared.keys.idOf(write.key), write.startTs);
    // A write that was counted as lost is not lost after all if its lock survived and a reader has committed it again.
    if (this.lostWrites.has(name))
      this.lostWrites = new Map([...this.lostWrites].filter(([each]) => each !== name));
    this.keep(write, write.startTs);
  };

  private readonly onTxnStep = (step: TxnProposal): void => {
    if (step.kind === 'txn.prewrite-proposed') this.keep(step, step.startTs);
  };

  private keep({ cluster, key, region, index, term }: WriteProposal | TxnProposal, ts: number): void {
    if (cluster !== 'upstream') return;
    const position = this.entryCount++;
    this.entries.set(position, this.shared.keys.idOf(key), region, index);
    this.terms.set(position, term);
    this.stamps.set(position, ts);
  }

  private onAcked(key: string, ts: number): void {
    this.ackedKeys.set(this.ackedCount, this.shared.keys.idOf(key));
    this.ackedStamps.set(this.ackedCount++, ts);
  }

  private onUpdated(event: EventOf<'region.updated'>): void {
    const { region, index, reason } = event;
    // The first store to apply a split has just applied the split's entry, so the Region's newest term is that entry's.
    if (reason === 'split') this.splitting = { region, index, term: this.newest.get(region)?.term ?? 0 };
    if (reason === 'split-new' && this.splitting !== null && this.births.get(region) === undefined)
      this.births.set(region, this.splitting);
    if (reason === 'created') this.giveUp((key) => rangeContains(event, encodeRawKey(key)));
  }

  private onForced({ region, committed, terms }: EventOf<'raft.forced'>): void {
    const isLost = (entry: Position | undefined): boolean => {
      if (entry === undefined) return false;
      if (entry.region !== region) return isLost(this.births.get(entry.region));
      return entry.index > committed && terms[entry.index - committed - 1] !== entry.term;
    };
    const newest = this.newest.get(region);
    this.newest.delete(region);
    if (newest !== undefined && isLost({ region, ...newest })) this.giveUp((_, entry) => isLost(entry));
  }

  private giveUp(isLost: (key: string, entry: Position) => boolean): void {
    const { entries, shared } = this;
    const cause = shared.forfeited.unsafeRecovery;
    if (cause === null) return;
    const lostVersionNames = new Set<string>();
    for (let index = 0; index < this.entryCount; index++) {
      const key = entries.get(index, 0);
      const entry = {
        region: entries.get(index, 1) as RegionId,
        index: entries.get(index, 2),
        term: this.terms.get(index),
      };
      if (isLost(shared.keys.keyOf(key), entry)) lostVersionNames.add(writeIdOf(key, this.stamps.get(index)));
    }
    const lostWrites = new Map(this.lostWrites);
    for (let index = 0; index < this.ackedCount; index++) {
      const key = this.ackedKeys.get(index);
      const name = writeIdOf(key, this.ackedStamps.get(index));
      if (lostVersionNames.has(name) && !lostWrites.has(name))
        lostWrites.set(name, { key: shared.keys.keyOf(key), cause });
    }
    this.lostWrites = lostWrites;
  }
}
