import { action, optional, param } from './declaration.ts';
import { asTyped } from './raw.ts';

/** What can be asked of a `reads` workload. */

const READER = param('name', 'the id of a reads workload');

export const READ_ACTIONS = {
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
