/**
 * Caches the last computation between calls, for as long as its arguments are equal and its subject (a scenario, or its commands) is the
 * same object.
 */
export class LastComputationCache<T> {
  private subject: object | null = null;
  /** The computations by their arguments, the most recently used first. */
  private kept: readonly { readonly question: string; readonly work: T }[] = [];

  /**
   * `callers` is how many parts of the page can have a computation under way at once, and the cache keeps one for each. Otherwise every
   * time slice of one would discard the work of the other, and neither would finish.
   */
  constructor(private readonly callers = 1) {}

  get(subject: object | null, asked: object, begin: () => T): T {
    const question = JSON.stringify(asked);
    const kept = this.subject === subject ? this.kept : [];
    const used = kept.find((each) => each.question === question) ?? { question, work: begin() };
    this.subject = subject;
    this.kept = [used, ...kept.filter((each) => each !== used)].slice(0, this.callers);
    return used.work;
  }
}
