import { must } from '../../base/assert.ts';
import { OBSERVED_US } from '../../model/experiment.ts';
import type { Before, ExperimentSpec, ExperimentState } from '../../model/experiment.ts';
import type { KeyRange } from '../../model/region.ts';
import type { SimTime } from '../../model/time.ts';
import type { TraceKind, TraceRecord } from '../../model/trace.ts';
import type { ScenarioCommand } from '../../scenario/document/document.ts';
import type { Journal } from '../journal/journal.ts';
import type { Run } from '../run/run.ts';
import { frameOf } from '../frames/frame.ts';
import { Branch } from './branch.ts';
import { impactOf, OLDER_US, presentLag } from './impact.ts';

/** Both runs stop this often to be compared. */
const SAMPLE_US = 100_000;
/** A fault does its harm when a timeout or a lease runs out, and a view grows old only over several barriers. */
const LASTING_US = 3_000_000;
const VIEWS_US = 6_000_000;
/** Two healthy lags differ by up to one step of the checkpoint. */
const SAME_LAG_US = 250_000;
/** A lag that has come down must stay down for this long. */
const CONFIRMED_US = 300_000;
/** A checkpoint that is so much later than usual has stalled. */
const OVERDUE_US = 500_000;
/** The steps of a protocol are among the first records of each kind, also where a thousand Regions elect at once. */
const RECORDS_PER_KIND = 120;
const RECORDS_MAX = 2_000;

/** What a narrator may want to call a step. */
const STEP_KINDS: ReadonlySet<TraceKind> = new Set<TraceKind>([
  'backup.began',
  'backup.ended',
  'backup.restored',
  'capture.gone',
  'capture.registered',
  'cdc.initialized',
  'changefeed.state-changed',
  'client.answered',
  'command.applied',
  'command.refused',
  'ddl.submitted',
  'ddl.done',
  'ddl.pulled',
  'ddl.sent',
  'ddl.finished',
  'owner.elected',
  'pd.elected',
  'pd.operator-cancelled',
  'pd.operator-created',
  'pd.operator-finished',
  'raft.role-changed',
  'raft.snapshot-sent',
  'raft.transfer-started',
  'recovery.failed',
  'recovery.refused',
  'redo.meta-read',
  'region.merge-committed',
  'region.merge-prepared',
  'region.split-proposed',
  'region.updated',
  'span.state-changed',
  'stream.answered',
  'stream.restarting',
  'stream.running',
  'ts.led',
  'ts.synced',
]);

/**
 * What some commands did to a run. Two copies start from the moment before the first of them, one with the commands and one without,
 * and advance in step until the first has settled. Chance is drawn from streams by name, so they differ only by what the commands cause.
 */
export class Experiment {
  private readonly runs: { readonly with: Branch; readonly without: Branch };
  private readonly commands: readonly ScenarioCommand[];
  private readonly from: SimTime;
  private readonly lastAt: SimTime;
  private readonly records: TraceRecord[] = [];
  private readonly counts = new Map<TraceKind, number>();
  /** PD's operators that the commands created, and that have not ended. */
  private readonly operators = new Set<number>();
  /** The versions of the commands' schema changes that no changefeed is done with. */
  private readonly jobs = new Set<number>();
  private readonly ranges: KeyRange[] = [];
  private before: Before | null = null;
  private readonly observedUs: number;
  private reached: SimTime;
  private closedAt: SimTime | null = null;
  private wasBehind = false;
  private caughtUpAt: SimTime | null = null;

  /** `run` is a copy that stands just before the first command's moment, and `journal` the one of the run it was copied from. */
  constructor(
    run: Run,
    journal: Journal,
    private readonly spec: ExperimentSpec,
  ) {
    const { scenario } = run;
    this.commands = spec.commands.map((index) => must(scenario.commands[index], 'command of an experiment'));
    this.from = must(this.commands[0], 'first command').at;
    this.lastAt = must(this.commands.at(-1), 'last command').at;
    this.reached = this.from - 1;
    const lasts = this.commands.some((command) => command.do === 'fault' || command.do === 'pause');
    const withoutViewsUs = lasts ? LASTING_US : OBSERVED_US;
    this.observedUs = scenario.cluster.streaming === undefined ? withoutViewsUs : VIEWS_US;
    const ghost = run.clone();
    ghost.scenario = {
      ...scenario,
      commands: scenario.commands.filter((_, index) => !spec.commands.includes(index)),
    };
    this.runs = {
      with: new Branch(run, journal, (record) => this.note(record)),
      without: new Branch(ghost, journal),
    };
  }

