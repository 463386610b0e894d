import type { Result } from '../../base/result.ts';
import { fail, ok } from '../../base/result.ts';
import { must } from '../../base/assert.ts';
import { samePlain } from '../../base/same.ts';
import type { Frame } from '../../model/frame.ts';
import { furthestBehind } from '../../model/outcome.ts';
import type { SimTime } from '../../model/time.ts';
import type { TraceKind, TraceRecord } from '../../model/trace.ts';
import type { Statement } from '../../model/words/index.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import type { RuleSpec } from '../../scenario/rules/index.ts';
import { withAndWithout } from '../../scenario/rules/with-and-without.ts';
import type { EngineCalls, TraceFilter } from '../../worker/protocol.ts';
import type { JudgedRun } from '../narration/outcome-parts.ts';
import type { Receipt } from '../causes/receipt-data.ts';
import { isCounted, isOfProgress } from '../causes/receipt-promises.ts';
import { questionOf, RECEIPT_KINDS, receiptKindsFor, receiptOf } from '../causes/receipt.ts';
import type { Question } from '../causes/receipt.ts';
import { kindsToKeep, subjectFor } from '../subjects/for-story.ts';
import { kindsFor } from '../subjects/kinds.ts';
import { pictureOf } from '../subjects/picture.ts';
import type { Picture } from '../subjects/picture.ts';
import { recordsFor } from '../subjects/subject.ts';
import type { Subject } from '../subjects/subject.ts';
import { causeOf, fallbackSubjects, gistOf } from './cause.ts';
import { damageOf, fullAt, isSettled, violationsOf } from './damage.ts';
import type { Damage } from './damage.ts';
import { LOST_ROWS_KINDS, lostRowsOf } from './lost-rows.ts';
import type { LostRows } from './lost-rows.ts';
import { rowsOf, stepKindsFor, toldOf } from './steps.ts';
import type { Row } from './steps.ts';
import { lastElected, rangeOf, TIMELINE_KINDS, timelineOf } from './timeline.ts';
import type { Sample, Stretch, Timeline } from './timeline.ts';

type RunEngine = Pick<EngineCalls, 'load' | 'advance' | 'seek' | 'trace'> & { close(): void };

/** The cause as one run has it. `pictures` are at even steps over the time that the screen plays. */
export type Drawn =
  | { readonly is: 'picture'; readonly pictures: readonly Picture[] }
  | { readonly is: 'timeline'; readonly timeline: Timeline }
  | { readonly is: 'lost-rows'; readonly rows: LostRows }
  | { readonly is: 'line'; readonly legs: readonly Statement[] }
  | { readonly is: 'steps' };

export interface Half {
  readonly receipt: Receipt;
  readonly cause: Drawn;
  /** How the run has gone up to its receipt. */
  readonly judged: JudgedRun;
}

/** One story with a rule and without it, up to the harm. */
export interface Both {
  readonly damage: Damage;
  readonly safe: Half;
  readonly broken: Half;
  readonly rows: readonly Row[];
  /** What the screen plays: from a little before the runs part. */
  readonly played: Stretch;
  /** The run without the rule, to look around in. */
  readonly scenario: ScenarioDoc;
  /** What is wrong with the rule, too; null: nothing. */
  readonly alsoBroken: Damage | null;
}

/** The run with the rule is seen a little longer: there the same operations may take longer. */
const GRACE_US = 150_000;
/** With the rule, a read may have to wait for an election. */
const ELECTION_US = 3_000_000;
const STEP_US = 500_000;
const BUDGET_MS = 200;
const PICTURES = 16;
/** As many as an engine keeps. */
const RECORDS = 40_000;

/** The records that an engine must keep for any receipt and cause. */
export function kindsToBreak(scenario: ScenarioDoc): readonly TraceKind[] {
  const log = kindsFor({ is: 'log', region: 1, line: null });
  // Logs are busy, and matter only where the story has no workload that would drown them.
  const quiet = scenario.workload.length === 0 ? log : [];
  return [
    ...new Set([...kindsToKeep(scenario), ...RECEIPT_KINDS, ...TIMELINE_KINDS, ...LOST_ROWS_KINDS, ...quiet]),
  ];
}

/** Null: without the rule nothing broke, either. `progress` hears shares of 1. */
export async function runBoth(
  startEngine: () => RunEngine,
  rule: RuleSpec,
  scenario: ScenarioDoc,
  progress: (share: number) => void = () => undefined,
): Promise<Result<Both | null>> {
  const scenarios = withAndWithout(rule, scenario);
  if (!scenarios.ok) return scenarios;
  const engines = [startEngine(), startEngine()] as const;
  const [without, with_] = engines;
  try {
    for (const [engine, each] of [
      [without, scenarios.value.broken],
      [with_, scenarios.value.safe],
    ] as const) {
      const loaded = await engine.load(each, null, kindsToBreak(each));
      if (!loaded.ok) return loaded;
    }
    const damage = await findDamage(without, scenarios.value.broken, rule.guards, progress);
    if (damage === null) return ok(null);
    return ok(await compared(with_, without, scenarios.value, rule, damage, progress));
  } catch (error) {
    return fail(error instanceof Error ? error.message : String(error));
  } finally {
    for (const engine of engines) engine.close();
  }
}

