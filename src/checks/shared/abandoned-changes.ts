import type { ChangefeedId } from '../../model/ids.ts';
import { encodeRawKey } from '../../model/key.ts';
import { rangeContains } from '../../model/region.ts';
import type { KeyRange } from '../../model/region.ts';
import type { TraceRecord } from '../../model/trace.ts';
import type { Caveat } from '../../model/verdict.ts';
import type { WriteProposal } from './applied-writes.ts';
import { CopyOnWriteNumbers } from './copy-on-write.ts';
import type { SharedCheckState } from './shared-state.ts';

interface Backlog {
  readonly changefeed: ChangefeedId;
  readonly target: string;
  readonly changes: readonly { readonly key: string; readonly ts: number }[];
}

/**
 * Finds the changes that a changefeed had not got to when an operator removed it, whatever its sink. They stop counting once another
 * changefeed replicates their keys to the same target: it delivers them, or is reported for skipping them.
 */
export class AbandonedChanges {
  /** The key of each upstream write that took effect. `stamps` has its timestamp. */
  private keys = new CopyOnWriteNumbers();
  private stamps = new CopyOnWriteNumbers();
  private count = 0;
  /** The list is replaced, never mutated. */
  private backlogs: readonly Backlog[] = [];

  constructor(private readonly shared: SharedCheckState) {}

  /** Call with each trace record, before the other shared state forgets a removed changefeed. */
  observe(record: TraceRecord): void {
    this.shared.writes.observe(record, this.onWrite);
    const { event } = record;
    if (event.kind === 'changefeed.state-changed' && event.state === 'removed')
      this.onRemoved(event.changefeed);
    if (event.kind !== 'changefeed.checkpoint' || this.backlogs.length === 0) return;
    const { changefeed, target, range } = this.shared.forfeited.writerOf(event.changefeed);
    if (range === null) return;
    this.backlogs = this.backlogs.flatMap((backlog) => {
      if (backlog.target !== target) return backlog;
      const changes = backlog.changes.filter(({ key, ts }) => !this.covers(changefeed, range, key, ts));
      return changes.length === 0 ? [] : { ...backlog, changes };
    });
  }

  caveats(): readonly Caveat[] {
    return this.backlogs.map(({ changefeed, changes: { length: size } }, i) => ({
      id: `abandoned/${changefeed}/${i}`,
      kind: 'not-judged',
      check: null,
      cause: null,
      size,
      unit: 'changes',
      keys: [],
      says: ['unjudged.unfinished', changefeed, size],
    }));
  }

  clone(shared: SharedCheckState): AbandonedChanges {
    const copy = new AbandonedChanges(shared);
    copy.keys = this.keys.clone();
    copy.stamps = this.stamps.clone();
    copy.count = this.count;
    copy.backlogs = this.backlogs;
    return copy;
  }

  private readonly onWrite = ({ cluster, key, ts }: WriteProposal): void => {
    if (cluster !== 'upstream') return;
    this.keys.set(this.count, this.shared.keys.idOf(key));
    this.stamps.set(this.count++, ts);
  };

  private onRemoved(changefeed: ChangefeedId): void {
    const { forfeited } = this.shared;
    const { target, range, checkpoint, startTs } = forfeited.writerOf(changefeed);
    // A recovery or switchover that removes a changefeed accounts for its backlog itself.
    if (range === null || forfeited.command('removeChangefeed', changefeed) === null) return;
    const changes: Backlog['changes'][number][] = [];
    for (let index = 0; index < this.count; index++) {
      const [key, ts] = [this.shared.keys.keyOf(this.keys.get(index)), this.stamps.get(index)];
      if (ts > checkpoint && ts > startTs && this.covers(changefeed, range, key, ts))
        changes.push({ key, ts });
    }
    if (changes.length > 0) this.backlogs = [...this.backlogs, { changefeed, target, changes }];
  }

  private covers(changefeed: ChangefeedId, range: KeyRange, key: string, ts: number): boolean {
    return this.shared.replicated.row(changefeed, key, ts) ?? rangeContains(range, encodeRawKey(key));
  }
}