  /** Runs at most about `itemsMax` items in each copy towards `until`; true once both are there, or the experiment is closed. */
  advance(until: SimTime, itemsMax: number): boolean {
    if (this.closedAt !== null || this.reached >= until) return true;
    if (this.before === null && this.reached === this.lastAt - 1) this.lookBefore();
    // Samples count from the last command, and one of them falls just before it.
    const next =
      this.before === null
        ? Math.min(this.reached + SAMPLE_US, this.lastAt - 1)
        : Math.max(this.reached, this.lastAt) + SAMPLE_US;
    const { with: a, without: b } = this.runs;
    if (!a.advance(next, itemsMax) || !b.advance(next, itemsMax)) return false;
    a.sampleAges();
    b.sampleAges();
    const hasEnded = a.run.state !== 'running';
    this.reached = hasEnded ? a.run.world.now : next;
    const age = this.reached - this.lastAt;
    const isCalm = this.compare() && this.reached - (this.caughtUpAt ?? -Infinity) >= CONFIRMED_US;
    const isSettled = isCalm && age >= this.observedUs;
    if (isSettled || hasEnded || age >= this.spec.horizonUs) this.closedAt = this.reached;
    return this.closedAt !== null || this.reached >= until;
  }

  view(now: SimTime): ExperimentState {
    const { reached, closedAt, caughtUpAt, before, records, runs, from, ranges } = this;
    const to = Math.max(from, Math.min(now, reached));
    return {
      reached,
      closedAt,
      isPending: this.isPending,
      caughtUpAt,
      before,
      records: [...records],
      impact: impactOf(runs, from, to, ranges),
      without: runs.without.journal.window(from, to),
    };
  }

  private get isPending(): boolean {
    return this.operators.size + this.jobs.size > 0 || this.runs.with.run.conductor.rolling !== null;
  }

  private lookBefore(): void {
    const frame = frameOf(this.runs.with.run);
    const regions = frame.regions.filter(({ cluster }) => cluster === 'upstream');
    this.before = {
      leaders: regions.map(({ id, leader }) => [id, leader]),
      spans: frame.captures.flatMap(({ process, spans }) => spans.map((span) => ({ ...span, process }))),
    };
    const named = this.commands.flatMap((command) => ('region' in command ? [command.region] : []));
    this.ranges.push(...regions.filter(({ id }) => named.includes(id)));
  }

  private note(record: TraceRecord): void {
    const { at, event } = record;
    if (!STEP_KINDS.has(event.kind)) return;
    if (event.kind === 'pd.operator-created') {
      if (this.commands.some((command) => command.at === at)) this.operators.add(event.operator);
    } else if (event.kind === 'pd.operator-finished' || event.kind === 'pd.operator-cancelled') {
      this.operators.delete(event.operator);
    } else if (event.kind === 'ddl.submitted') {
      if (this.commands.some((command) => command.at === at)) this.jobs.add(event.version);
    } else if (
      event.kind === 'ddl.finished' ||
      (event.kind === 'ddl.done' && this.runs.with.run.watch.sinks.size === 0)
    ) {
      this.jobs.delete(event.version);
    }
    if (event.kind === 'command.applied') this.counts.clear();
    const count = this.counts.get(event.kind) ?? 0;
    if (count >= RECORDS_PER_KIND || this.records.length >= RECORDS_MAX) return;
    this.counts.set(event.kind, count + 1);
    this.records.push(record);
  }

  /** Looks at both runs at the moment reached; true when nothing is pending, waiting or behind in the one with the commands. */
  private compare(): boolean {
    const { reached: now, runs } = this;
    const lags = runs.with.journal.checkpoints.between(now, now);
    const others = runs.without.journal.checkpoints.between(now, now);
    const isBehind = lags.some((curve) => {
      const other = others.find(({ changefeed }) => changefeed === curve.changefeed);
      return (presentLag(curve, now) ?? 0) > (presentLag(other, now) ?? Infinity) + SAME_LAG_US;
    });
    if (isBehind || this.wasBehind) this.caughtUpAt = isBehind ? null : now;
    this.wasBehind = isBehind;
    const hasStalled = lags.some(
      ({ checkpoint }) => checkpoint !== null && now - checkpoint.at > checkpoint.periodUs + OVERDUE_US,
    );
    const otherAges = runs.without.ages.at(-1)?.us;
    const isOlder = [...(runs.with.ages.at(-1)?.us ?? [])].some(
      ([view, us]) => us > (otherAges?.get(view) ?? Infinity) + OLDER_US,
    );
    const waits = now - (runs.with.journal.writes.oldestOpenAt ?? now) > runs.with.journal.waitsUs;
    return !(isBehind || hasStalled || isOlder || waits || this.isPending);
  }
}
