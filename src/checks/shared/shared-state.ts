import { ACCOUNTS_ONLY_CATALOGUE, initialTables } from '../../model/catalogue.ts';
import type { TableSpec } from '../../model/catalogue.ts';
import type { SystemConfig } from '../../model/config.ts';
import type { ChangefeedId } from '../../model/ids.ts';
import { encodeRawKey } from '../../model/key.ts';
import type { DisasterRecoverySpec } from '../../model/recovery.ts';
import { US_PER_S } from '../../model/time.ts';
import { AbandonedChanges } from './abandoned-changes.ts';
import { AckedVersions } from './acked-versions.ts';
import { ForfeitedGuarantees } from './forfeited-guarantees.ts';
import { AppliedTxnTracker } from './applied-txns.ts';
import { AppliedWriteTracker } from './applied-writes.ts';
import { KeyIdTable } from './key-table.ts';
import { LostWrites } from './lost-writes.ts';
import { ReplicatedTables } from './replicated-tables.ts';
import { PeerLogs } from './peer-log.ts';
import { RegionStateTable } from './region-state-table.ts';
import { CAUSAL_TS_SETTINGS } from '../../model/settings/causal-ts.ts';
import { TXN_SETTINGS } from '../../model/settings/txn.ts';

/** How long a capture may take to resolve an expired lock, for checks that are created without a run's settings, as in their tests. */
const WATCHDOG_US = 33 * US_PER_S;

/** A changefeed as the scenario document defines it. Its keys are user keys, not encoded keys. */
export interface PlannedChangefeed extends DisasterRecoverySpec {
  readonly id: ChangefeedId;
  readonly startKey: string;
  readonly endKey: string;
  readonly filter?: readonly string[];
  readonly sink?: string;
  readonly bdrMode?: boolean;
  readonly splitKeys?: readonly string[];
  /** The streaming clusters that read the changefeed's topic. */
  readonly streams?: readonly string[];
  /** True if the scenario gives the changefeed raw keys, or no tables, and a format that carries only tables. */
  readonly isUnfit?: boolean;
}

export function changefeedCoversChange(
  { id, startKey, endKey }: PlannedChangefeed,
  key: string,
  ts: number,
  replicated: ReplicatedTables,
): boolean {
  return (
    replicated.row(id, key, ts) ??
    ((startKey === '' || encodeRawKey(key) >= encodeRawKey(startKey)) &&
      (endKey === '' || encodeRawKey(key) < encodeRawKey(endKey)))
  );
}

/** The state that all checks of one run share, so that it is derived from the trace only once. */
export class SharedCheckState {
  /** How long a capture may take to resolve an expired lock that holds back a resolved ts. */
  readonly watchdogUs: number;
  /** Numbers the user keys. The table only grows and a key keeps its number, so clones share it. */
  readonly keys: KeyIdTable;
  readonly rows: RegionStateTable;
  readonly writes: AppliedWriteTracker;
  readonly txns: AppliedTxnTracker;
  readonly logs: PeerLogs;
  readonly acked: AckedVersions;
  readonly forfeited: ForfeitedGuarantees;
  readonly lost: LostWrites;
  readonly abandoned: AbandonedChanges;
  readonly replicated: ReplicatedTables;
  /**
   * True if a changefeed has syncpoints or a redo log, or the run writes rows and has a downstream cluster, so that a target may be
   * compared with upstream as of a past timestamp.
   */
  readonly hasPoints: boolean;
  /** The greatest staleness of any read client in the scenario; null if there are no read clients. */
  stalenessUs: number | null = null;
  /** The stores' initial lock wait timeout, and the longest round trip. They decide how long a deadlock may last. */
  lockTimes = { waitUs: TXN_SETTINGS.lockWaitUs.real, roundTripUs: 0 };
  /** The stores' initial `cdc.min-ts-interval`, and how far ahead they cache timestamps. They bound how long a resolved ts may stall. */
  resolvedTsTimes = { intervalUs: 0, cachedAheadUs: 0 };
  /**
   * True if the stores take timestamps from a cache or a hybrid logical clock, and fetch batches at least as large as the defaults of the
   * fast (`watchable`) timers.
   */
  hasUsualCache = true;

