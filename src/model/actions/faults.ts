import type { FaultStatement } from '../words/faults.ts';
import type { TranslationsFor } from '../words/statement.ts';
import { declareAction, param, rangeParam } from './declaration.ts';

const REFERENCE_SOURCE = 'jepsen: jepsen/src/jepsen/nemesis.clj';
const SALT_MAX = 1_000_000;

/** Actions that begin or heal a fault of `src/faults/`, change the random draws, or demand that the cluster recovers. */
export const FAULT_ACTIONS = {
  fault: declareAction({
    words: 'Inject a fault. It stays active until it is healed.',
    params: {
      id: param('name', 'an ID, used to heal it later'),
      fault: param('fault', 'its kind, see the list of faults'),
      with: param('faultParams', "the fault's own parameters"),
    },
    says: ({ id, fault }) => ['do.begin-fault-of-kind', id, fault],
    example: 'fault id=f1 fault=partition-az az=az-2',
    source: REFERENCE_SOURCE,
  }),
  heal: declareAction({
    words: 'Heal a fault.',
    params: { id: param('name', 'the ID given when it was injected') },
    says: ({ id }) => ['do.heal-fault', id],
    example: 'heal id=f1',
    source: REFERENCE_SOURCE,
  }),
  reroll: declareAction({
    words: 'Reseed all later random choices, including latencies, timeouts and client operations.',
    params: { salt: rangeParam('number', 1, SALT_MAX, 'each number gives a different continuation') },
    says: ({ salt }) => ['do.reroll', salt],
    example: 'reroll salt=1',
    source: 'Antithesis documentation, “Causality analysis”',
  }),
  expectRecovery: declareAction({
    words:
      'Require every Region to be available and everything to catch up. A check fails if the run stalls. Any named transactions that are still open are rolled back.',
    params: {},
    says: () => ['do.expect-recovery'],
    example: 'expectRecovery',
    source: 'TigerBeetle, “Simulation Testing For Liveness”',
  }),
};

export type FaultActionSentences = {
  /** Describes a fault by its kind alone, for use before its target is known. */
  'do.begin-fault-of-kind': [id: string, kind: string];
  'do.heal-fault': [id: string];
  'do.reroll': [salt: number];
  'do.expect-recovery': [];
  'do.begin-fault': [id: string, fault: FaultStatement];
};

export const faultActionWords: TranslationsFor<FaultActionSentences> = {
  'do.begin-fault-of-kind': (id, kind) => `inject fault ${id}: ${kind}`,
  'do.reroll': (salt) => `reseed the rest of the run (continuation ${salt})`,
  'do.expect-recovery': 'require the cluster to recover',
  'do.heal-fault': (id) => `heal fault ${id}`,
  'do.begin-fault': (id, fault) => `inject fault ${id}: ${fault}`,
};
