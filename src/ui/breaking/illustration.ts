import type { TimedViolation } from '../../model/fork.ts';
import type { SimTime } from '../../model/time.ts';
import { isProgressViolation } from '../causes/evidence-order.ts';
import type { EvidenceQuery } from '../causes/evidence-query.ts';
import { pictureHasTrait } from '../subjects/for-story.ts';
import type { StoryDiagramSubject } from '../subjects/subject.ts';

/**
 * What is drawn to illustrate a violation: a picture of `subject` up to the time `at` of that violation or of an earlier divergence of Raft
 * logs, or the chain of a changefeed's waits.
 */
export type ViolationIllustration =
  | { readonly is: 'picture'; readonly subject: StoryDiagramSubject; readonly at: SimTime }
  | { readonly is: 'line' };

/** Violations in which the wrong store leads. The explanation's diagram of the race shows these better than a picture of the cluster. */
const OF_LEADERS = ['lease-disjoint.', 'election-safety.', 'leader-calm.'];

/** Rules whose violations get no illustration, because no picture shows what they protect, such as a saved bound, a split or the redo log. */
const UNILLUSTRATED_RULES = [
  'R-TSO-SAVE-GUARDED',
  'R-TSO-POSTCHECK',
  'R-CLEAR-ON-FAILED-FLUSH',
  'R-RMT-APPENDED',
  'R-DDL-BY-TS',
  'R-REDO-DDL',
  'R-BDR-SOURCE',
  'R-OWNER-TXN-GUARD',
  'R-RELAY-TERM',
  'R-READ-EPOCH-RECHECK',
];

/** Chooses the illustration for the violation `damage`; null if no picture explains it. `before` has the violations up to that one. */
export function chooseIllustration(
  story: StoryDiagramSubject,
  violation: TimedViolation,
  question: EvidenceQuery,
  before: readonly TimedViolation[],
  rule = '',
): ViolationIllustration | null {
  if (UNILLUSTRATED_RULES.includes(rule)) return null;
  for (const { at, says } of before)
    if (says[0] === 'state-machine-safety.other-command')
      return { is: 'picture', subject: { is: 'log', region: says[1], line: says[3] }, at };
  const illustrationOf = (subject: StoryDiagramSubject): ViolationIllustration => ({
    is: 'picture',
    subject,
    at: violation.at,
  });
  // If a syncpoint is already wrong when it is written, the picture of commit histories shows that as rows that cross the syncpoint's line.
  if (story.is === 'histories' && rule === 'R-SYNCPOINT-KEEP') return illustrationOf(story);
  if (question.is === 'rows') return null;
  if (isProgressViolation(violation.says)) return { is: 'line' };
  if (question.is === 'sum') return illustrationOf({ is: 'accounts' });
  if (story.is === 'clocks' && question.is === 'read')
    return illustrationOf({ is: 'clocks', key: question.key });
  const isOfLeaders = before.some(({ says }) => OF_LEADERS.some((start) => says[0].startsWith(start)));
  return !isOfLeaders && pictureHasTrait(story, 'damage') ? illustrationOf(story) : null;
}
