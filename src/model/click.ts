/** How a user's click changes a run, apart from adding its action. */
export interface ClickMode {
  /** Which of the future commands are kept. An action in the past also discards the `script`. */
  readonly keeps: 'everything' | 'script' | 'nothing';
  readonly continues: 'always' | 'if-ended';
  /** True if a split, a merge or a leader transfer is followed by a test write (`scenario/document/test-write.ts`). */
  readonly sendsTestWrite?: boolean;
}
