import type { ReadEvent } from '../../../../model/events/reads.ts';
import { formatTs } from '../../../../model/ts.ts';
import type { LinesFor } from '../../../../model/words/log/lines.ts';
import { WAYS } from '../words/clients.ts';

export const readLines: LinesFor<ReadEvent['kind']> = {
  'read.served': ({ reader, store, key, way, readTs }) =>
    `${reader} 从 store ${store} 读到 ${key} 在 ${formatTs(readTs)} 的值（${WAYS[way]}）`,
};
