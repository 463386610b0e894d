import { isHang } from '../../hunt/index.ts';
import type { FailingRun, RunFailure } from '../../hunt/index.ts';
import type { RunCondition } from '../../model/condition.ts';
import type { ViolationStatement } from '../../model/words/violations/index.ts';
import { chooseIllustration } from '../breaking/illustration.ts';
import { findViolation, traceKindsToShowViolation, fetchViolationEvidence } from '../breaking/run-both.ts';
import type { ExpectedVersusFound } from '../causes/evidence-data.ts';
import type { SpareEngine } from '../../worker/protocol.ts';
import { advanceTo, seekTo } from '../state/spare-runs.ts';
import { diagramSubjectFor } from '../subjects/for-story.ts';
import { pictureDataAt } from '../subjects/picture.ts';
import type { PictureData } from '../subjects/picture.ts';
import { fetchRecordsForDiagram } from '../subjects/subject.ts';
import type { StoryDiagramSubject } from '../subjects/subject.ts';

/** The illustration of what goes wrong in the failing run that a search has found. */
export interface FailurePicture {
  /** A picture of the failure or, for a wrong value that has no picture, the expected value beside the one found (a receipt). */
  readonly shown: { readonly receipt: ExpectedVersusFound } | { readonly picture: PictureData };
  /** The violation that is shown, which may come after the one that ended the trial. Null if no check reported a violation. */
  readonly says: ViolationStatement | null;
}

/** Replays a failing run in a spare engine with its trace kept, and returns a picture or the evidence (receipt) of its failure. */
export async function replayForFailurePicture(
  startEngine: () => SpareEngine,
  { scenario: given, finding }: FailingRun,
  goal: RunCondition,
): Promise<FailurePicture> {
  const scenario = { ...given, stopOnViolation: false };
  const engine = startEngine();
  try {
    const loadResult = await engine.load(scenario, null, traceKindsToShowViolation(scenario));
    if (!loadResult.ok) throw new Error(loadResult.error);
    const violation = finding.says === null ? null : await findViolation(engine, scenario, [finding.check]);
    const at = violation?.at ?? finding.at;
    await advanceTo(engine, at);
    const stalledSubject = whatStalls(finding, goal);
    let subject = stalledSubject ?? diagramSubjectFor(scenario);
    if (violation !== null && stalledSubject === null) {
      const { question, receipt } = await fetchViolationEvidence(engine, scenario, violation);
      const cause = chooseIllustration(subject, violation, question, [violation]);
      if (cause?.is === 'picture') subject = cause.subject;
      else if (question.is !== 'promise' && receipt !== null)
        return { shown: { receipt }, says: violation.says };
    }
    const records = await fetchRecordsForDiagram(subject, at, (filter) => engine.trace(filter));
    const { frame } = await seekTo(engine, at);
    return {
      shown: { picture: pictureDataAt(subject, frame, records) },
      says: violation?.says ?? finding.says,
    };
  } finally {
    engine.close();
  }
}

/**
 * Returns the picture that shows what is stalled if the search found a hang or a lag other than write latency, whatever the scenario is
 * about. Otherwise null.
 */
function whatStalls(finding: RunFailure, goal: RunCondition): StoryDiagramSubject | null {
  if (goal.on === 'lag') return goal.of === 'write' ? null : { is: 'tide' };
  if (!isHang(finding)) return null;
  return { is: finding.says?.[0] === 'not-drained.delivery' ? 'tide' : 'cluster' };
}
