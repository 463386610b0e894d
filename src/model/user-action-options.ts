/** Options for an action that a user performs on the page: what happens to the run's later commands, and whether the run is extended. */
export interface UserActionOptions {
  /**
   * Which of the run's future commands are kept when a user acts: all, the scenario's `script`, or none. An action in the past discards the
   * script too.
   */
  readonly keeps: 'everything' | 'script' | 'nothing';
  readonly continues: 'always' | 'if-ended';
  /** True if a split, merge or leader transfer is followed by a `put` timed to run into it (`scenario/document/test-write.ts`). */
  readonly sendsTestWrite?: boolean;
}