type Pair<T> = readonly [safe: T, broken: T];

async function compared(
  with_: RunEngine,
  without: RunEngine,
  { safe, broken }: Readonly<Record<'safe' | 'broken', ScenarioDoc>>,
  rule: RuleSpec,
  damage: Damage,
  progress: (share: number) => void,
): Promise<Both> {
  const { question, ...wrong } = await receiptIn(without, broken, damage);
  const safeAt = Math.min(safe.untilUs, wrong.at + patienceFor(question));
  await advanceTo(with_, safeAt, (share) => progress(0.6 + 0.4 * share));
  const right = await answerIn(with_, safe, question, damage, safeAt);

  const before = violationsOf(await recordsIn(without, damage.at, ['check.violated']));
  const told = toldOf(damage, before);
  const stepKinds = stepKindsFor(told);
  const rows = rowsOf(
    told,
    await recordsIn(with_, told.at + GRACE_US, stepKinds),
    await recordsIn(without, told.at, stepKinds),
  );
  const leadUp = (to: SimTime): Stretch => {
    const first = Math.min(to, rows[0]?.broken?.at ?? to);
    return { from: Math.floor(Math.max(0, first - (to - first) * 0.15 - 50_000)), to };
  };

  const cause = causeOf(subjectFor(broken), damage, question, before, rule.id);
  let played = leadUp(cause.is === 'picture' ? cause.at : damage.at);
  let drawn: Pair<Drawn> = [{ is: 'steps' }, { is: 'steps' }];
  if (cause.is === 'picture') {
    // A log needs a moment to show what the new leader has made of it.
    const late = cause.subject.is === 'log' ? GRACE_US : 0;
    drawn = await Promise.all([
      picturesOf(with_, cause.subject, played, cause.at + GRACE_US),
      picturesOf(without, cause.subject, played, cause.at + late),
    ]);
  } else if (cause.is === 'timeline') {
    const records = await recordsIn(without, damage.at, TIMELINE_KINDS);
    const { region } = lastElected(records, damage.at, cause.region);
    const asked = question.is === 'read' ? question : null;
    const wanted = rangeOf(records, region, asked, damage.at);
    const range = { from: wanted.from, to: Math.min(wanted.to, broken.untilUs) };
    played = range;
    const along = async (engine: RunEngine, end: SimTime): Promise<Drawn> => {
      const samples = await samplesOf(engine, range);
      const own = await recordsIn(engine, Math.max(end, range.to), TIMELINE_KINDS);
      return { is: 'timeline', timeline: timelineOf(own, samples, region, asked, range) };
    };
    drawn = await Promise.all([along(with_, safeAt), along(without, damage.at)]);
  } else if (cause.is === 'line') {
    drawn = [lineIn(await frameAt(with_, right.at)), lineIn(await frameAt(without, wrong.at))];
  } else if (cause.is === 'lost-rows' && question.is === 'rows') {
    const kinds = [...receiptKindsFor(damage.says), ...LOST_ROWS_KINDS];
    const [a, b] = lostRowsOf(question.claim, [
      [await recordsIn(with_, right.at, kinds), right.at],
      [await recordsIn(without, wrong.at, kinds), wrong.at],
    ]);
    drawn = [
      { is: 'lost-rows', rows: must(a, 'the safe tide') },
      { is: 'lost-rows', rows: must(b, 'the broken tide') },
    ];
    played = { from: 0, to: Math.max(right.at, wrong.at) };
  } else {
    drawn = (await firstThatDiffers([with_, without], fallbackSubjects(broken, rows), played)) ?? drawn;
  }
  return {
    damage,
    safe: { receipt: right.receipt, judged: right.judged, cause: drawn[0] },
    broken: { receipt: wrong.receipt, judged: wrong.judged, cause: drawn[1] },
    rows,
    played,
    scenario: broken,
    alsoBroken: damageOf(await recordsIn(with_, damage.at, ['check.violated']), rule.guards),
  };
}

/** The pictures of the first subject in which the two runs end differently. */
async function firstThatDiffers(
  [with_, without]: Pair<RunEngine>,
  subjects: readonly Subject[],
  played: Stretch,
): Promise<Pair<Drawn> | null> {
  const { to } = played;
  for (const subject of subjects) {
    const gistIn = async (engine: RunEngine) =>
      gistOf(
        pictureOf(
          subject,
          await frameAt(engine, to),
          await recordsFor(subject, to, (filter) => engine.trace(filter)),
        ),
      );
    const [safe, broken] = await Promise.all([gistIn(with_), gistIn(without)]);
    if (safe !== null && broken !== null && !samePlain(safe, broken))
      return Promise.all([picturesOf(with_, subject, played, to), picturesOf(without, subject, played, to)]);
  }
  return null;
}

