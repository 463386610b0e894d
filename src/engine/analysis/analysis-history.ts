import { assert } from '../../base/assert.ts';
import type { Violation } from '../../checks/index.ts';
import type { ChangefeedId } from '../../model/ids.ts';
import type { SimTime } from '../../model/time.ts';
import type { TraceEvent, TraceRecord } from '../../model/trace.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { lostOf } from '../outcome/delivery.ts';
import type { Harm } from '../outcome/effects.ts';
import { Analysis } from './analysis.ts';
import type { Standing } from './findings.ts';
import { Findings } from './findings.ts';
import type { Keyframes } from '../history/keyframes.ts';
import type { Run, Witness } from '../run/run.ts';
import { SAMPLE_US } from '../run/rates.ts';
import { mostCrowded } from '../history/thinning.ts';

/** Records between two copies of the analysis: judging so many again takes well below a second. */
const RECORDS_BETWEEN = 8_000;
/** What all copies may take, and what one takes that is far from its neighbours: measured on 9 stores with 400 peers, after one minute and ten. */
const COPIES_BYTES_MAX = 45_000_000;
const BYTES_PER_PEER = 6_500;
/** Keys that were written, and their versions. */
const BYTES_PER_RECORD = 1;
/** The one that has read nothing, the two newest, and one on the way, which with fewer would never stay there. */
const COPIES_MIN = 4;
const COPIES_MAX = 400;
/** These change the standing at once. The page shows them in slow motion, where the next sample is seconds away. */
const TURNING_POINTS: ReadonlySet<TraceEvent['kind']> = new Set([
  'run.drained',
  'recovery.ended',
  'recovery.served',
]);

/**
 * Judges and measures each record of a run once, however often the run goes back: the replay check proves that a replay is the
 * same, so what was found the first time is said again.
 *
 *     record n ── new? ──▶ analysis (checks, measurements) ──▶ findings ──▶ what is traced behind it
 *                 │ replayed                                        ▲
 *                 └─────────────────────────────────────────────────┘
 *
 * Where the future is given up, the analysis is made again from a copy of it before that place.
 */
export class AnalysisHistory implements Witness {
  private now: Analysis;
  private readonly findings = new Findings();
  /** Oldest first; the first one has read nothing. Empty where nobody will go back. */
  private readonly copies: Analysis[] = [];
  private readonly peers: number;

  constructor(
    scenario: ScenarioDoc,
    private readonly history: boolean,
    checks?: readonly string[],
  ) {
    this.now = new Analysis(scenario, history, checks);
    const { splitKeys, replicas, recovery } = scenario.cluster;
    this.peers = (splitKeys.length + 1) * (replicas + (recovery?.replicas ?? 0));
    if (history) this.copies.push(this.now.clone());
    this.noteStanding(0);
  }

  /** Up to the newest record, wherever the cursor is. */
  get analysis(): Analysis {
    return this.now;
  }

  observe(record: TraceRecord, complete: ChangefeedId | null): readonly TraceEvent[] {
    if (record.n === this.now.length) {
      const violations = this.now.observe(record, complete);
      if (violations.length > 0) this.findings.noteViolations(record.n, violations);
      if (violations.length > 0 || TURNING_POINTS.has(record.event.kind)) this.noteStanding(record.at);
    }
    return this.findings.newsOf(record.n);
  }

  sample(run: Run): void {
    const { world } = run;
    if (world.now <= this.now.sampledAt) return;
    this.now.sample(run);
    this.noteStanding(world.now);
  }

  /** A run may end between two samples. */
  end({ world }: Run): void {
    if (world.traceLength === this.now.length) this.noteStanding(world.now);
  }

  /** How the checks stood at the run's place, as last sampled. */
  standing({ world }: Run): Standing {
    return this.findings.standing(world.traceLength);
  }

  harmAt(at: SimTime): Harm {
    const { checks, caveats } = this.findings.standingAt(at);
    return { checks, lost: lostOf(caveats) };
  }

  violations({ world }: Run): readonly Violation[] {
    return this.findings.violations(world.traceLength);
  }

  /** Says what was found again, but judges nothing: for copies of a run that are given up. */
  get memory(): Witness {
    const { findings } = this;
    return {
      observe: (record) => findings.newsOf(record.n),
      sample: () => {},
      standing: (run) => this.standing(run),
    };
  }

  /** Keeps a copy when the analysis has grown far enough since the newest one. */
  maybeKeep(): void {
    const { copies, now } = this;
    const newest = copies[copies.length - 1];
    if (newest === undefined || now.length - newest.length < RECORDS_BETWEEN) return;
    copies.push(now.clone());
    while (copies.length > copiesMax(this.peers, now.length))
      copies.splice(
        mostCrowded(
          copies.map(({ length }) => length),
          RECORDS_BETWEEN,
        ),
        1,
      );
  }

  /** The analysis at the run's place. In the past it is made by a replay from the nearest copy. */
  chronicleAt(run: Run, keyframes: Keyframes): Analysis {
    const length = run.world.traceLength;
    if (this.now.length === length && this.now.sampledAt === run.sampledAt) return this.now;
    let place = this.copies.length - 1;
    while (place > 0 && !isBefore(this.copies[place] as Analysis, run)) place--;
    const analysis = (this.copies[place] as Analysis).clone();
    const { findings } = this;
    // Of two that stand at the same record, the one that has not been sampled either.
    const samplesNextAt = analysis.sampledAt + SAMPLE_US;
    const replay = keyframes.before(
      analysis.length + 1,
      Math.min(run.world.now, samplesNextAt - 1),
      run.scenario,
    );
    replay.witness = {
      observe: (record, complete) => {
        if (record.n === analysis.length && record.n < length) analysis.observe(record, complete);
        return findings.newsOf(record.n);
      },
      sample: ({ world }) => {
        if (world.now > analysis.sampledAt && world.now <= run.sampledAt) analysis.sample(replay);
      },
      standing: () => findings.standing(length),
    };
    replay.advance(run.world.now, run.world.handled - replay.world.handled);
    assert(analysis.length === length, `judged ${analysis.length} of ${length} records again`);
    return analysis;
  }

  /** The run's place is the newest: what lies beyond it is forgotten. */
  cut(run: Run, keyframes: Keyframes): void {
    this.now = this.chronicleAt(run, keyframes);
    this.findings.truncate(run.world.traceLength);
    while (this.copies.length > 1 && !isBefore(this.copies[this.copies.length - 1] as Analysis, run))
      this.copies.pop();
  }

  private noteStanding(at: SimTime): void {
    this.findings.noteStanding(this.now.length, at, this.now.standing(at));
    if (!this.history) this.findings.forgetStandings();
  }
}

/** Of a run with so many peers and records. */
export function copiesMax(peers: number, records: number): number {
  const oneBytes = peers * BYTES_PER_PEER + records * BYTES_PER_RECORD;
  return Math.min(COPIES_MAX, Math.max(COPIES_MIN, Math.floor(COPIES_BYTES_MAX / oneBytes)));
}

function isBefore(analysis: Analysis, { world, sampledAt }: Run): boolean {
  return analysis.length <= world.traceLength && analysis.sampledAt <= sampledAt;
}
