import { fail, ok } from '../../base/result.ts';
import type { Result } from '../../base/result.ts';
import type { ProcessId } from '../../model/ids.ts';
import { DEFAULT_SINK, parseSinkUri } from '../../model/sink-uri.ts';
import type { QueueTarget } from '../../model/sink-uri.ts';
import { defineView } from '../../model/streaming/plan.ts';
import type { ViewDefinition } from '../../model/streaming/plan.ts';
import type { StreamingSpec } from '../../model/streaming/spec.ts';
import { formatStatement } from '../../model/words/statement.ts';
import { streamWords } from '../../model/words/streaming.ts';
import type { ChangefeedSpec, ScenarioDoc } from './document.ts';
import { expectedError, pathText } from './path-text.ts';

interface ResolvedStream {
  readonly spec: StreamingSpec;
  readonly broker: ProcessId;
  readonly topic: string;
  readonly definitions: readonly ViewDefinition[];
}

/** The streaming clusters of a document with their topics and plans, or the first problem as one line. */
export function resolveStreams({ cluster }: ScenarioDoc): Result<readonly ResolvedStream[]> {
  const resolvedStreams: ResolvedStream[] = [];
  for (const [i, spec] of (cluster.streaming ?? []).entries()) {
    const path = ['cluster', 'streaming', i];
    if (resolvedStreams.some((other) => other.spec.id === spec.id))
      return fail(expectedError([...path, 'id'], 'a unique ID', spec.id));
    const wrongChangefeed = (what: string) =>
      fail(expectedError([...path, 'changefeed'], what, spec.changefeed));
    const changefeed = cluster.changefeeds.find(({ id }) => id === spec.changefeed);
    if (changefeed === undefined) return wrongChangefeed('the ID of an entry in cluster.changefeeds');
    const queue = queueOf(changefeed);
    if (queue?.protocol !== 'canal-json' || !queue.extension)
      return wrongChangefeed(
        'a changefeed into kafka:// with protocol=canal-json and enable-tidb-extension=true',
      );
    if (changefeed.startKey !== '' || changefeed.endKey !== '' || changefeed.targetTs !== undefined)
      return wrongChangefeed('a changefeed without startKey, endKey and targetTs');
    if (changefeed.filter !== undefined) return wrongChangefeed('a changefeed without a filter');
    const { server, topic } = queue;
    if (
      cluster.changefeeds.map(queueOf).filter((other) => other?.server === server && other.topic === topic)
        .length > 1
    )
      return wrongChangefeed('a changefeed that does not share its topic');
    const definitions: ViewDefinition[] = [];
    for (const [k, view] of spec.views.entries()) {
      const viewDefinition = defineView(view, definitions, spec.computeNodes);
      if (!viewDefinition.ok)
        return fail(
          `${pathText([...path, 'views', k])}: ${formatStatement(viewDefinition.error, streamWords)}`,
        );
      definitions.push(viewDefinition.value);
    }
    resolvedStreams.push({ spec, broker: server, topic, definitions });
  }
  return ok(resolvedStreams);
}

function queueOf({ sink = DEFAULT_SINK }: ChangefeedSpec): QueueTarget | null {
  const target = parseSinkUri(sink);
  return target.ok && target.value.kind === 'kafka' ? target.value : null;
}
