import { assert } from '../../base/assert.ts';
import type { Violation } from '../../checks/index.ts';
import type { ChangefeedId } from '../../model/ids.ts';
import type { SimTime } from '../../model/time.ts';
import type { TraceEvent, TraceRecord } from '../../model/trace.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { lostChangeCount } from '../outcome/delivery.ts';
import type { CheckTotals } from '../outcome/effects.ts';
import { RunAnalysis } from './analysis.ts';
import type { CheckResults } from './check-results.ts';
import { CheckResultLog } from './check-results.ts';
import type { Keyframes } from '../history/keyframes.ts';
import type { Run, RunChecker } from '../run/run.ts';
import { SAMPLE_INTERVAL_US } from '../run/rates.ts';
import { snapshotIndexToDrop } from '../history/thinning.ts';

/** The fewest trace records between two snapshots of `RunAnalysis`. Checking this many records again takes well under a second. */
const RECORDS_BETWEEN = 24_000;
/**
 * The memory budget for all snapshots of `RunAnalysis`. The sizes below estimate a snapshot taken far from its neighbours; they were
 * measured on 9 stores with 400 peers, after one minute and after ten.
 */
const COPIES_BYTES_MAX = 45_000_000;
const BYTES_PER_PEER = 6_500;
/** The memory that a snapshot of `RunAnalysis` needs per trace record, for written keys and their versions. */
const BYTES_PER_RECORD = 1;
/**
 * The lowest limit on the number of `RunAnalysis` snapshots: the empty first one, the two newest, and one in between, which a lower limit
 * would always drop.
 */
const COPIES_MIN = 4;
const COPIES_MAX = 400;
/**
 * Events after which the check results are recorded at once, not at the next sample. The page plays these events in slow motion, so the
 * viewer would wait seconds for that sample.
 */
const TURNING_POINTS: ReadonlySet<TraceEvent['kind']> = new Set([
  'run.drained',
  'recovery.began',
  'recovery.refused',
  'recovery.failed',
  'recovery.ended',
  'recovery.served',
]);

function isTurningPoint(event: TraceEvent): boolean {
  return (
    TURNING_POINTS.has(event.kind) ||
    (event.kind === 'command.applied' && (event.action === 'disaster' || event.action === 'recover'))
  );
}

/**
 * Checks and measures each record of a run once, however often the run seeks back. A replay is verified to equal the first pass, so it
 * reuses that pass's findings.
 *
 *     record n ── new? ──▶ analysis (checks, measurements) ──▶ findings ──▶ events traced after the record
 *                 │ replayed                                        ▲
 *                 └─────────────────────────────────────────────────┘
 *
 * When the future is discarded, the analysis is recomputed from a copy made before that point.
 */
export class AnalysisHistory implements RunChecker {
  private now: RunAnalysis;
  private readonly findings = new CheckResultLog();
  /** Snapshots of `RunAnalysis`, oldest first; the first has read no trace record. Empty if the run keeps no history. */
  private readonly copies: RunAnalysis[] = [];
  private readonly peers: number;

  constructor(
    scenario: ScenarioDoc,
    private readonly history: boolean,
    checks?: readonly string[],
  ) {
    this.now = new RunAnalysis(scenario, history, checks);
    const { splitKeys, replicas, recovery } = scenario.cluster;
    this.peers = (splitKeys.length + 1) * (replicas + (recovery?.replicas ?? 0));
    if (history) this.copies.push(this.now.clone());
    this.recordCheckResults(0);
  }

  /** The check results and measurements up to the newest trace record, even after a seek back. */
  get analysis(): RunAnalysis {
    return this.now;
  }

  observe(record: TraceRecord, complete: ChangefeedId | null): readonly TraceEvent[] {
    if (record.n === this.now.length) {
      const { recoverability } = this.now.losses;
      const violations = this.now.observe(record, complete);
      const isNew = isTurningPoint(record.event) || recoverability !== this.now.losses.recoverability;
      if (violations.length > 0) this.findings.noteViolations(record.n, violations);
      if (violations.length > 0 || isNew) this.recordCheckResults(record.at);
    }
    return this.findings.violationEventsOf(record.n);
  }

  sample(run: Run): void {
    const { world } = run;
    if (world.now <= this.now.sampledAt) return;
    this.now.sample(run);
    this.recordCheckResults(world.now);
  }

