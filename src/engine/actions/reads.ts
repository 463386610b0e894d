import { readerProcess } from '../../model/reads.ts';
import { isRecordKey } from '../../model/record-key.ts';
import type { RefusalStatement } from '../../model/words/refusals.ts';
import { readersOf } from '../../scenario/workloads/traits.ts';
import { part } from '../parts/index.ts';
import type { Handlers, Situation } from './handler.ts';
import { whyDown } from './refusals.ts';

export const READ_HANDLERS = {
  setReads: {
    whyNot: ({ reader, replicaRead, stalenessUs, bounded }, at) =>
      whyNoReader(reader, at) ??
      ((replicaRead ?? stalenessUs ?? bounded) === undefined ? ['no.read-policy'] : null),
    perform: (action, on) => part('reads').setReads(action, on),
  },
  read: {
    whyNot: ({ reader, key }, at) =>
      whyNoReader(reader, at) ?? (isRecordKey(key) ? null : ['no.record-key', key]),
    perform: (action, on) => part('reads').readOnce(action, on),
  },
} satisfies Partial<Handlers>;

function whyNoReader(reader: string, { scenario, world }: Situation): RefusalStatement | null {
  const ids = readersOf(scenario).map(({ id }) => id);
  return ids.includes(reader) ? whyDown(readerProcess(reader), world) : ['no.reader', reader, ids.join(', ')];
}
