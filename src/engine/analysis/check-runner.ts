import type {
  TargetBacklog,
  SharedCheckState,
  Check,
  CheckSpec,
  KeyComparison,
  TargetComparison,
  Violation,
} from '../../checks/index.ts';
import { ACCOUNTS_ONLY_CATALOGUE } from '../../model/catalogue.ts';
import type { CheckRow, TablesRow } from '../../model/frame.ts';
import type { ChangefeedId } from '../../model/ids.ts';
import type { CheckReport } from '../../model/report.ts';
import type { SimTime } from '../../model/time.ts';
import { US_PER_MS } from '../../model/time.ts';
import type { TraceEvent, TraceKind, TraceRecord } from '../../model/trace.ts';
import type { CausingCommand, Caveat } from '../../model/verdict.ts';
import { formatStatement } from '../../model/words/statement.ts';
import type { MessageTexts } from '../../model/words/statement.ts';

/** The most violations of one check that are traced and kept, since a broken rule can cause one per write. The rest are only counted. */
const VIOLATIONS_KEPT_MAX = 50;

/** Bit flags for what a trace record made take effect: a write, or a step of a transaction. */
const WRITE_FLAG = 1;
const TXN_STEP = 2;

/** The checks that read one kind of record, indexed by a combination of the bits `WRITE_FLAG` and `TXN_STEP`. */
type Readers = readonly (readonly Check[])[];

/**
 * Runs the invariant checks of a run and collects their findings. Each check receives the kinds of trace record that it declares, or every
 * record while its `waits` flag is set.
 */
export class CheckRunner {
  readonly shared: SharedCheckState;
  /** The commands that had given up a guarantee by the time that the most recently violated check first failed. */
  possibleCauses: readonly CausingCommand[] = [];
  private readonly checks: readonly Check[];
  private readonly readers = new Map<TraceKind, Readers>();
  /** The few checks that can ask to see every record for a while, by setting their `waits` flag. */
  private readonly waiters: readonly Check[];
  private counts: number[];
  private keptViolations: readonly Violation[] = [];
  /** New violations, to be traced after the record being observed. */
  private untraced: Violation[] = [];

  constructor(shared: SharedCheckState, checks: readonly Check[]) {
    this.shared = shared;
    this.checks = checks;
    this.counts = checks.map(() => 0);
    this.waiters = checks.filter((check) => check.waits !== undefined);
  }

  static of(shared: SharedCheckState, specs: readonly CheckSpec[]): CheckRunner {
    return new CheckRunner(
      shared,
      specs.map((spec) => spec.create(shared)),
    );
  }

  observe(record: TraceRecord): void {
    const { writes, txns, forfeited, lost, replicated, abandoned } = this.shared;
    abandoned.observe(record);
    replicated.observe(record.event);
    forfeited.observe(record, replicated);
    lost.observe(record);
    const effects = (writes.tookEffect(record) ? WRITE_FLAG : 0) | (txns.tookEffect(record) ? TXN_STEP : 0);
    const readers = this.readersOf(record.event.kind)[effects] as readonly Check[];
    const observers = this.waiters.some(isWaiting) ? this.withWaiting(readers) : readers;
    for (const check of observers) check.observe(record, this.report);
  }

  /** Tells the checks that, as of this record, the writes have ended and `changefeed` has replicated them all. */
  onComplete(changefeed: ChangefeedId, record: TraceRecord): void {
    for (const check of this.checks) check.onComplete?.(changefeed, record, this.report);
  }

  /** Returns the violations found since the last call. */
  takeUntraced(): readonly Violation[] {
    if (this.untraced.length === 0) return NO_VIOLATIONS;
    const untracedViolations = this.untraced;
    this.untraced = [];
    return untracedViolations;
  }

  get violations(): readonly Violation[] {
    return this.keptViolations;
  }

  get total(): number {
    let total = 0;
    for (const count of this.counts) total += count;
    return total;
  }

  /** Returns the run's warnings: what the user's own actions destroyed (damage), and what the checks could not judge. */
  caveats(now: SimTime): readonly Caveat[] {
    const checkCaveats = this.checks.flatMap((check) => check.caveats?.(now) ?? []);
    return [...this.shared.lost.caveats(), ...this.shared.abandoned.caveats(), ...checkCaveats];
  }

  /** How the downstream cluster's data compares with the upstream's; null before there is a changefeed. */
  comparison(now: SimTime): KeyComparison | null {
    for (const check of this.checks) if (check.comparison !== undefined) return check.comparison(now);
    return null;
  }

