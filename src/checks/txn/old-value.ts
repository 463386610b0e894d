import type { RegionId } from '../../model/ids.ts';
import type { EventOf } from '../../model/trace.ts';
import type { Ts } from '../../model/ts.ts';
import type { SharedCheckState } from '../shared/shared-state.ts';
import { shortValuePair } from '../shared/short-value.ts';
import type { AppliedTxnTracker } from '../shared/applied-txns.ts';
import type { FirstApplyOfWrite } from '../shared/applied-writes.ts';
import type { CheckInfo, CheckSpec, CheckedRecord, ReportViolation } from '../check.ts';
import { CheckBase } from '../check.ts';

const INFO = {
  id: 'old-value',
  title: 'Old values are correct',
  words:
    'The old value in a captured row change is the version of that row just before the change was committed.',
  source: 'tikv: components/cdc/src/delegate.rs',
  noticeable: true,
  only: 'captured transactions',
  kinds: ['cdc.sent', 'cdc.sent-txn', 'gc.collected'],
} as const satisfies CheckInfo;

interface Version {
  readonly startTs: Ts;
  readonly ts: Ts;
  readonly value: string | null;
}

/** A row change as a store sent it to a capture, with its old value. */
type Sent = Pick<EventOf<'cdc.sent-txn'>, 'store' | 'region' | 'key' | 'oldValue'>;

interface Key {
  /** The key's newest committed versions, oldest first. */
  readonly versions: readonly Version[];
  /** The row changes that CDC sent for the key's prewrite. Their old values are checked when that prewrite commits. */
  readonly prewritten: readonly (Sent & { readonly startTs: Ts })[];
}

/** How many versions of a key are kept. A scan may send older ones, which are not checked. */
const VERSIONS_MAX = 8;
const NEW_KEY: Key = { versions: [], prewritten: [] };

/** Checks the old values of captured rows in the upstream cluster. Skips a key's first version, because a restore may have preceded it. */
class OldValue extends CheckBase {
  private keys = new Map<string, Key>();
  /** The upstream Regions in which a transaction has done anything. The set is replaced when it grows, so clones can share it. */
  private regions: ReadonlySet<RegionId> = new Set();
  /**
   * The highest safe point up to which GC has run. For a version at or below it, the previous version (its old value) may be gone. The
   * check `gc-safe-point` tests whether a capture still needed that.
   */
  private collectedTo = 0;

  constructor(private readonly steps: AppliedTxnTracker) {
    super(INFO, steps);
  }

  observe(record: CheckedRecord<typeof INFO>, report: ReportViolation): void {
    this.steps.observe(record, (step, applied) => {
      if (step.cluster !== 'upstream') return;
      if (!this.regions.has(step.region)) this.regions = new Set(this.regions).add(step.region);
      if (step.kind === 'txn.commit-proposed') this.onCommit(step, applied, report);
    });
    const { event } = record;
    if (event.kind === 'gc.collected') {
      if (event.cluster === 'upstream') this.collectedTo = Math.max(this.collectedTo, event.safePoint);
    } else if (event.kind === 'cdc.sent' && event.oldValue !== undefined && this.regions.has(event.region)) {
      const { oldValue } = event;
      this.judge({ ...event, oldValue }, ({ ts }) => ts === event.ts, record, report);
    } else if (event.kind === 'cdc.sent-txn' && event.what === 'prewrite' && this.regions.has(event.region)) {
      if (this.judge(event, ({ startTs }) => startTs === event.startTs, record, report)) return;
      const keyState = this.keys.get(event.key) ?? NEW_KEY;
      const otherPrewrites = keyState.prewritten.filter(
        ({ oldValue, startTs }) => startTs === event.startTs && oldValue !== event.oldValue,
      );
      this.keys.set(event.key, { ...keyState, prewritten: [...otherPrewrites, event] });
    }
  }

  clone({ txns }: SharedCheckState): OldValue {
    const copy = new OldValue(txns);
    copy.evaluations = this.evaluations;
    copy.keys = new Map(this.keys);
    copy.regions = this.regions;
    copy.collectedTo = this.collectedTo;
    return copy;
  }

  private onCommit(
    { key, startTs, ts, value }: EventOf<'txn.commit-proposed'>,
    applied: FirstApplyOfWrite,
    report: ReportViolation,
  ): void {
    const keyState = this.keys.get(key) ?? NEW_KEY;
    this.keys.set(key, {
      versions: [...keyState.versions.slice(1 - VERSIONS_MAX), { startTs, ts, value }],
      prewritten: [],
    });
    for (const sent of keyState.prewritten)
      this.judge(sent, (each) => each.startTs === sent.startTs, applied, report);
  }

  /** Checks the old value of a sent row. Returns false if the row's own version is not known. */
  private judge(
    sent: Sent,
    isOwn: (version: Version) => boolean,
    where: Omit<FirstApplyOfWrite, 'store'>,
    report: ReportViolation,
  ): boolean {
    const { store, region, key, oldValue } = sent;
    const { versions } = this.keys.get(key) ?? NEW_KEY;
    const index = versions.findIndex(isOwn);
    const [before, ownVersion] = [versions[index - 1], versions[index]];
    if (ownVersion === undefined) return false;
    if (before === undefined || ownVersion.ts <= this.collectedTo) return true;
    this.evaluations++;
    if (before.value !== oldValue) {
      const statement = [
        'old-value.wrong',
        store,
        key,
        ownVersion.ts,
        ...shortValuePair(oldValue, before.value),
        before.ts,
      ] as const;
      report(this.violation(where, region, store, statement));
    }
    return true;
  }
}

export const cdcOldValueCheck: CheckSpec = { ...INFO, create: ({ txns }) => new OldValue(txns) };
