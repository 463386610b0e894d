import { parseSinkUri } from '../../../model/sink-uri.ts';
import type { SinkSpec } from '../../../model/sink-uri.ts';
import { assert, unreachable } from '../../../base/assert.ts';
import type { Ts } from '../../../model/ts.ts';
import type { CaptureContext } from '../capture-context.ts';
import { BlackholeSink } from './blackhole/index.ts';
import { QueueSink } from './queue/index.ts';
import type { SpanScope, SpanSink } from './span-sink.ts';
import { SqlSink } from './sql/index.ts';
import { StorageSink } from './storage/index.ts';
import { TikvSink } from './tikv/index.ts';

export type { SpanSink } from './span-sink.ts';

/** Creates the sink of one span from its changefeed's URI. Rows at or below `startTs` are already at the target. */
export function makeSink(uri: string, scope: SpanScope, startTs: Ts, context: CaptureContext): SpanSink {
  const spec = parseSinkUri(uri);
  assert(spec.ok, `sink for ${uri}`);
  return sinkFor(spec.value, scope, startTs, context);
}

/** Creates the sink for a parsed URI. Each kind of target has its own folder and one case here. */
function sinkFor(target: SinkSpec, scope: SpanScope, startTs: Ts, context: CaptureContext): SpanSink {
  switch (target.kind) {
    case 'tikv':
      return TikvSink.begin(scope, startTs, context);
    case 'kafka':
      return new QueueSink(scope, startTs, target);
    case 's3':
      return new StorageSink(scope, startTs, target);
    case 'mysql':
      return new SqlSink(scope, startTs, target);
    case 'blackhole':
      return new BlackholeSink(scope, startTs);
    default:
      return unreachable(target);
  }
}
