import type { ReadEvent } from '../../events/reads.ts';
import { formatTs } from '../../ts.ts';
import { WAYS } from '../clients.ts';
import type { LinesFor } from './lines.ts';

export const readLines: LinesFor<ReadEvent['kind']> = {
  'read.served': ({ reader, store, key, way, readTs }) =>
    `${reader} gets ${key} as of ${formatTs(readTs)} from store ${store}, ${WAYS[way]}`,
};
