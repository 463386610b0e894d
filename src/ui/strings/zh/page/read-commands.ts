import type { readCommands as english } from '../../en/read-commands.ts';
import type { Said } from '../../said.ts';

export const readCommands: Said<typeof english> = {
  readCommands: {
    whole: (reader, what, where) => `让读者 ${reader} ${where}读${/^[\d"]/.test(what) ? ' ' : ''}${what}`,
    present: '当前的数据',
    past: (time) => `${time} 之前的数据`,
    within: (time) => `至多 ${time} 之前的数据`,
    bounded: '陈旧度有界的数据',
    exact: '陈旧度固定的数据',
    store: (store) => `从 store ${store} `,
    replicas: {
      leader: '从 leader ',
      follower: '从 follower ',
      'leader-and-follower': '从任意副本',
      'prefer-leader': '优先从 leader ',
      'closest-replicas': '从最近的副本',
      learner: '从 learner ',
    },
  },
};
