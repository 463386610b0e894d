import type { StoryId } from '../../../scenario/library/catalogue.ts';

const noRule = {
  'stuck-quorum':
    'the report is still open, so there is no fix to switch off, and the story itself shows the bug.',
  'target-says-no': 'its fix, retrying a failed schema change, is built in and has no rule to switch off.',
  'slow-disk-evicted': 'its fix is a scheduler of PD, not a rule that can be switched off.',
  'majority-lost': 'its remedy is an operator’s command, not a rule that can be switched off.',
} satisfies Partial<Record<StoryId, string>>;

/** English strings for the stories that are based on a public bug report. */
export const bugsEn = {
  basedOn: 'based on',
  next: 'Next bug',
  playFixed: 'Play with the fix',
  /** The label of the button that plays a bug's story with the fix, if that fix is a rule that the real systems do not have. */
  playOwnFix: 'Play with Raftide’s own fix',
  noBrokenRun: (why: string) => `This bug has no broken run here: ${why}`,
  noRule,
};

export type BugStrings = typeof bugsEn;
