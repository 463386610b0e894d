/**
 * Caches one computation between calls, for as long as its arguments are equal and its subject (a scenario, or its commands) is the same
 * object.
 */
export class LastComputationCache<T> {
  private kept: {
    readonly subject: object | null;
    readonly question: string;
    readonly work: T;
  } | null = null;

  get(subject: object | null, asked: object, begin: () => T): T {
    const cacheKey = JSON.stringify(asked);
    if (this.kept?.subject !== subject || this.kept.question !== cacheKey)
      this.kept = { subject, question: cacheKey, work: begin() };
    return this.kept.work;
  }
}
