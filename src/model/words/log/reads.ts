import type { ReadEvent } from '../../events/reads.ts';
import { READ_METHOD_TEXT } from '../clients.ts';
import type { LogLinesFor } from './lines.ts';

export const readLogLines: LogLinesFor<ReadEvent['kind']> = {
  'read.served': ({ reader, store, key, way, readTs }, n) =>
    `${n.process(reader)} gets ${key} as of ${n.ts(readTs)} from store ${store}, ${READ_METHOD_TEXT[way]}`,
  'safe-ts.advanced': ({ region, store, ts, index }, n) =>
    `Region ${region}: the safe ts of store ${store} is ${n.ts(ts)}, as of entry ${index}`,
  'safe-ts.reset': ({ region, store, ts, after }, n) =>
    `Region ${region}: after the ${after} store ${store} has ${ts === 0 ? 'no safe ts' : `the safe ts ${n.ts(ts)}`}`,
};
