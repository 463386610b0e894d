import type { ReadEvent } from '../../events/reads.ts';
import { formatTs } from '../../ts.ts';
import { READ_METHOD_TEXT } from '../clients.ts';
import type { LogLinesFor } from './lines.ts';

export const readLogLines: LogLinesFor<ReadEvent['kind']> = {
  'read.served': ({ reader, store, key, way, readTs }) =>
    `${reader} gets ${key} as of ${formatTs(readTs)} from store ${store}, ${READ_METHOD_TEXT[way]}`,
  'safe-ts.advanced': ({ region, store, ts, index }) =>
    `Region ${region}: the safe ts of store ${store} is ${formatTs(ts)}, as of entry ${index}`,
  'safe-ts.reset': ({ region, store, ts, after }) =>
    `Region ${region}: after the ${after} store ${store} has ${ts === 0 ? 'no safe ts' : `the safe ts ${formatTs(ts)}`}`,
};
