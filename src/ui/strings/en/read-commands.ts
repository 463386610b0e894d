import type { ReadPolicy } from '../../../model/reads.ts';

/** `setReads` and `read` in plain words. A part that the command does not give is ''. */
export const readCommands = {
  readCommands: {
    whole: (reader: string, what: string, where: string) =>
      ['let reader', reader, 'read', what, where].filter((part) => part !== '').join(' '),
    present: 'the present',
    past: (time: string) => `as of ${time} ago`,
    within: (time: string) => `as of at most ${time} ago`,
    bounded: 'with bounded staleness',
    exact: 'with exact staleness',
    store: (store: string) => `from store ${store}`,
    replicas: {
      leader: 'from the leader',
      follower: 'from a follower',
      'leader-and-follower': 'from any replica',
      'prefer-leader': 'from the leader if it answers',
      'closest-replicas': 'from the nearest replica',
      learner: 'from a learner',
    } satisfies Record<ReadPolicy['replicaRead'], string>,
  },
} as const;
