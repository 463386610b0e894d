import { clusterOf } from '../../model/ids.ts';
import type { StoreId } from '../../model/ids.ts';
import { isReadClient } from '../../model/reads.ts';
import { isSyncpointKey } from '../../model/record-key.ts';
import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import type { EventOf, TraceRecord } from '../../model/trace.ts';
import type { Ts } from '../../model/ts.ts';
import { physicalMs, TS_ZERO } from '../../model/ts.ts';
import type { Caveat } from '../../model/verdict.ts';
import type { SharedCheckState } from '../shared/shared-state.ts';
import { shortValuePair } from '../shared/short-value.ts';
import type { CheckInfo, CheckSpec, CheckedRecord, ReportViolation } from '../check.ts';
import { CheckBase } from '../check.ts';
import type { AppliedTxnTracker } from '../shared/applied-txns.ts';

const INFO = {
  id: 'snapshot-isolation',
  title: 'Snapshot isolation',
  words:
    'For every key, a transaction reads the latest version committed at or before its start ts. If two transactions wrote the same key, the later one started after the earlier one committed, so no update is lost. For a key with a pessimistic lock, the for-update ts is used instead of the start ts.',
  source: 'Percolator paper, 2.2',
  noticeable: true,
  only: 'transactions',
  kinds: ['txn.read', 'txn.read-for-update'],
} as const satisfies CheckInfo;

interface Version {
  readonly startTs: Ts;
  /** The timestamp at which the version's transaction read the key: its for-update ts, or else its start ts. */
  readonly seenTs: Ts;
  readonly ts: Ts;
  readonly value: string | null;
}

/**
 * How many versions are kept per key. A run with read-only clients also keeps all versions that those clients can still ask for. A read
 * older than all kept versions is not checked.
 */
const VERSIONS_MAX = 64;
/**
 * The longest that a read-only client's read is assumed to wait before it gives up. The margin also covers a `setReads` action that raises
 * the staleness somewhat.
 */
const READ_LASTS_US = 20 * US_PER_S;

interface Key {
  /** The key's kept versions, ascending by commit ts. */
  readonly versions: readonly Version[];
  /** True if older versions of the key were dropped from `versions`. */
  readonly cut: boolean;
  /** The largest timestamp at which the key was read. `reader` is the client that read it. */
  readonly readTs: Ts;
  readonly reader: string;
  /** The last transactions that took a pessimistic lock on the key. */
  readonly lockers: readonly { readonly startTs: Ts; readonly forUpdateTs: Ts }[];
}

/**
 * How many of the last transactions that took a key's pessimistic lock are remembered. An older one has lost its lock, and may then commit
 * only if the key is unchanged since its start ts.
 */
const LOCKERS_MAX = 8;

const NEW_KEY: Key = { versions: [], cut: false, readTs: 0 as Ts, reader: '', lockers: [] };

class SnapshotIsolation extends CheckBase {
  /** The history of each key, by cluster and key: after a recovery or a switchover, clients read the downstream cluster. */
  private keys = new Map<string, Key>();

  /** How many keys returned to read clients were not checked, because the read was older than every kept version. */
  private skipped = 0;

  constructor(
    private readonly steps: AppliedTxnTracker,
    private readonly stalenessUs: number | null,
  ) {
    super(INFO, steps);
  }

  observe(record: CheckedRecord<typeof INFO>, report: ReportViolation): void {
    this.steps.observe(record, (step, applied) => {
      if (step.kind === 'txn.commit-proposed' && !isSyncpointKey(step.key)) {
        this.onCommit(step, applied, report);
      }
    });
    const { event } = record;
    if (event.kind === 'txn.read' || event.kind === 'txn.read-for-update') this.onRead(event, record, report);
  }

  caveats(): readonly Caveat[] {
    const { skipped: size, id: check } = this;
    if (size === 0) return [];
    const says = ['unjudged.old-reads', size] as const;
    return [
      { id: `${check}/old`, kind: 'not-judged', check, cause: null, size, unit: 'answers', keys: [], says },
    ];
  }

