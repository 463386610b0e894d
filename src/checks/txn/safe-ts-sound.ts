import type { RegionId, StoreId } from '../../model/ids.ts';
import { encodeRawKey } from '../../model/key.ts';
import { rangeContains } from '../../model/region.ts';
import type { KeyRange } from '../../model/region.ts';
import type { EventOf, TraceRecord } from '../../model/trace.ts';
import type { Ts } from '../../model/ts.ts';
import type { SharedCheckState } from '../shared/shared-state.ts';
import type { CheckInfo, CheckSpec, CheckedRecord, ReportViolation } from '../check.ts';
import { CheckBase } from '../check.ts';
import type { AppliedTxnTracker } from '../shared/applied-txns.ts';
import type { FirstApplyOfWrite } from '../shared/applied-writes.ts';

const INFO = {
  id: 'safe-ts-sound',
  title: 'A replica has every commit up to its safe ts',
  words:
    'A replica has applied every commit in its range at or below its safe ts, and no such commit takes effect later. This is checked even if no client reads from that replica.',
  source: 'tikv: components/raftstore/src/store/util.rs (RegionReadProgress)',
  noticeable: false,
  only: 'readers',
  kinds: [
    'safe-ts.advanced',
    'safe-ts.reset',
    'region.updated',
    'region.destroyed',
    'raft.applied',
    'raft.snapshot-applied',
    'raft.recovered',
  ],
} as const satisfies CheckInfo;

/** A replica's key range, epoch version and applied index. */
interface Replica extends KeyRange {
  readonly region: RegionId;
  readonly store: StoreId;
  readonly version: number;
  readonly applied: number;
}

/** A replica's newest safe ts, with the replica's state at the moment when it adopted that safe ts. */
interface Claim extends Replica {
  readonly ts: Ts;
}

type Commit = Pick<EventOf<'txn.commit-proposed'>, 'key' | 'ts' | 'region' | 'version' | 'index'>;

/** How many commits of each key are kept. A safe ts below all of them is not compared with that key. */
const COMMITS_MAX = 256;

class SafeTsSound extends CheckBase {
  /** The state of each replica, by store and Region. `claims` has each replica's newest safe ts. */
  private replicas = new Map<string, Replica>();
  private claims = new Map<string, Claim>();
  /** The recent commits of each encoded key, in the order in which they took effect. */
  private commits = new Map<string, readonly Commit[]>();

  constructor(private readonly steps: AppliedTxnTracker) {
    super(INFO, steps);
  }

  observe(record: CheckedRecord<typeof INFO>, report: ReportViolation): void {
    this.steps.observe(record, (step, applied) => {
      if (step.kind === 'txn.commit-proposed' && step.cluster === 'upstream')
        this.onCommit(step, applied, report);
    });
    const { event } = record;
    switch (event.kind) {
      case 'region.updated': {
        const { region, store, startKey, endKey, version } = event;
        const appliedIndex = this.replicas.get(nameOf(event))?.applied ?? 0;
        this.replicas.set(nameOf(event), { region, store, startKey, endKey, version, applied: appliedIndex });
        return;
      }
      case 'region.destroyed':
        this.replicas.delete(nameOf(event));
        this.claims.delete(nameOf(event));
        return;
      case 'raft.applied':
        return this.setApplied(event, event.from + event.terms.length - 1);
      case 'raft.snapshot-applied':
        return this.setApplied(event, event.index);
      case 'raft.recovered':
        return this.setApplied(event, event.applied);
      case 'safe-ts.advanced':
      case 'safe-ts.reset':
        return this.onClaim(event, record, report);
    }
  }

  clone({ txns }: SharedCheckState): SafeTsSound {
    const copy = new SafeTsSound(txns);
    copy.evaluations = this.evaluations;
    copy.replicas = new Map(this.replicas);
    copy.claims = new Map(this.claims);
    copy.commits = new Map(this.commits);
    return copy;
  }

  /** Sets a replica's applied index. The replica may not be known yet, because a snapshot is traced before the range that it brings. */
  private setApplied({ region, store }: Pick<Replica, 'region' | 'store'>, applied: number): void {
    const name = nameOf({ region, store });
    const replica = this.replicas.get(name) ?? { region, store, startKey: '', endKey: '', version: 0 };
    this.replicas.set(name, { ...replica, applied });
  }

  private onClaim(
    event: EventOf<'safe-ts.advanced' | 'safe-ts.reset'>,
    record: TraceRecord,
    report: ReportViolation,
  ): void {
    const replica = this.replicas.get(nameOf(event));
    if (replica === undefined) return;
    const claim = { ...replica, ts: event.ts };
    this.claims.set(nameOf(event), claim);
    for (const [key, commits] of this.commits) {
      const newestCommit = rangeContains(claim, key)
        ? commits.findLast(({ ts }) => ts <= claim.ts)
        : undefined;
      if (newestCommit !== undefined) this.judge(claim, newestCommit, record, report);
    }
  }

  private onCommit(
    { key, ts, region, version, index }: Commit,
    applied: FirstApplyOfWrite,
    report: ReportViolation,
  ): void {
    const commit = { key, ts, region, version, index };
    const encodedKey = encodeRawKey(key);
    this.commits.set(encodedKey, [...(this.commits.get(encodedKey) ?? []).slice(1 - COMMITS_MAX), commit]);
    for (const claim of this.claims.values())
      if (rangeContains(claim, encodedKey)) this.judge(claim, commit, applied, report);
  }

  private judge(
    claim: Claim,
    commit: Commit,
    moment: Omit<FirstApplyOfWrite, 'store'>,
    report: ReportViolation,
  ): void {
    this.evaluations++;
    // Decide whether the replica has the commit. If another Region committed it, compare epoch versions: a key moves to a new Region only
    // at a higher version, together with all its earlier writes.
    const hasIt =
      commit.region === claim.region ? commit.index <= claim.applied : commit.version < claim.version;
    if (hasIt || commit.ts > claim.ts) return;
    const { region, store } = claim;
    report(
      this.violation(moment, region, store, [
        'safe-ts-sound.lacks',
        region,
        store,
        claim.ts,
        commit.key,
        commit.ts,
      ]),
    );
  }
}

function nameOf({ store, region }: Pick<Replica, 'region' | 'store'>): string {
  return `${store} ${region}`;
}

export const safeTsSoundCheck: CheckSpec = { ...INFO, create: ({ txns }) => new SafeTsSound(txns) };
