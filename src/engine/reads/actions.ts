import { typedText } from '../../model/actions/raw.ts';
import type { ActionOf } from '../../model/command.ts';
import { readerProcess } from '../../model/reads.ts';
import type { ReadOnce, SetReads } from '../../systems/client/msg.ts';
import type { Stage } from '../actions/handler.ts';
import { ORDER_BYTES } from '../actions/orders.ts';

export function setReads(
  { reader, replicaRead, stalenessUs, bounded }: ActionOf['setReads'],
  { world }: Stage,
): void {
  const change = {
    ...(replicaRead && { replicaRead }),
    ...(stalenessUs !== undefined && { stalenessUs }),
    ...(bounded && { bounded: bounded === 'yes' }),
  };
  const order: SetReads = { kind: 'client.set-reads', bytes: ORDER_BYTES, change };
  world.inject(readerProcess(reader), order);
}

export function readOnce(action: ActionOf['read'], { world, give }: Stage): void {
  const { reader, key, store = 0 } = action;
  const process = readerProcess(reader);
  const order: ReadOnce = { kind: 'client.read', bytes: ORDER_BYTES, key, store, typed: typedText(action) };
  give(['typed', order, world.process(process).incarnation, process]);
}
