import { typedActionText } from '../../model/actions/raw.ts';
import type { ActionOf } from '../../model/command.ts';
import { readClientProcess } from '../../model/reads.ts';
import { isRecordKey } from '../../model/record-key.ts';
import type { RefusalStatement } from '../../model/words/refusals.ts';
import { readWorkloadsOf } from '../../scenario/workloads/traits.ts';
import type { ReadOnce, SetReads } from '../../systems/client/msg.ts';
import type { ActionHandlers, ActionPreconditionState, ActionContext } from '../actions/handler.ts';
import { ADMIN_MESSAGE_BYTES } from '../actions/orders.ts';
import { whyProcessIsNotUp } from '../actions/refusals.ts';

export const READ_HANDLERS = {
  setReads: {
    whyNot: ({ reader, replicaRead, stalenessUs, bounded }, state) =>
      whyNoReader(reader, state) ??
      ((replicaRead ?? stalenessUs ?? bounded) === undefined ? ['no.read-policy'] : null),
    perform: setReads,
  },
  read: {
    whyNot: ({ reader, key }, state) =>
      whyNoReader(reader, state) ?? (isRecordKey(key) ? null : ['no.record-key', key]),
    perform: readOnce,
  },
} satisfies Partial<ActionHandlers>;

function whyNoReader(reader: string, { scenario, world }: ActionPreconditionState): RefusalStatement | null {
  const ids = readWorkloadsOf(scenario).map(({ id }) => id);
  return ids.includes(reader)
    ? whyProcessIsNotUp(readClientProcess(reader), world)
    : ['no.reader', reader, ids.join(', ')];
}

function setReads(
  { reader, replicaRead, stalenessUs, bounded }: ActionOf['setReads'],
  { world }: ActionContext,
): void {
  const change = {
    ...(replicaRead && { replicaRead }),
    ...(stalenessUs !== undefined && { stalenessUs }),
    ...(bounded && { bounded: bounded === 'yes' }),
  };
  const order: SetReads = { kind: 'client.set-reads', bytes: ADMIN_MESSAGE_BYTES, change };
  world.inject(readClientProcess(reader), order);
}

function readOnce(action: ActionOf['read'], { world, give }: ActionContext): void {
  const { reader, key, store = 0 } = action;
  const process = readClientProcess(reader);
  const order: ReadOnce = {
    kind: 'client.read',
    bytes: ADMIN_MESSAGE_BYTES,
    key,
    store,
    typed: typedActionText(action),
  };
  give(['typed', order, world.process(process).incarnation, process]);
}
