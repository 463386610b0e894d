import { must } from '../../base/assert.ts';
import type { StreamingSpec } from '../../model/streaming/spec.ts';
import { US_PER_S } from '../../model/time.ts';
import { english } from '../../model/words/index.ts';
import { formatStatement, formatCauseChain } from '../../model/words/statement.ts';
import { parseAction } from '../../scenario/actions/parse-action.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { streamingStory } from '../../scenario/library/streaming-parts.ts';
import type { Engine } from '../api.ts';
import { engineOf, refusalText } from '../testing.ts';

/** A run with streaming clusters, driven as a user would drive it. A violation or a refusal throws. Tests only. */
export class StreamingTestRun {
  readonly engine: Engine;

  constructor(scenario: ScenarioDoc) {
    this.engine = engineOf(scenario, false);
  }

  static of(...streams: readonly StreamingSpec[]): StreamingTestRun {
    return new StreamingTestRun(streamingStory(streams, { id: 'test', title: '', shows: '' }));
  }

  to(seconds: number): this {
    this.engine.advance(seconds * US_PER_S);
    for (const { says } of this.engine.violations) throw new Error(formatStatement(says, english));
    return this;
  }

  wait(seconds: number): this {
    return this.to(this.engine.at / US_PER_S + seconds);
  }

  do(text: string): this {
    const action = parseAction(text);
    if (!action.ok) throw new Error(action.error);
    const actionResult = this.engine.act(action.value);
    if (!actionResult.ok) throw new Error(refusalText(actionResult.error));
    return this;
  }

  /** Runs a statement, and returns its answer a tenth of a second later. */
  sql(text: string): string {
    return this.do(`sql text="${text}"`).wait(0.1).answer;
  }

  get answer(): string {
    const { answer, running } = must(this.engine.frame().streams[0], 'cluster');
    return answer === null || running !== ''
      ? 'waits'
      : [formatStatement(answer.says, english), ...answer.rows].join(' | ');
  }

  get reports() {
    return must(this.engine.report().streaming, 'streaming');
  }

  view(name: string, cluster = 0) {
    const row = must(
      this.engine.frame().streams[cluster]?.views.find((view) => view.name === name),
      name,
    );
    return { ...row, ageS: (row.ageUs ?? Infinity) / US_PER_S, why: formatCauseChain(row.heldBy, english) };
  }

  /** The views of any cluster that are not running, or are older than a healthy view can be. */
  get late(): string[] {
    return this.engine
      .frame()
      .streams.flatMap(({ id, views }) =>
        views
          .filter(({ state, ageUs }) => state !== 'running' || (ageUs ?? Infinity) > 3.5 * US_PER_S)
          .map(({ name }) => `${id}/${name}`),
      );
  }
}