/** What the slowest changefeed waits for, leg by leg. */
function lineIn(frame: Frame): Drawn {
  const cause = furthestBehind(frame.outcome.delivery, 'changefeed')?.cause ?? null;
  return { is: 'line', legs: cause === null ? [] : [...cause.chain, cause.says] };
}

/** How much longer the run with the rule has for its answer. */
function patienceFor(question: Question): number {
  if (question.is === 'read') return ELECTION_US;
  // Without a rule, a changefeed may come to rest early because it skips its work.
  if (question.is === 'rows' && question.claim.is !== 'checkpoint') return Infinity;
  return question.is === 'promise' && isOfProgress(question.says) ? 0 : GRACE_US;
}

async function recordsIn(
  engine: RunEngine,
  before: SimTime,
  kinds: readonly TraceKind[],
): Promise<readonly TraceRecord[]> {
  if (kinds.length === 0) return [];
  return (await engine.trace({ before, limit: RECORDS, kinds, region: null, process: null, text: '' }))
    .records;
}

async function frameAt(engine: RunEngine, at: SimTime) {
  for (;;) {
    const { frame } = await engine.seek(at, BUDGET_MS);
    if (frame.at >= at || frame.run !== 'running') return frame;
  }
}

/** The receipt of the run in which the damage was done, and the question that the other run must answer. */
export async function receiptIn(engine: RunEngine, scenario: ScenarioDoc, damage: Damage) {
  const records = await recordsIn(engine, damage.at, receiptKindsFor(damage.says));
  const question = questionOf(damage.says, damage.at, records);
  // A count of violations is at its full size when the story ends.
  const at = question.is === 'promise' && isCounted(damage.says) ? scenario.untilUs : fullAt(damage);
  return {
    question,
    ...(await answerIn(engine, scenario, question, damage, Math.min(at, scenario.untilUs))),
  };
}

async function answerIn(
  engine: RunEngine,
  scenario: ScenarioDoc,
  question: Question,
  damage: Damage,
  at: SimTime,
) {
  const frame = await frameAt(engine, at);
  const records = await recordsIn(engine, frame.at, receiptKindsFor(damage.says));
  const judged: JudgedRun = { scenario, checks: frame.checks, outcome: frame.outcome };
  return { at: frame.at, receipt: receiptOf(question, frame, records), judged };
}

const stepsOver = ({ from, to }: Stretch): SimTime[] =>
  Array.from({ length: PICTURES + 1 }, (_, step) => Math.floor(from + ((to - from) * step) / PICTURES));

/** The last picture is taken at `last`. */
async function picturesOf(
  engine: RunEngine,
  subject: Subject,
  played: Stretch,
  last: SimTime,
): Promise<Drawn> {
  await frameAt(engine, last);
  const records = await recordsFor(subject, last, (filter: TraceFilter) => engine.trace(filter));
  const pictures: Picture[] = [];
  for (const at of stepsOver(played).with(-1, last))
    pictures.push(pictureOf(subject, await frameAt(engine, at), records));
  return { is: 'picture', pictures };
}

async function samplesOf(engine: RunEngine, range: Stretch): Promise<Sample[]> {
  const samples: Sample[] = [];
  for (const moment of stepsOver(range)) {
    const { at, timers } = await frameAt(engine, moment);
    samples.push({ at, timers });
  }
  return samples;
}

/** Plays the loaded run on to the harm, or else to its end; null when nothing breaks. */
export async function findDamage(
  engine: RunEngine,
  { untilUs }: ScenarioDoc,
  guards: readonly string[],
  progress: (share: number) => void = () => undefined,
): Promise<Damage | null> {
  for (let to = STEP_US; ; to += STEP_US) {
    const ended = await advanceTo(engine, Math.min(to, untilUs));
    progress((0.6 * Math.min(to, untilUs)) / untilUs);
    const records = await recordsIn(engine, Math.min(to, untilUs), ['check.violated']);
    const found = damageOf(records, guards);
    if (ended || to >= untilUs || isSettled(found, to)) return found;
  }
}

/** True when the run is over before `to`. */
export async function advanceTo(
  engine: RunEngine,
  to: SimTime,
  progress: (share: number) => void = () => undefined,
): Promise<boolean> {
  for (;;) {
    const { frame } = await engine.advance(to, BUDGET_MS);
    progress(frame.at / Math.max(1, to));
    if (frame.run !== 'running') return true;
    if (frame.at >= to) return false;
  }
}
