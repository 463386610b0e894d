/** How a visitor's click changes a run, besides by its action. */
export interface ClickMode {
  /** Of the commands ahead. An action in the past also discards the `script`. */
  readonly keeps: 'everything' | 'script' | 'nothing';
  readonly continues: 'always' | 'if-ended';
  /** A split, a merge or a leader transfer is followed by a test write (`scenario/document/test-write.ts`). */
  readonly sendsTestWrite?: boolean;
}
