import type { Result } from '../../base/result.ts';
import { fail, ok } from '../../base/result.ts';
import type { SimTime } from '../../model/time.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { setPaths } from '../../scenario/document/set.ts';
import { withRule } from '../../scenario/rules/index.ts';
import type { RuleSpec } from '../../scenario/rules/index.ts';
import type { EngineCalls, TraceFilter } from '../../worker/protocol.ts';
import type { JudgedRun } from '../narration/outcome-parts.ts';
import { kindsToKeep, subjectFor } from '../subjects/for-story.ts';
import { kindsFor } from '../subjects/kinds.ts';
import { pictureOf } from '../subjects/picture.ts';
import type { Picture } from '../subjects/picture.ts';
import { recordsFor, recordsOf } from '../subjects/subject.ts';
import type { Subject } from '../subjects/subject.ts';
import { damageOf, isSettled, subjectOf } from './damage.ts';
import type { Damage, Damaged } from './damage.ts';
import { rowsOf } from './steps.ts';
import type { Row } from './steps.ts';
import { witnessesOf } from './witnesses.ts';

type RunEngine = Pick<EngineCalls, 'load' | 'advance' | 'seek' | 'trace'> & { close(): void };

/** One story with a rule and without it, up to the damage. */
export interface Both {
  readonly damage: Damage;
  readonly subject: Damaged | null;
  readonly rows: readonly Row[];
  /** When the screen begins to play: a little before the runs part. */
  readonly from: SimTime;
  /** The picture of each run, at even steps from `from` to the damage. */
  readonly safe: readonly Picture[];
  readonly broken: readonly Picture[];
  /** How each run has gone, at the same steps. */
  readonly judged: Readonly<Record<'safe' | 'broken', readonly JudgedRun[]>>;
  /** The run without the rule, to look around in. */
  readonly scenario: ScenarioDoc;
  /** What is wrong with the rule, too; null: nothing. */
  readonly alsoBroken: Damage | null;
}

/** The run with the rule is seen a little longer: there the same operations may take longer. */
export const GRACE_US = 150_000;
const STEP_US = 500_000;
const BUDGET_MS = 200;
const PICTURES = 16;
/** The pictures of these subjects show most damage of their stories. */
const SHOWS_DAMAGE: ReadonlySet<Subject['is']> = new Set(['clocks', 'spans', 'sink', 'gate', 'relay']);

/** The document with the rule and without it; settings that only belong to a fault of the real system come with both. */
export function scenariosOf(
  rule: RuleSpec,
  scenario: ScenarioDoc,
): Result<{ readonly safe: ScenarioDoc; readonly broken: ScenarioDoc }> {
  const set = rule.given === undefined ? ok(scenario) : setPaths(scenario, rule.given);
  if (!set.ok) return set;
  const side = (on: boolean): ScenarioDoc => ({
    ...set.value,
    rules: withRule(set.value.rules, rule.id, on),
    stopOnViolation: false,
  });
  return ok({ safe: side(true), broken: side(false) });
}

