import type { StoryId } from '../../../scenario/library/catalogue.ts';

const noRule = {
  'stuck-quorum':
    'the issue is still open, so there is no fix to disable. The scenario itself shows the bug.',
  'target-says-no': 'its fix, retrying a failed schema change, is built in and cannot be disabled.',
  'slow-disk-evicted': 'its fix is a PD scheduler, not a safety rule that you can disable.',
  'majority-lost': 'it is mitigated with a manual command, not a safety rule that you can disable.',
} satisfies Partial<Record<StoryId, string>>;

/** English strings for the stories that are based on a public bug report. */
export const bugsEn = {
  basedOn: 'based on',
  next: 'Next bug',
  playFixed: 'Play with the fix',
  /** The label of the button that plays a bug's story with the fix, if that fix is a rule that the real systems do not have. */
  playOwnFix: 'Play with Raftide’s own fix',
  noBrokenRun: (why: string) => `There is no failing run for this bug: ${why}`,
  noRule,
};

export type BugStrings = typeof bugsEn;
