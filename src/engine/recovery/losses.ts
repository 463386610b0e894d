import { Memo } from '../../base/memo.ts';
import type { SharedCheckState } from '../../checks/index.ts';
import type { DataLoss, MissingTxn } from '../../model/drill.ts';
import type { ChangefeedId } from '../../model/ids.ts';
import { FLASHBACK_SYNCPOINTS_MAX } from '../../model/recovery.ts';
import type { Recoverability } from '../../model/recovery.ts';
import type { RecoveryReport } from '../../model/report.ts';
import type { SimTime } from '../../model/time.ts';
import { US_PER_MS } from '../../model/time.ts';
import type { TraceEvent } from '../../model/trace.ts';
import { maxTs, physicalMs, TS_MAX, TS_ZERO } from '../../model/ts.ts';
import type { Ts } from '../../model/ts.ts';
import { firstKeysSorted } from '../../model/verdict.ts';
import type { CausingCommand, Caveat } from '../../model/verdict.ts';
import type { RecoveryToolError } from '../../model/words/tools.ts';
import type { AckedWrites } from './acked-writes.ts';
import type { LagStats } from '../../model/figure-table.ts';
import { CheckpointAgeLog, lagStatsOf } from '../figures/age-log.ts';
import { NO_RECOVERY_POINTS, recoveryPointsAfter } from './recovery-points.ts';

interface Phase {
  readonly name: string;
  readonly at: SimTime;
}

/** A summary of the transactions that the downstream cluster lacks. */
interface Lacking extends Pick<DataLoss, 'lostTxns' | 'tornTxns'> {
  readonly oldestTs: Ts | null;
}

/** Measures what a disaster costs: which transactions are lost or torn, how old the recovered state is, and how long the recovery takes. */
export class DisasterLosses {
  /** The newest syncpoints that an undo or a flashback can go to. */
  private points: readonly Ts[] = [];
  /** The timestamp up to which the redo log is complete. */
  private durable = TS_ZERO;
  /**
   * The history of the recovery point, which is the newer of the last syncpoint and the redo log's end. Before there is one, everything
   * since the start is at risk.
   */
  private reachable = new CheckpointAgeLog();
  private recoverable = NO_RECOVERY_POINTS;
  private recoveryMethod: RecoveryReport['way'] = null;
  private claimedTs: Ts | null = null;
  /** The phases of the recovery so far. The first begins with the disaster. */
  private phases: readonly Phase[] = [];
  private ended = false;
  private servedAt: SimTime | null = null;
  /** Why the most recent recovery tool gave up; null if none did, or the downstream has been recovered. */
  gaveUp: RecoveryToolError | null = null;
  private readonly coming = new Memo<DataLoss>();
  private readonly summed = new Memo<Lacking & { readonly keys: readonly string[] }>();

  /** `rewindable` is the changefeed with syncpoints, and `logged` the one with a redo log, if there is one. */
  constructor(
    readonly acked: AckedWrites,
    private readonly rewindable: ChangefeedId | null,
    private readonly logged: ChangefeedId | null = null,
  ) {
    this.noteReachable(0);
  }

  private get isPrepared(): boolean {
    return (this.rewindable ?? this.logged) !== null;
  }

  get recoverability(): Recoverability | null {
    return this.isPrepared ? this.recoverable.state : null;
  }

  /** The recovery point's age over time, which matters `until` a disaster or switchover; null without syncpoints or a redo log. */
  get recoveryPoint(): { readonly ages: CheckpointAgeLog; readonly until: SimTime } | null {
    return this.isPrepared ? { ages: this.reachable, until: this.phases[0]?.at ?? Infinity } : null;
  }

  observe(at: SimTime, event: TraceEvent): void {
    const { kind } = event;
    // Writes after a finished switchover do not count towards its losses.
    if (this.recoveryMethod !== 'switchover' || !this.ended)
      this.acked.observe(event, this.rewindable === null ? TS_MAX : (this.points[0] ?? TS_ZERO));
    if (kind === 'syncpoint.written' && event.changefeed === this.rewindable)
      this.points = [...this.points, event.primaryTs].slice(-FLASHBACK_SYNCPOINTS_MAX);
    if (this.isPrepared)
      this.recoverable = recoveryPointsAfter(this.recoverable, at, event, {
        syncpoints: this.rewindable,
        redo: this.logged,
      });
    if (kind === 'redo.durable') this.durable = event.resolved;
    if (kind === 'syncpoint.written' || kind === 'redo.durable') this.noteReachable(at);
    if (kind === 'command.applied' && (event.action === 'disaster' || event.action === 'switchover')) {
      this.recoveryMethod = event.action === 'switchover' ? 'switchover' : null;
      this.enter('wait', at);
    } else if (this.phases.length > 0) this.follow(at, event);
  }

