import type { ActionKind } from '../../model/command.ts';
import { streaming } from '../streaming/index.ts';
import type { Handler, Handlers } from './handler.ts';

/** The real handlers are fetched only for a document with a streaming cluster. */
function ifStreaming<K extends ActionKind>(real: () => Handler<K>): Handler<K> {
  return {
    whyNot: (action, at) =>
      at.doc.cluster.streaming === undefined ? ['no.streaming'] : real().whyNot(action, at),
    perform: (action, on) => real().perform(action, on),
  };
}

export const STREAM_HANDLERS = {
  sql: ifStreaming(() => streaming.HANDLERS.sql),
  slowView: ifStreaming(() => streaming.HANDLERS.slowView),
  failActor: ifStreaming(() => streaming.HANDLERS.failActor),
  failUpload: ifStreaming(() => streaming.HANDLERS.failUpload),
  failCommit: ifStreaming(() => streaming.HANDLERS.failCommit),
} satisfies Partial<Handlers>;
