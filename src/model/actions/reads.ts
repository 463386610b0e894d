import { REPLICA_READS } from '../reads.ts';
import { US_PER_S } from '../time.ts';
import { action, choiceParam, optional, param, rangeParam } from './declaration.ts';
import { asTyped } from './raw.ts';

/** What can be asked of a `reads` workload. */

const READER = param('name', 'the id of a reads workload');

export const READ_ACTIONS = {
  setReads: action({
    words: 'Change how a reader reads, from its next read on.',
    params: {
      reader: READER,
      replicaRead: optional(choiceParam(REPLICA_READS, 'which replicas it asks')),
      stalenessUs: optional(
        rangeParam('duration', 0, 3_600 * US_PER_S, 'read as of this long ago; 0: the present'),
      ),
      bounded: optional(choiceParam(['yes', 'no'], 'yes: as new as is known to be safe, within that time')),
    },
    says: asTyped,
    example: 'setReads reader=far replicaRead=follower',
    source: 'client-go: internal/locate/replica_selector.go',
  }),
  read: action({
    words: 'Read one record through a reader, in its way.',
    params: {
      reader: READER,
      key: param('key', 'a record such as t1_r3'),
      store: optional(param('store', 'ask this replica, and take its answer')),
    },
    says: asTyped,
    example: 'read reader=far key=t1_r3 store=3',
    source: 'client-go: txnkv/txnsnapshot/snapshot.go',
  }),
};
