import type { Failing } from '../../hunt/index.ts';
import type { RunCondition } from '../../model/condition.ts';
import type { ViolationStatement } from '../../model/words/violations/index.ts';
import { subjectOf } from '../breaking/damage.ts';
import { advanceTo, drawnFor, findDamage } from '../breaking/run-both.ts';
import type { SpareEngine } from '../state/page.ts';
import { kindsToKeep, subjectFor } from '../subjects/for-story.ts';
import { pictureOf } from '../subjects/picture.ts';
import type { Picture } from '../subjects/picture.ts';
import { recordsFor } from '../subjects/subject.ts';
import type { Subject } from '../subjects/subject.ts';

/** What a failing run leads to. */
export interface Harm {
  readonly picture: Picture;
  /** The violation that the picture shows; it may follow the one that ended the trial. Null: no check reported any. */
  readonly says: ViolationStatement | null;
}

const BUDGET_MS = 200;

/** Plays a failing run with its history, and draws the damage as Now break it would. */
export async function harmOf(
  startEngine: () => SpareEngine,
  { scenario: given, finding }: Failing,
  goal: RunCondition,
): Promise<Harm> {
  const scenario = { ...given, stopOnViolation: false };
  const engine = startEngine();
  try {
    const loaded = await engine.load(scenario, null, kindsToKeep(scenario));
    if (!loaded.ok) throw new Error(loaded.error);
    const damage = finding.says === null ? null : await findDamage(engine, scenario, [finding.check]);
    const at = damage?.at ?? finding.at;
    await advanceTo(engine, at);
    const isLag = goal.on === 'lag' && goal.of !== 'write';
    const subject: Subject = isLag
      ? { is: 'tide' }
      : drawnFor(subjectFor(scenario), damage && subjectOf(damage));
    const records = await recordsFor(subject, at, (filter) => engine.trace(filter));
    const { frame } = await engine.seek(at, BUDGET_MS);
    return { picture: pictureOf(subject, frame, records), says: damage?.says ?? finding.says };
  } finally {
    engine.close();
  }
}