/** Null: without the rule nothing broke, either. `progress` hears shares of 1. */
export async function runBoth(
  startEngine: () => RunEngine,
  rule: RuleSpec,
  scenario: ScenarioDoc,
  progress: (share: number) => void = () => undefined,
): Promise<Result<Both | null>> {
  const scenarios = scenariosOf(rule, scenario);
  if (!scenarios.ok) return scenarios;
  const engines = [startEngine(), startEngine()] as const;
  const [without, with_] = engines;
  try {
    for (const [engine, each] of [
      [without, scenarios.value.broken],
      [with_, scenarios.value.safe],
    ] as const) {
      const loaded = await engine.load(each, null, kindsToKeep(each));
      if (!loaded.ok) return loaded;
    }
    const damage = await findDamage(without, scenarios.value.broken, rule.guards, progress);
    if (damage === null) return ok(null);
    await advanceTo(with_, damage.at + GRACE_US, (share) => progress(0.6 + 0.4 * share));
    const subject = subjectOf(damage);
    const kinds = [
      ...new Set([
        ...(subject === null ? [] : kindsFor(subject)),
        ...(subject === null || subject.is === 'copy'
          ? witnessesOf(damage.says).map(({ kind }) => kind)
          : []),
      ]),
    ];
    const region = subject?.is === 'log' ? subject.region : null;
    const [safe, broken] = await Promise.all([
      recordsOf(asks(with_), damage.at + GRACE_US, kinds, region),
      recordsOf(asks(without), damage.at, kinds, region),
    ]);
    const wrong = await recordsOf(asks(with_), damage.at, ['check.violated'], null);
    const rows = rowsOf(damage, subject, safe, broken);
    const first = rows[0]?.broken?.at ?? damage.at;
    const from = Math.floor(Math.max(0, first - (damage.at - first) * 0.15 - 50_000));
    const drawn = drawnFor(subjectFor(scenario), subject);
    const [withIt, withoutIt] = await Promise.all([
      picturesOf(with_, scenarios.value.safe, drawn, from, damage.at, damage.at + GRACE_US),
      picturesOf(without, scenarios.value.broken, drawn, from, damage.at, damage.at),
    ]);
    return ok({
      damage,
      subject,
      rows,
      from,
      safe: withIt.pictures,
      broken: withoutIt.pictures,
      judged: { safe: withIt.judged, broken: withoutIt.judged },
      scenario: scenarios.value.broken,
      alsoBroken: damageOf(wrong, rule.guards),
    });
  } catch (error) {
    return fail(error instanceof Error ? error.message : String(error));
  } finally {
    for (const engine of engines) engine.close();
  }
}

const asks = (engine: RunEngine) => (filter: TraceFilter) => engine.trace(filter);

/** What shows the damage best: the story's own subject, or the thing that was damaged. */
export function drawnFor(story: Subject, damaged: Damaged | null): Subject {
  if (story.is === 'clocks' && damaged?.is === 'key') return { is: 'clocks', key: damaged.key };
  // A missing change is in no lane and on no tape.
  if (damaged?.is === 'copy') return damaged;
  return SHOWS_DAMAGE.has(story.is) ? story : (damaged ?? story);
}

/** The last picture is taken at `last` instead of `to`. */
async function picturesOf(
  engine: RunEngine,
  scenario: ScenarioDoc,
  subject: Subject,
  from: SimTime,
  to: SimTime,
  last: SimTime,
): Promise<{ pictures: Picture[]; judged: JudgedRun[] }> {
  const records = await recordsFor(subject, last, asks(engine));
  const pictures: Picture[] = [];
  const judged: JudgedRun[] = [];
  for (let step = 0; step <= PICTURES; step++) {
    const at = step === PICTURES ? last : Math.floor(from + ((to - from) * step) / PICTURES);
    const { frame } = await engine.seek(at, BUDGET_MS);
    pictures.push(pictureOf(subject, frame, records));
    judged.push({ scenario, checks: frame.checks, outcome: frame.outcome });
  }
  return { pictures, judged };
}

/** Plays the loaded run until its damage is known; null when it ends without any. */
export async function findDamage(
  engine: RunEngine,
  { untilUs }: ScenarioDoc,
  guards: readonly string[],
  progress: (share: number) => void = () => undefined,
): Promise<Damage | null> {
  for (let to = STEP_US; ; to += STEP_US) {
    const ended = await advanceTo(engine, Math.min(to, untilUs));
    progress((0.6 * Math.min(to, untilUs)) / untilUs);
    const records = await recordsOf(asks(engine), Math.min(to, untilUs), ['check.violated'], null);
    const found = damageOf(records, guards);
    if (ended || to >= untilUs || isSettled(found, records[0]?.at ?? null, to)) return found;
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
