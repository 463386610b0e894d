import type { StoreId } from '../ids.ts';
import { REPLICA_READS } from '../reads.ts';
import type { ReadPolicy } from '../reads.ts';
import { US_PER_S } from '../time.ts';
import { formatStaleness } from '../words/amounts.ts';
import type { StatementOf, TranslationsFor } from '../words/statement.ts';
import { declareAction, choiceParam, optional, param, rangeParam } from './declaration.ts';

/** Actions on a `reads` workload: changing its read policy, and reading one record. */

const READER_PARAM = param('name', 'the ID of a reads workload');

export const READ_ACTIONS = {
  setReads: declareAction({
    words: 'Change how a reader reads, starting with its next read.',
    params: {
      reader: READER_PARAM,
      replicaRead: optional(choiceParam(REPLICA_READS, 'which replicas it reads from')),
      stalenessUs: optional(
        rangeParam('duration', 0, 3_600 * US_PER_S, 'read as of this long ago; 0: the latest data'),
      ),
      bounded: optional(
        choiceParam(['yes', 'no'], 'yes: read the latest data known to be safe, within that bound'),
      ),
    },
    says: ({ reader, replicaRead = null, stalenessUs, bounded }) => [
      'do.set-reads',
      reader,
      asOf(stalenessUs, bounded),
      replicaRead,
    ],
    example: 'setReads reader=far replicaRead=follower',
    source: 'client-go: internal/locate/replica_selector.go',
  }),
  read: declareAction({
    words: 'Read one record with a reader’s current read policy.',
    params: {
      reader: READER_PARAM,
      key: param('key', 'a record such as t1_r3'),
      store: optional(param('store', 'send to this replica, and return its response')),
    },
    says: ({ reader, key, store = null }) => ['do.read', reader, key, store],
    example: 'read reader=far key=t1_r3 store=3',
    source: 'client-go: txnkv/txnsnapshot/snapshot.go',
  }),
};

type AsOfSentences = {
  'as-of.present': [];
  'as-of.past': [us: number];
  'as-of.within': [us: number];
  'as-of.bounded': [];
  'as-of.exact': [];
};

type AsOf = StatementOf<AsOfSentences>;

/** The messages that describe read actions. A parameter that the command omits is null. */
export type ReadActionSentences = AsOfSentences & {
  'do.set-reads': [reader: string, asOf: AsOf | null, replicas: ReadPolicy['replicaRead'] | null];
  'do.read': [reader: string, key: string, store: StoreId | null];
};

function asOf(us: number | undefined, bounded: 'yes' | 'no' | undefined): AsOf | null {
  if (us === 0) return ['as-of.present'];
  if (us !== undefined) return [bounded === 'yes' ? 'as-of.within' : 'as-of.past', us];
  if (bounded === undefined) return null;
  return [bounded === 'yes' ? 'as-of.bounded' : 'as-of.exact'];
}

const REPLICAS: Readonly<Record<ReadPolicy['replicaRead'], string>> = {
  leader: 'the leader',
  follower: 'a follower',
  'leader-and-follower': 'any replica',
  'prefer-leader': 'the leader if it responds',
  'closest-replicas': 'the nearest replica',
  learner: 'a learner',
};

export const readActionWords: TranslationsFor<ReadActionSentences> = {
  'do.set-reads': (reader, when, replicas) =>
    `let reader ${reader} read${when === null ? '' : ` ${when}`}${replicas === null ? '' : ` from ${REPLICAS[replicas]}`}`,
  'do.read': (reader, key, store) => (n) =>
    `let reader ${reader} read ${JSON.stringify(key)}${store === null ? '' : ` from ${n.store(store)}`}`,
  'as-of.present': 'the latest data',
  'as-of.past': (us) => `as of ${formatStaleness(us)} ago`,
  'as-of.within': (us) => `as of at most ${formatStaleness(us)} ago`,
  'as-of.bounded': 'with bounded staleness',
  'as-of.exact': 'with exact staleness',
};