  /**
   * The age of the newest state that a recovery could reach; −1 after a disaster or switchover. Without a syncpoint or a redo log, only the
   * changes up to the checkpoint are sure to be downstream.
   */
  atRiskUs(now: SimTime, checkpointLagUs: number): number {
    if (this.phases.length > 0) return -1;
    if (this.durable === TS_ZERO && this.rewindable === null) return checkpointLagUs;
    return this.reachable.ageAt(now) ?? -1;
  }

  /**
   * The age of the recovery point over a time range, with syncpoints or a redo log. After a disaster without any recovery point,
   * `presentUs` is null.
   */
  atRisk(from: SimTime, to: SimTime): LagStats {
    const { reachable } = this;
    const disasterAt = this.phases[0]?.at ?? Infinity;
    const lagStats = lagStatsOf([reachable], from, Math.min(to, disasterAt));
    if (to < disasterAt) return lagStats;
    // Use the newest recovery point as of `to`, since one that was in flight may be written after the disaster.
    const isRecoveryBlocked = Object.values(this.recoverable.state.obstacles).every(
      (each) => each !== null && each.since <= to,
    );
    const ageUs = reachable.startedAt <= to && !isRecoveryBlocked ? reachable.ageAt(to) : null;
    return { ...lagStats, presentUs: ageUs === null ? null : Math.max(0, ageUs - (to - disasterAt)) };
  }

  /** True if the newest recoverable timestamp had not yet begun to advance regularly when the disaster struck (or by `now`, if none did). */
  isInFirstPeriod(now: SimTime): boolean {
    return this.reachable.isInFirstPeriod(this.phases[0]?.at ?? now);
  }

  /** Returns the recovery report; null before a disaster or switchover. `equal` is true if no check found a difference after the recovery. */
  report(now: SimTime, equal: boolean): RecoveryReport | null {
    const { servedAt, claimedTs, recoveryMethod, phases, ended } = this;
    const disasterAt = phases[0]?.at;
    if (disasterAt === undefined) return null;
    const endedAt = servedAt ?? now;
    // A switchover loses nothing: it waits for the changes in flight, and no write lies between its last write and its timestamp.
    const { rpoMs, lostTxns, tornTxns } =
      recoveryMethod === 'switchover'
        ? lossAt(ended ? this.lacking() : sumOf([]), disasterAt, null)
        : this.lossSince(disasterAt);
    return {
      way: recoveryMethod,
      disasterAtMs: disasterAt / US_PER_MS,
      claimedTs,
      rpoMs,
      rtoMs: servedAt === null ? null : (servedAt - disasterAt) / US_PER_MS,
      phases: phases
        .map(({ name, at }, i) => ({
          name,
          ms: (Math.min(endedAt, phases[i + 1]?.at ?? endedAt) - at) / US_PER_MS,
        }))
        .filter(({ ms }) => ms > 0),
      lostTxns,
      tornTxns,
      equal: ended ? equal : null,
    };
  }

  /** Returns the transactions that a disaster has lost or torn, for the run's verdict. `cause` is null if there was no disaster. */
  caveats(cause: CausingCommand | null): readonly Caveat[] {
    if (cause === null) return [];
    const { gaveUp } = this;
    const { lostTxns, tornTxns, keys } = this.lacking();
    const size = lostTxns + tornTxns;
    if (size === 0 && gaveUp === null) return [];
    return [
      {
        id: 'disaster',
        kind: 'damage',
        check: null,
        cause,
        size,
        unit: 'transactions',
        keys,
        says:
          gaveUp === null
            ? ['damage.disaster', lostTxns, tornTxns]
            : ['damage.unrecovered', lostTxns, tornTxns, gaveUp],
      },
    ];
  }

