/** Keeps one piece of work between calls, for as long as the same question is asked of the same subject: a document, or its commands. */
export class Latest<T> {
  private kept: {
    readonly subject: object | null;
    readonly question: string;
    readonly work: T;
  } | null = null;

  get(subject: object | null, asked: object, begin: () => T): T {
    const question = JSON.stringify(asked);
    if (this.kept?.subject !== subject || this.kept.question !== question)
      this.kept = { subject, question, work: begin() };
    return this.kept.work;
  }
}