  constructor(
    watchdogUs = WATCHDOG_US,
    hasPoints = true,
    readonly changefeeds: readonly PlannedChangefeed[] = [],
    /** Raft's shortest election timeout; 0 if it is not known. */
    readonly electionUs = 0,
    /** The tables that the run begins with. */
    catalogue = ACCOUNTS_ONLY_CATALOGUE,
    from?: SharedCheckState,
  ) {
    this.watchdogUs = watchdogUs;
    this.hasPoints = hasPoints;
    if (from === undefined) {
      this.keys = new KeyIdTable();
      this.rows = new RegionStateTable();
      this.writes = new AppliedWriteTracker(this.rows, catalogue);
      this.txns = new AppliedTxnTracker(this.rows);
      this.logs = new PeerLogs(this.rows);
      this.acked = new AckedVersions();
      this.forfeited = new ForfeitedGuarantees(changefeeds);
      this.lost = new LostWrites(this);
      this.abandoned = new AbandonedChanges(this);
      this.replicated = new ReplicatedTables(
        this.writes,
        catalogue === ACCOUNTS_ONLY_CATALOGUE ? [] : changefeeds,
      );
      return;
    }
    this.stalenessUs = from.stalenessUs;
    this.hasUsualCache = from.hasUsualCache;
    this.lockTimes = from.lockTimes;
    this.resolvedTsTimes = from.resolvedTsTimes;
    this.keys = from.keys;
    this.rows = from.rows.clone();
    this.writes = from.writes.clone(this.rows);
    this.txns = from.txns.clone(this.rows);
    this.logs = from.logs.clone(this.rows);
    this.acked = from.acked.clone();
    this.forfeited = from.forfeited.clone();
    this.lost = from.lost.clone(this);
    this.abandoned = from.abandoned.clone(this);
    this.replicated = from.replicated.clone(this.writes);
  }

  /** Creates the shared state of the checks for a run with these settings. */
  static of(
    { cdc, ticdc, raft, causalTs, txn }: SystemConfig,
    hasPoints: boolean,
    changefeeds: readonly PlannedChangefeed[] = [],
    tables?: readonly TableSpec[],
    stalenessUs: number | null = null,
    longestRoundTripUs = 0,
  ): SharedCheckState {
    const { resolveLockLagUs, resolveLockIntervalUs, resolveLockTickUs } = ticdc;
    const watchdogUs = resolveLockLagUs + resolveLockIntervalUs + resolveLockTickUs + US_PER_S;
    const catalogue =
      tables === undefined ? ACCOUNTS_ONLY_CATALOGUE : { initial: initialTables(tables), jobs: [] };
    const hasUsualCache = (['allocAheadUs', 'batchMin', 'batchMax'] as const).every(
      (name) => causalTs[name] >= CAUSAL_TS_SETTINGS[name].watchable,
    );
    const sharedState = new SharedCheckState(
      watchdogUs,
      hasPoints,
      changefeeds,
      raft.electionTicks * raft.tickUs,
      catalogue,
    );
    sharedState.hasUsualCache = hasUsualCache && (causalTs.cache || causalTs.generation === 'hlc');
    sharedState.stalenessUs = stalenessUs;
    sharedState.lockTimes = { waitUs: txn.lockWaitUs, roundTripUs: longestRoundTripUs };
    sharedState.resolvedTsTimes = { intervalUs: cdc.minTsIntervalUs, cachedAheadUs: causalTs.allocAheadUs };
    return sharedState;
  }

  /** True if changefeeds replicate in both directions. */
  get bdrMode(): boolean {
    return this.changefeeds.some(({ bdrMode }) => bdrMode === true);
  }

  clone(): SharedCheckState {
    return new SharedCheckState(
      this.watchdogUs,
      this.hasPoints,
      this.changefeeds,
      this.electionUs,
      this.writes.catalogue,
      this,
    );
  }
}