  clone({ txns }: SharedCheckState): SnapshotIsolation {
    const copy = new SnapshotIsolation(txns, this.stalenessUs);
    copy.skipped = this.skipped;
    copy.evaluations = this.evaluations;
    copy.keys = new Map(this.keys);
    return copy;
  }

  private onCommit(
    step: EventOf<'txn.commit-proposed'>,
    applied: { readonly at: number; readonly n: number; readonly store: StoreId },
    report: ReportViolation,
  ): void {
    const { key, startTs, ts, value } = step;
    const name = `${step.cluster} ${key}`;
    const keyState = this.keys.get(name) ?? NEW_KEY;
    const seenTs = keyState.lockers.findLast((each) => each.startTs === startTs)?.forUpdateTs ?? startTs;
    for (const other of keyState.versions) {
      if (other.startTs === startTs) continue;
      this.evaluations++;
      // It is a lost update if both transactions wrote the key, and each read it at a timestamp before the other's commit.
      if (other.ts <= seenTs || ts <= other.seenTs) continue;
      const timestamps = [startTs, ts, other.startTs, other.ts] as const;
      const statement = ['snapshot-isolation.lost-update', key, ...timestamps] as const;
      report(this.violation(applied, step.region, step.store, statement));
    }
    this.evaluations++;
    if (ts <= keyState.readTs && startTs !== keyState.readTs) {
      const statement = [
        'snapshot-isolation.past-changed',
        key,
        ts,
        keyState.reader,
        keyState.readTs,
      ] as const;
      report(this.violation(applied, step.region, step.store, statement));
    }
    const versions = [
      ...keyState.versions.filter((other) => other.ts !== ts),
      { startTs, seenTs, ts, value },
    ];
    versions.sort((a, b) => a.ts - b.ts);
    const replacedUs = (physicalMs(ts) - physicalMs(versions[1]?.ts ?? ts)) * US_PER_MS;
    const mayStillBeRead = this.stalenessUs !== null && replacedUs <= this.stalenessUs + READ_LASTS_US;
    const shouldTrim = versions.length > VERSIONS_MAX && !mayStillBeRead;
    this.keys.set(name, {
      ...keyState,
      versions: shouldTrim ? versions.slice(1) : versions,
      cut: shouldTrim || keyState.cut,
    });
  }

  private onRead(
    event: EventOf<'txn.read' | 'txn.read-for-update'>,
    record: TraceRecord,
    report: ReportViolation,
  ): void {
    const readTs = event.kind === 'txn.read' ? event.startTs : event.forUpdateTs;
    event.keys.forEach((key, i) => {
      const name = `${clusterOf(event.client)} ${key}`;
      const keyState = this.keys.get(name) ?? NEW_KEY;
      let visibleVersion: Version | null = null;
      for (const version of keyState.versions) if (version.ts <= readTs) visibleVersion = version;
      if (visibleVersion !== null || !keyState.cut) {
        this.evaluations++;
        const actualValue = event.values[i] ?? null;
        const expectedValue = visibleVersion?.value ?? null;
        if (actualValue !== expectedValue) {
          const read = [event.client, key, readTs] as const;
          const versions = [
            ...shortValuePair(actualValue, expectedValue),
            visibleVersion?.ts ?? TS_ZERO,
          ] as const;
          const statement = ['snapshot-isolation.wrong-version', ...read, ...versions] as const;
          report(this.violation(record, 0, 0, statement));
        }
      } else if (isReadClient(event.client)) this.skipped++;
      const read = readTs > keyState.readTs ? { ...keyState, readTs, reader: event.client } : keyState;
      if (event.kind === 'txn.read-for-update') {
        const lockers = [
          ...keyState.lockers.slice(1 - LOCKERS_MAX),
          { startTs: event.startTs, forUpdateTs: readTs },
        ];
        this.keys.set(name, { ...read, lockers });
      } else if (read !== keyState) this.keys.set(name, read);
    });
  }
}

export const snapshotIsolationCheck: CheckSpec = {
  ...INFO,
  create: ({ txns, stalenessUs }) => new SnapshotIsolation(txns, stalenessUs),
};
