import type { Sentence } from '../words/index.ts';

/** The most urgent first. `note` is neither good nor bad. */
export const STATES = ['broken', 'risk', 'note', 'fine', 'unknown'] as const;

/** What dies in a simulation. */
export interface Outage {
  readonly stores: readonly number[];
  /** Where they are a whole zone. */
  readonly zone?: string;
}

/** What operators see, and the stories of the library that look like it. */
export const SYMPTOMS = {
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

export type Symptom = keyof typeof SYMPTOMS;

export interface Fact {
  readonly state: (typeof STATES)[number];
  readonly says: Sentence;
  /** Why, and what to do. */
  readonly more: readonly Sentence[];
  readonly regions: readonly number[];
  readonly stores: readonly number[];
  readonly symptom?: Symptom;
  readonly outage?: Outage;
  /** The zone whose loss it is about, where there is nothing to simulate. */
  readonly zone?: string;
  /** Pairs of stores and how many Regions stop without them, the worst first. */
  readonly pairs?: readonly { readonly stores: readonly [number, number]; readonly stop: number }[];
}

/** `false` stands for what does not hold, so that lists can be written as `[condition && …]`. */
export type Maybe<T> = readonly (T | false)[];
export const holding = <T>(list: Maybe<T>): T[] => list.filter((each): each is T => each !== false);

export function fact(
  state: Fact['state'],
  says: Sentence,
  more: Maybe<Sentence> = [],
  about: Partial<Omit<Fact, 'state' | 'says' | 'more'>> = {},
): Fact {
  return { state, says, more: holding(more), regions: [], stores: [], ...about };
}
