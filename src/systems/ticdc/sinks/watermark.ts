import { unreachable } from '../../../base/assert.ts';
import { canalWatermark } from '../../../formats/canal-json.ts';
import { encodeOpenWatermark } from '../../../formats/open-protocol.ts';
import { metadataPath, metadataText } from '../../../formats/storage-paths.ts';
import type { ChangefeedId, ProcessId } from '../../../model/ids.ts';
import { parseSinkUri, sinkServerOf } from '../../../model/sink-uri.ts';
import type { QueueTarget, StorageTarget } from '../../../model/sink-uri.ts';
import type { Ts } from '../../../model/ts.ts';
import type { SinkError } from '../../../model/words/servers.ts';
import { bytesOf } from '../../broker/msg.ts';
import type { Produce, QueueRecord } from '../../broker/msg.ts';
import type { PutObject } from '../../object-store/msg.ts';
import { requestNumber } from '../capture-context.ts';
import type { CaptureContext } from '../capture-context.ts';
import { PRODUCER_RETRY_POLICY } from './request.ts';

const REQUEST_BYTES = 64;

/** The state of a changefeed's watermarks. Immutable. */
export interface Watermarks {
  /** The watermarks that may still be answered, oldest first, each with its request id and the time at which it was sent. */
  readonly unanswered: readonly { readonly id: number; readonly atUs: number }[];
  /** The error of the last watermark that was answered or timed out. */
  readonly error: SinkError | null;
}

export const NO_WATERMARKS: Watermarks = { unanswered: [], error: null };

/** Records a new watermark. Earlier ones that have been unanswered for the sink's timeout fail now. */
export function withWatermarkSent({ unanswered, error }: Watermarks, id: number, nowUs: number): Watermarks {
  const waiting = unanswered.filter(({ atUs }) => nowUs - atUs < PRODUCER_RETRY_POLICY.timeoutUs);
  return {
    unanswered: [...waiting, { id, atUs: nowUs }],
    error: waiting.length < unanswered.length ? ['sink.no-answer'] : error,
  };
}

/** Fails the unanswered watermarks if `peer`, whose connection broke, is the server of the sink `uri`. */
export function withConnectionLost(
  watermarks: Watermarks,
  uri: string | undefined,
  peer: ProcessId,
): Watermarks {
  if (uri === undefined || watermarks.unanswered.length === 0) return watermarks;
  const sink = parseSinkUri(uri);
  return sink.ok && sinkServerOf(sink.value)?.id === peer
    ? { unanswered: [], error: ['sink.no-answer'] }
    : watermarks;
}

/** Records a response, which supersedes all earlier watermarks. Returns null if `id` is not that of an unanswered watermark. */
export function withWatermarkAnswered(
  { unanswered }: Watermarks,
  id: number | undefined,
  error: string | null,
): Watermarks | null {
  const index = unanswered.findIndex((each) => each.id === id);
  if (index < 0) return null;
  return { unanswered: unanswered.slice(index + 1), error: error === null ? null : ['sink.error', error] };
}

/**
 * Sends a watermark to the target's readers: everything up to `checkpoint` has been written at least once (tiflow: cdc/owner/ddl_sink.go).
 * It goes to every partition of a topic, or into the file `metadata`. After a failure the owner sends the latest checkpoint instead. Returns the
 * request's id, or 0 if the target takes no watermarks.
 */
export function announce(
  uri: string,
  changefeed: ChangefeedId,
  checkpoint: Ts,
  context: CaptureContext,
): number {
  const spec = parseSinkUri(uri);
  if (!spec.ok) return 0;
  const sinkSpec = spec.value;
  switch (sinkSpec.kind) {
    case 's3':
      return putMetadata(sinkSpec, changefeed, checkpoint, context);
    case 'kafka':
      return produceWatermark(sinkSpec, changefeed, checkpoint, context);
    case 'tikv':
    case 'mysql':
    case 'blackhole':
      return 0;
    default:
      return unreachable(sinkSpec);
  }
}

function putMetadata(
  target: StorageTarget,
  changefeed: ChangefeedId,
  checkpoint: Ts,
  context: CaptureContext,
): number {
  const body = metadataText(checkpoint);
  const putRequest: PutObject = {
    kind: 's3.put',
    bytes: REQUEST_BYTES + body.length,
    id: requestNumber(context),
    changefeed,
    path: metadataPath(target.root),
    body,
    changes: [],
    upToTs: checkpoint,
  };
  context.ctx.send(target.server, putRequest);
  return putRequest.id;
}

function produceWatermark(
  target: QueueTarget,
  changefeed: ChangefeedId,
  checkpoint: Ts,
  context: CaptureContext,
): number {
  if (target.protocol === 'canal-json' && !target.extension) return 0;
  const { ctx } = context;
  const message =
    target.protocol === 'canal-json'
      ? { key: '', value: canalWatermark(checkpoint, ctx.wallMs()) }
      : encodeOpenWatermark(checkpoint);
  const record: QueueRecord = { ...message, changes: [], watermark: checkpoint };
  const { topic, partitions, partitionsGiven } = target;
  const batches = Array.from({ length: partitions }, (_, partition) => ({ partition, records: [record] }));
  const produce: Produce = {
    kind: 'mq.produce',
    bytes: REQUEST_BYTES + partitions * bytesOf(record),
    id: requestNumber(context),
    changefeed,
    topic,
    partitions,
    partitionsGiven,
    batches,
  };
  ctx.send(target.server, produce);
  return produce.id;
}
