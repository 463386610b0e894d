import { unreachable } from '../../../base/assert.ts';
import { canalWatermark } from '../../../formats/canal-json.ts';
import { encodeOpenWatermark } from '../../../formats/open-protocol.ts';
import { metadataPath, metadataText } from '../../../formats/storage-paths.ts';
import type { ChangefeedId } from '../../../model/ids.ts';
import { parseSinkUri } from '../../../model/sink-uri.ts';
import type { QueueTarget, StorageTarget } from '../../../model/sink-uri.ts';
import type { Ts } from '../../../model/ts.ts';
import { bytesOf } from '../../broker/msg.ts';
import type { Produce, QueueRecord } from '../../broker/msg.ts';
import type { PutObject } from '../../object-store/msg.ts';
import { requestNumber } from '../capture-context.ts';
import type { CaptureContext } from '../capture-context.ts';

const REQUEST_BYTES = 64;

/**
 * Sends a watermark to the target's readers: everything up to `checkpoint` has been written at least once (tiflow: cdc/owner/ddl_sink.go).
 * It goes to every partition of a topic, or into the file `metadata`. It is not retried, since the next one follows soon. Returns the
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
