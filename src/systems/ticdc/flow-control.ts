import type { ChangefeedId, ProcessId } from '../../model/ids.ts';
import type { CdcWindowUpdate } from '../tikv/msg.ts';
import type { CaptureContext } from './capture-context.ts';

interface ConsumedBytes {
  readonly from: ProcessId;
  readonly bytes: number;
}

/**
 * Flow control for event streams. It counts the bytes consumed on each stream, and sends a window update once they reach half a window, as
 * HTTP/2 does. A stalled capture sends no updates, so the store stops sending.
 */
export class StreamFlowControl {
  private consumedByStream = new Map<string, ConsumedBytes>();

  /** Counts consumed bytes. `stream` is the changefeed if it has a dedicated stream, or undefined for the shared stream. */
  take(from: ProcessId, bytes: number, stream: ChangefeedId | undefined, context: CaptureContext): void {
    const name = stream === undefined ? from : `${from}/${stream}`;
    const consumedBytes = (this.consumedByStream.get(name)?.bytes ?? 0) + bytes;
    if (consumedBytes * 2 < context.env.config.cdc.streamWindowBytes) {
      this.consumedByStream.set(name, { from, bytes: consumedBytes });
      return;
    }
    this.consumedByStream.delete(name);
    const update: CdcWindowUpdate = {
      kind: 'cdc.window-update',
      bytes: 13,
      consumed: consumedBytes,
      ...(stream === undefined ? {} : { stream }),
    };
    context.ctx.send(from, update);
  }

  /** Clears the counts of a store whose streams broke. New streams start with a full window. */
  reset(from: ProcessId): void {
    for (const [name, consumed] of this.consumedByStream)
      if (consumed.from === from) this.consumedByStream.delete(name);
  }

  clone(): StreamFlowControl {
    const copy = new StreamFlowControl();
    copy.consumedByStream = new Map(this.consumedByStream);
    return copy;
  }
}