  clone(shared: SharedCheckState): DisasterLosses {
    const copy = new DisasterLosses(this.acked.clone(shared), this.rewindable, this.logged);
    copy.recoverable = this.recoverable;
    copy.points = this.points;
    copy.durable = this.durable;
    copy.reachable = this.reachable.upTo(Infinity);
    copy.recoveryMethod = this.recoveryMethod;
    copy.claimedTs = this.claimedTs;
    copy.phases = this.phases;
    copy.ended = this.ended;
    copy.servedAt = this.servedAt;
    copy.gaveUp = this.gaveUp;
    return copy;
  }

  /**
   * The loss of one state, so that its time and its counts agree: while a tool works, of the state that it will reach; otherwise of the
   * present one.
   */
  private lossSince(disasterAt: SimTime): DataLoss {
    const { acked, claimedTs, ended } = this;
    if (claimedTs === null || ended) return lossAt(this.lacking(), disasterAt, claimedTs);
    if (this.phases.at(-1)?.name === 'wait') return lossAt(this.lacking(), disasterAt, null);
    return this.coming.get([claimedTs, ...acked.inputs], () =>
      dataLossOf(acked.missing(claimedTs), disasterAt, claimedTs),
    );
  }

  /**
   * Summarises what the downstream lacks. Memoised, because every sample after a disaster asks, and only a recovery or a write in flight
   * changes it.
   */
  private lacking() {
    return this.summed.get(this.acked.inputs, () => {
      const missingTxns = this.acked.missing();
      return {
        ...sumOf(missingTxns),
        keys: firstKeysSorted(new Set(missingTxns.flatMap((txn) => txn.missing))),
      };
    });
  }

  private noteReachable(at: SimTime): void {
    const ts = maxTs(this.durable, this.points.at(-1) ?? TS_ZERO);
    this.reachable.note(at, { ts, ageUs: Math.max(0, at - physicalMs(ts) * US_PER_MS) });
  }

  private follow(at: SimTime, event: TraceEvent): void {
    switch (event.kind) {
      case 'process.started':
      case 'process.crashed':
        if (event.process.startsWith('tool-'))
          this.enter(event.kind === 'process.started' ? 'prepare' : 'wait', at);
        return;
      case 'recovery.began':
        this.begin(event.way, event.claimedTs);
        return;
      case 'recovery.phase':
        if (event.phase === 'restore-files') this.begin('restore', null);
        this.enter(event.phase, at);
        return;
      case 'recovery.ended':
        this.ended = true;
        // No application is simulated on an SQL database, so service counts as restored now.
        if (this.acked.database !== null) this.servedAt = at;
        return;
      case 'backup.restored':
      case 'recovery.served':
        this.recoveryMethod ??= 'restore';
        this.servedAt = at;
        this.enter('wait', at);
        return;
      case 'recovery.refused':
      case 'recovery.failed':
        if (!this.ended) this.gaveUp = event.reason;
        this.enter('wait', at);
    }
  }

  private begin(way: RecoveryReport['way'], claimedTs: Ts | null): void {
    this.recoveryMethod = way;
    this.claimedTs = claimedTs;
    this.ended = false;
    this.servedAt = null;
    this.gaveUp = null;
  }

  private enter(name: string, at: SimTime): void {
    if (this.phases.at(-1)?.name !== name) this.phases = [...this.phases, { name, at }];
  }
}

export function dataLossOf(missing: readonly MissingTxn[], at: SimTime, claimedTs: Ts | null): DataLoss {
  return lossAt(sumOf(missing), at, claimedTs);
}

function sumOf(missing: readonly MissingTxn[]): Lacking {
  const lostTxns = missing.filter((txn) => txn.missing.length === txn.keys.length).length;
  return { oldestTs: missing[0]?.ts ?? null, lostTxns, tornTxns: missing.length - lostTxns };
}

/** Computes the data loss at `at`. Without a claimed timestamp, the loss begins at the oldest transaction that is not wholly downstream. */
function lossAt({ oldestTs, lostTxns, tornTxns }: Lacking, at: SimTime, claimedTs: Ts | null): DataLoss {
  const recoveredTs = claimedTs ?? oldestTs;
  const rpoMs = recoveredTs === null ? 0 : Math.max(0, at / US_PER_MS - physicalMs(recoveredTs));
  return { rpoMs, lostTxns, tornTxns };
}
