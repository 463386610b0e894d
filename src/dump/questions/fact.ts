import type { Sentence } from '../words/index.ts';

/** The severities of a finding about an imported cluster, the most urgent first. `note` is neither good nor bad. */
export const FINDING_SEVERITIES = ['broken', 'risk', 'note', 'fine', 'unknown'] as const;

/** The stores that fail in a simulated outage. */
export interface Outage {
  readonly stores: readonly number[];
  /** The zone's name, if the failing stores are a whole zone. */
  readonly zone?: string;
}

/** Maps each symptom that operators see to the example scenarios that show it. */
export const STORIES_BY_SYMPTOM = {
  unresolved: ['stuck-lock', 'one-lock-holds-all', 'stuck-quorum'],
  ddl: ['ddl-job-lock', 'ddl-index-stops-checkpoint'],
  sink: ['slow-sink-backpressure', 'many-changefeeds'],
  scans: ['late-feed', 'scan-meets-split'],
  gc: ['collected-too-early'],
  down: ['store-lost', 'majority-lost'],
  offline: ['store-replaced'],
  slow: ['slow-disk-evicted'],
  leaders: ['balance'],
  hot: ['hot-region'],
  merges: ['merge-meets-transfer'],
  traffic: ['fr-three-az-learners'],
  barrier: ['ckpt-slow-view'],
} as const;

export type Symptom = keyof typeof STORIES_BY_SYMPTOM;

export interface ClusterFact {
  readonly state: (typeof FINDING_SEVERITIES)[number];
  readonly says: Sentence;
  /** Further sentences of a finding, such as its cause and what to do. */
  readonly more: readonly Sentence[];
  readonly regions: readonly number[];
  readonly stores: readonly number[];
  readonly symptom?: Symptom;
  readonly outage?: Outage;
  /** The zone whose loss the finding is about, if there is no `outage` to simulate. */
  readonly zone?: string;
  /** Pairs of stores and how many Regions stop without them, the worst first. */
  readonly pairs?: readonly { readonly stores: readonly [number, number]; readonly stop: number }[];
}

/** A list in which `false` marks an absent item, so that items can be written as `condition && …`. */
export type ConditionalList<T> = readonly (T | false)[];
export const withoutFalse = <T>(list: ConditionalList<T>): T[] =>
  list.filter((each): each is T => each !== false);

export function makeFact(
  state: ClusterFact['state'],
  says: Sentence,
  more: ConditionalList<Sentence> = [],
  about: Partial<Omit<ClusterFact, 'state' | 'says' | 'more'>> = {},
): ClusterFact {
  return { state, says, more: withoutFalse(more), regions: [], stores: [], ...about };
}