  /** How the data that changefeeds wrote to other systems compares with the upstream's. */
  targets(): readonly TargetComparison[] {
    for (const check of this.checks) if (check.targets !== undefined) return check.targets();
    return [];
  }

  /** Returns one `TargetBacklog` for each changefeed that any check has information about. */
  arrivals(now: SimTime): readonly TargetBacklog[] {
    const mergedBacklogs = new Map<ChangefeedId, TargetBacklog>();
    for (const arrival of this.checks.flatMap((check) => check.arrivals?.(now) ?? []))
      mergedBacklogs.set(arrival.changefeed, { ...mergedBacklogs.get(arrival.changefeed), ...arrival });
    return [...mergedBacklogs.values()];
  }

  /** The upstream tables; null if the document has no `cluster.tables`. */
  tables(): Omit<TablesRow, 'submitted'> | null {
    const { catalogue } = this.shared.writes;
    if (catalogue === ACCOUNTS_ONLY_CATALOGUE) return null;
    return {
      catalogue,
      filters: this.shared.replicated.filters,
      rows: this.checks.find((check) => check.rowsByTable !== undefined)?.rowsByTable?.() ?? {},
    };
  }

  rows(): CheckRow[] {
    return this.checks.map(({ id, title, noticeable, evaluations }, i) => ({
      id,
      title,
      noticeable,
      evaluations,
      violations: this.counts[i] ?? 0,
    }));
  }

  /** Returns the report of each check. A check that applies only to some runs is left out if it evaluated nothing. */
  reports(words: MessageTexts, textOf: (command: CausingCommand) => string | null): CheckReport[] {
    const evaluatedChecks = this.checks.filter(
      ({ only, evaluations }) => only === undefined || evaluations > 0,
    );
    return evaluatedChecks.map(({ id, evaluations }) => {
      const first = this.keptViolations.find((violation) => violation.check === id) ?? null;
      return {
        id,
        evaluations,
        violations: this.counts[this.checks.findIndex((check) => check.id === id)] ?? 0,
        first: first && {
          atMs: first.at / US_PER_MS,
          words: formatStatement(first.says, words),
          ...(first.possibleCauses && {
            possibleCauses: first.possibleCauses.flatMap((cause) => textOf(cause) ?? []),
          }),
        },
      };
    });
  }

  /** True if the invariant check `check` has found no violation, even if it had nothing to judge. */
  holds(check: string): boolean {
    const index = this.checks.findIndex(({ id }) => id === check);
    return (this.counts[index] ?? 0) === 0;
  }

  clone(): CheckRunner {
    const sharedState = this.shared.clone();
    const checks = this.checks.map((check) => check.clone(sharedState));
    const copy = new CheckRunner(sharedState, checks);
    copy.possibleCauses = this.possibleCauses;
    copy.counts = this.counts.slice();
    copy.keptViolations = this.keptViolations;
    copy.untraced = this.untraced.slice();
    return copy;
  }

  private withWaiting(readers: readonly Check[]): readonly Check[] {
    return [...readers, ...this.waiters.filter((check) => isWaiting(check) && !readers.includes(check))];
  }

  private readersOf(kind: TraceKind): Readers {
    let readers = this.readers.get(kind);
    if (readers === undefined) {
      const { writes, txns } = this.shared;
      readers = [[], [writes], [txns], [writes, txns]].map((effective: Check['follows'][]) =>
        this.checks.filter(({ kinds, follows }) => kinds.includes(kind) || effective.includes(follows)),
      );
      this.readers.set(kind, readers);
    }
    return readers;
  }

  private readonly report = (finding: Violation): void => {
    const possibleCauses = this.shared.forfeited.causes;
    const violation = possibleCauses.length === 0 ? finding : { ...finding, possibleCauses };
    const i = this.checks.findIndex((check) => check.id === violation.check);
    const count = (this.counts[i] ?? 0) + 1;
    this.counts[i] = count;
    if (count === 1) this.possibleCauses = possibleCauses;
    if (count > VIOLATIONS_KEPT_MAX) return;
    this.keptViolations = [...this.keptViolations, violation];
    this.untraced.push(violation);
  };
}

const isWaiting = (check: Check): boolean => check.waits === true;

const NO_VIOLATIONS: readonly Violation[] = [];

export function violationEvent({ check, says, region, store }: Violation): TraceEvent {
  return { kind: 'check.violated', check, says, region, store };
}
