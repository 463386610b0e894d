/** How a visitor's click changes a run, besides by its action. */
export interface ClickMode {
  /** Of the commands ahead: all, or only the repairs of faults that have begun. */
  readonly keeps: 'script' | 'repairs';
  readonly continues: 'always' | 'if-ended';
}
