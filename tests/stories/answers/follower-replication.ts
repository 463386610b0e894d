import type { Oracle } from './oracle.ts';

const ZONES = [[1, 2], [3, 4], [5]];

export const followerReplication: Oracle = {
  plays: [
    'Kill store 1 3, Restart store 1 2, Kill store 3 2, Kill store 2 2, Kill store 4 2, Restart store 4 3',
  ],
  claims(trace, { down, leader, first, second }) {
    const isUp = (store: number) => trace.isUp(`store-${store}`);
    const running = ZONES.flat().filter(isUp).length;
    const elected = trace.leaderOf(1);
    const pairs = ZONES.filter((zone) => !zone.includes(elected ?? 0) && zone.filter(isUp).length === 2);
    const agentOf = (store: number) =>
      trace.all('raft.agent-changed').findLast((each) => each.store === elected && each.to === store)?.agent;
    const relays = (agent: unknown) =>
      pairs.flat().some((store) => store !== agent && agentOf(store) === agent);
    return {
      'no-majority': [running < 3, down === 5 - running],
      electing: [running >= 3, elected === undefined],
      direct: [leader === elected, pairs.length === 0],
      agent: [leader === elected, pairs.length === 1, relays(first)],
      agents: [leader === elected, first !== second, relays(first), relays(second)],
    };
  },
};
