/** Options for an action that a user performs on the page: what happens to the run's later commands, and whether the run is extended. */
export interface UserActionOptions {
  /** Which of the run's later commands survive when a user acts in the past: all, only the scenario's own (not `clicks`), or none. */
  readonly keeps: 'everything' | 'script' | 'nothing';
  /** The indexes of the commands that the user added to the run; by default none. */
  readonly clicks?: readonly number[];
  readonly continues: 'always' | 'if-ended' | 'never';
  /** True if a split, merge or leader transfer is followed by a `put` timed to run into it (`scenario/document/test-write.ts`). */
  readonly sendsTestWrite?: boolean;
}
