import { expect, test } from 'vitest';
import { makeMessage } from '../../raft/index.ts';
import type { Message, MisdirectedMessage } from '../../sim/actor.ts';
import { MiniCluster } from '../testing/mini-cluster.ts';
import type { RaftBatch } from './msg.ts';

const HEARTBEAT: RaftBatch = {
  kind: 'raft.batch',
  bytes: 64,
  items: [
    {
      region: 1,
      fromPeer: 1,
      fromStore: 1,
      toPeer: 9,
      epoch: { confVer: 3, version: 1 },
      startKey: '',
      endKey: '',
      message: makeMessage('MsgHeartbeat', 1, 9, { term: 6 }),
    },
  ],
};

/** Returns whether each peer of store 2 is initialized after the store has received `message`. */
function peersAfter(message: Message): boolean[] {
  const c = new MiniCluster();
  c.run(1);
  c.world.external(() => c.world.inject('store-2', message, 'store-1'));
  return [...c.store(2).replicas()].map(({ initialized }) => initialized);
}

test('a raft message for the store that had this address replaces no peer here', () => {
  const misdirected: MisdirectedMessage = {
    kind: 'net.misdirected',
    bytes: 64,
    meantFor: 'store-7',
    message: HEARTBEAT,
  };
  expect(peersAfter(misdirected)).toEqual([true]);
  expect(peersAfter(HEARTBEAT)).toEqual([false]);
});
