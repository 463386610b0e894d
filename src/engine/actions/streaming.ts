import { part } from '../parts/index.ts';
import type { Parts } from '../parts/index.ts';
import type { Handler, Handlers } from './handler.ts';

type StreamKind = keyof Parts['streaming']['STREAM_HANDLERS'];

/** Asks the handler in `engine/streaming/`, which only a run with a streaming cluster has loaded. */
function forwarded<K extends StreamKind>(kind: K): Handler<K> {
  const handler = (): Handler<K> => {
    const handlers: Pick<Handlers, StreamKind> = part('streaming').STREAM_HANDLERS;
    return handlers[kind];
  };
  return {
    whyNot: (action, at) =>
      at.scenario.cluster.streaming === undefined ? ['no.streaming'] : handler().whyNot(action, at),
    perform: (action, on) => handler().perform(action, on),
  };
}

export const STREAM_HANDLERS: Pick<Handlers, StreamKind> = {
  sql: forwarded('sql'),
  slowView: forwarded('slowView'),
  failActor: forwarded('failActor'),
  failUpload: forwarded('failUpload'),
  failCommit: forwarded('failCommit'),
};
