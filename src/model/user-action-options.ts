/** Options for an action that a user performs on the page: what happens to the run's later commands, and whether the run is extended. */
export interface UserActionOptions {
  /** Which of the run's later commands are kept when a user acts: all, the scenario's `script` but not the user's `clicks`, or none. */
  readonly keeps: 'everything' | 'script' | 'nothing';
  /** The indexes of the run's commands that are the user's; by default none. */
  readonly clicks?: readonly number[];
  readonly continues: 'always' | 'if-ended' | 'never';
  /** True if a split, merge or leader transfer is followed by a `put` timed to run into it (`scenario/document/test-write.ts`). */
  readonly sendsTestWrite?: boolean;
}
