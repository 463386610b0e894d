import type { ScenarioDoc } from '../scenario/document/document.ts';

/** Keeps one piece of work between calls, for as long as the same question is asked of the same document. */
export class Latest<T> {
  private kept: {
    readonly scenario: ScenarioDoc | null;
    readonly question: string;
    readonly work: T;
  } | null = null;

  get(scenario: ScenarioDoc | null, asked: object, begin: () => T): T {
    const question = JSON.stringify(asked);
    if (this.kept?.scenario !== scenario || this.kept.question !== question)
      this.kept = { scenario, question, work: begin() };
    return this.kept.work;
  }
}
