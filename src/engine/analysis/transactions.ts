import { QuantileSketch } from '../../base/quantile-sketch.ts';
import type { SharedCheckState } from '../../checks/index.ts';
import type { ProcessId } from '../../model/ids.ts';
import { quantilesOf } from '../../model/quantiles.ts';
import { isReadClient } from '../../model/reads.ts';
import type { SimTime } from '../../model/time.ts';
import { US_PER_MS } from '../../model/time.ts';
import type { EventOf, TraceRecord } from '../../model/trace.ts';
import type { Ts } from '../../model/ts.ts';
import { abortReasonOf } from '../../model/txn.ts';
import type { NamedTxnReport, TransactionsReport } from '../../model/txn.ts';

/** A transaction that a `txnBegin` command began under a name. The object is replaced, never mutated, so that copies of a run can share it. */
interface Named extends Omit<NamedTxnReport, 'heldMs'> {
  readonly client: ProcessId;
  readonly request: number;
  readonly hasSentPrewrites: boolean;
}

/** The prewritten locks of a named transaction. */
interface Hold {
  readonly keys: Set<string>;
  readonly from: SimTime;
  until: SimTime;
}

/** Computes the `transactions` section of the report from the trace. */
export class TransactionMeter {
  private hasAny = false;
  private committed = { onePc: 0, async: 0, twoPc: 0 };
  private aborted = { conflict: 0, deadlock: 0, lockTimeout: 0, lockLost: 0, other: 0 };
  private lockWait = new QuantileSketch();
  /** For each transaction that is waiting for a lock, by start ts: the key, and when the wait first began. */
  private waiting = new Map<Ts, { readonly key: string; readonly since: SimTime }>();
  private named: readonly Named[] = [];
  private holds = new Map<Ts, Hold>();

  observe(record: TraceRecord, steps: SharedCheckState['txns']): void {
    const { at, event } = record;
    if (this.named.length > 0) this.observeLocks(record, steps);
    switch (event.kind) {
      case 'txn.statement':
        if (event.statement === 'begin') this.onNamed(event);
        return;
      case 'txn.begun':
        this.hasAny ||= !isReadClient(event.client);
        this.change(event, { startTs: event.startTs });
        return;
      case 'txn.waits':
        if (!this.waiting.has(event.startTs)) this.waiting.set(event.startTs, { key: event.key, since: at });
        return;
      case 'txn.locked':
        if (this.waiting.get(event.startTs)?.key === event.key) this.endWait(event.startTs, at);
        return;
      case 'txn.committing':
        if (event.keys === 0) this.change(event, { state: 'committed', endedAtMs: at / US_PER_MS });
        return;
      case 'txn.prewriting':
        this.change(event, { hasSentPrewrites: true });
        return;
      case 'txn.committed': {
        const { protocol, commitTs } = event;
        this.committed[protocol]++;
        this.change(event, { state: 'committed', protocol, commitTs, endedAtMs: at / US_PER_MS });
        return;
      }
      case 'txn.aborted': {
        const error = isReadClient(event.client) ? null : abortReasonOf(event.error);
        if (error !== null) this.aborted[error]++;
        this.endWait(event.startTs, at);
        this.change(event, { state: 'aborted', error, endedAtMs: at / US_PER_MS });
        return;
      }
      case 'txn.unknown':
        this.change(event, { state: 'unknown', endedAtMs: at / US_PER_MS });
        return;
      case 'process.crashed':
        this.onCrashed(event.process, at);
        return;
      default:
    }
  }

  report(now: SimTime): TransactionsReport | null {
    if (!this.hasAny) return null;
    return {
      committed: { ...this.committed },
      aborted: { ...this.aborted },
      lockWait: quantilesOf(this.lockWait),
      named: this.named.map(({ id, state, protocol, error, startTs, commitTs, endedAtMs }) => {
        const hold = startTs === null ? undefined : this.holds.get(startTs);
        const heldUs = hold === undefined ? 0 : (hold.keys.size > 0 ? now : hold.until) - hold.from;
        return { id, state, protocol, error, startTs, commitTs, endedAtMs, heldMs: heldUs / US_PER_MS };
      }),
    };
  }

  clone(): TransactionMeter {
    const copy = new TransactionMeter();
    copy.hasAny = this.hasAny;
    copy.committed = { ...this.committed };
    copy.aborted = { ...this.aborted };
    copy.lockWait = this.lockWait.clone();
    copy.waiting = new Map(this.waiting);
    copy.named = this.named;
    for (const [startTs, hold] of this.holds) copy.holds.set(startTs, { ...hold, keys: new Set(hold.keys) });
    return copy;
  }

  private onNamed({ txn: id, client, request }: EventOf<'txn.statement'>): void {
    const unknownOutcome = { protocol: null, error: null, startTs: null, commitTs: null, endedAtMs: null };
    this.hasAny = true;
    this.named = [
      ...this.named,
      { id, client, request, state: 'open', hasSentPrewrites: false, ...unknownOutcome },
    ];
  }

  private change({ request }: { readonly request: number }, change: Partial<Named>): void {
    if (this.named.some((each) => each.request === request))
      this.named = this.named.map((each) => (each.request === request ? { ...each, ...change } : each));
  }

  /**
   * Ends the open named transactions of a crashed client. One that has sent no prewrite is aborted, since it cannot commit without its
   * client; any other has an unknown result.
   */
  private onCrashed(process: ProcessId, at: SimTime): void {
    for (const each of this.named) {
      if (each.client !== process || each.state !== 'open') continue;
      const endedAtMs = at / US_PER_MS;
      if (!each.hasSentPrewrites) this.aborted.other++;
      this.change(
        each,
        each.hasSentPrewrites
          ? { state: 'unknown', endedAtMs }
          : { state: 'aborted', error: 'other', endedAtMs },
      );
    }
  }

  private endWait(startTs: Ts, at: SimTime): void {
    const wait = this.waiting.get(startTs);
    if (wait !== undefined) this.lockWait.add(at - wait.since);
    this.waiting.delete(startTs);
  }

  private observeLocks(record: TraceRecord, steps: SharedCheckState['txns']): void {
    steps.observe(record, ({ kind, key, startTs }, { at }) => {
      let hold = this.holds.get(startTs);
      if (kind === 'txn.prewrite-proposed' && this.named.some((each) => each.startTs === startTs)) {
        if (hold === undefined) this.holds.set(startTs, (hold = { keys: new Set(), from: at, until: at }));
        hold.keys.add(key);
      } else if (
        (kind === 'txn.commit-proposed' || kind === 'txn.rollback-proposed') &&
        hold?.keys.delete(key) === true
      )
        hold.until = at;
    });
  }
}