  /** Records the check results at the end of the run, which may fall between two samples. */
  end({ world }: Run): void {
    if (world.traceLength === this.now.length) this.recordCheckResults(world.now);
  }

  /** Returns the check results at the run's current position, as last sampled. */
  checkResults({ world }: Run): CheckResults {
    return this.findings.checkResults(world.traceLength);
  }

  checkTotalsAt(at: SimTime): CheckTotals {
    const { checks, caveats } = this.findings.checkResultsAt(at);
    return { checks, lost: lostChangeCount(caveats) };
  }

  violations({ world }: Run): readonly Violation[] {
    return this.findings.violations(world.traceLength);
  }

  /** A checker that repeats earlier findings but runs no checks, for temporary copies of the run. */
  get memory(): RunChecker {
    const { findings } = this;
    return {
      observe: (record) => findings.violationEventsOf(record.n),
      sample: () => {},
      checkResults: (run) => this.checkResults(run),
    };
  }

  /**
   * Saves a snapshot of `RunAnalysis` if it has read enough trace records since the last snapshot. Call after saving a keyframe, so that a
   * replay can start exactly where the snapshot ends.
   */
  maybeKeep(): void {
    const { copies, now } = this;
    const newestCopy = copies[copies.length - 1];
    if (newestCopy === undefined || now.length - newestCopy.length < RECORDS_BETWEEN) return;
    copies.push(now.clone());
    while (copies.length > maxAnalysisCopies(this.peers, now.length))
      copies.splice(
        snapshotIndexToDrop(
          copies.map(({ length }) => length),
          RECORDS_BETWEEN,
        ),
        1,
      );
  }

  /**
   * Returns the check results and measurements as of the run's current position. After a seek back, they are recomputed by a replay from
   * the nearest snapshot.
   */
  chronicleAt(run: Run, keyframes: Keyframes): RunAnalysis {
    const length = run.world.traceLength;
    if (this.now.length === length && this.now.sampledAt === run.sampledAt) return this.now;
    let copyIndex = this.copies.length - 1;
    while (copyIndex > 0 && !isBefore(this.copies[copyIndex] as RunAnalysis, run)) copyIndex--;
    const analysis = (this.copies[copyIndex] as RunAnalysis).clone();
    const { findings } = this;
    // If two state snapshots (keyframes) are at the same trace record, replay from the one before the next sample that the analysis needs.
    const samplesNextAt = analysis.sampledAt + SAMPLE_INTERVAL_US;
    const replay = keyframes.before(
      analysis.length + 1,
      Math.min(run.world.now, samplesNextAt - 1),
      run.scenario,
    );
    replay.checker = {
      observe: (record, complete) => {
        if (record.n === analysis.length && record.n < length) analysis.observe(record, complete);
        return findings.violationEventsOf(record.n);
      },
      sample: ({ world }) => {
        if (world.now > analysis.sampledAt && world.now <= run.sampledAt) analysis.sample(replay);
      },
      checkResults: () => findings.checkResults(length),
    };
    replay.advance(run.world.now, run.world.handled - replay.world.handled);
    assert(analysis.length === length, `judged ${analysis.length} of ${length} records again`);
    return analysis;
  }

  /** Discards all analysis beyond the run's current position, which becomes the newest. */
  cut(run: Run, keyframes: Keyframes): void {
    this.now = this.chronicleAt(run, keyframes);
    this.findings.truncate(run.world.traceLength);
    while (this.copies.length > 1 && !isBefore(this.copies[this.copies.length - 1] as RunAnalysis, run))
      this.copies.pop();
  }

  private recordCheckResults(at: SimTime): void {
    this.findings.recordCheckResults(this.now.length, at, this.now.checkResults(at));
    if (!this.history) this.findings.forgetOldResults();
  }
}

/**
 * How many snapshots of the checks' and metrics' state (`RunAnalysis`) fit the memory budget, for a run with this many peers and trace
 * records.
 */
export function maxAnalysisCopies(peers: number, records: number): number {
  const oneBytes = peers * BYTES_PER_PEER + records * BYTES_PER_RECORD;
  return Math.min(COPIES_MAX, Math.max(COPIES_MIN, Math.floor(COPIES_BYTES_MAX / oneBytes)));
}

function isBefore(analysis: RunAnalysis, { world, sampledAt }: Run): boolean {
  return analysis.length <= world.traceLength && analysis.sampledAt <= sampledAt;
}
