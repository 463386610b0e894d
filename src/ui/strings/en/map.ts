import type { MessageFamily } from '../../../model/frame.ts';
import type { RegionId, StoreId } from '../../../model/ids.ts';

/** English strings for the cluster map, and the names of stores, Regions and other entities that the whole page uses. */

export const map = {
  families: 'Messages to show',
  family: (name: string, count: number) =>
    `${count} ${name} ${count === 1 ? 'message' : 'messages'} in flight; click to hide or show`,
  noMessages: 'No messages are in flight.',
  gone: 'This item no longer exists.',
  storeName: (id: number) => `store ${id}`,
  fsync: (words: string) => `fsync ${words}`,
  clock: (words: string) => `clock ${words}`,
  led: (leaders: number, peers: number) => `leaders: ${leaders} of ${peers}`,
  down: 'down',
  noTs: 'no timestamp yet',
  link: (a: string, b: string) => `${a} – ${b}`,
  linkBetween: (a: string, b: string) => `Link ${a} – ${b}`,
  linkCut: 'partitioned',
  linkSlow: (words: string) => `${words} slower`,
  linkLossy: (percent: number) => `${percent}% loss`,
  linkBill: (usd: string) => `$${usd}/month`,
  linkCarries: (perS: string, messages: string) => `${perS}, ${messages} messages/s in the last second`,
  acked: (acked: string, total: string) => `${acked} / ${total} acked`,
  ackedEndless: (acked: string) => `${acked} acked`,
  pending: (count: number) => `${count} pending`,
} as const;

export const tide = {
  keysLine: (keys: string, qps: string) => `${keys} keys · ${qps} writes/s in the last second`,
  region: (id: number) => `Region ${id}`,
} as const;

export const families = {
  raft: 'raft',
  client: 'client',
  pd: 'pd',
  cdc: 'cdc',
  sink: 'sink',
  etcd: 'etcd',
  capture: 'capture',
  'check-leader': 'check leader',
} satisfies Record<MessageFamily, string>;

export const aria = {
  peer: (region: RegionId, role: string, store: StoreId, extra: string) =>
    `Region ${region}, ${role} on store ${store}${extra}`,
  region: (region: RegionId, leader: StoreId, extra: string) =>
    `Region ${region}, ${leader === 0 ? 'no leader' : `leader on store ${leader}`}${extra}`,
  store: (id: number, health: string, leaders: number, peers: number) =>
    `store ${id}, ${health}, ${leaders} leaders of ${peers} peers`,
  process: (id: string, health: string) => `${id}, ${health}`,
  link: (a: string, b: string, words: string) => `link ${a} to ${b}, ${words}`,
  capture: (id: string, health: string, owner: boolean, spans: number) =>
    `${id}, ${health}${owner ? ', owner' : ''}, ${spans} ${spans === 1 ? 'span' : 'spans'}`,
  recovery: 'downstream cluster',
} as const;

export const roles = {
  leader: 'leader',
  follower: 'follower',
  learner: 'learner',
  incoming: 'incoming voter',
  demoting: 'voter being demoted',
  candidate: 'candidate',
  'pre-candidate': 'pre-candidate',
} as const;

export const cards = {
  log: (term: number, last: number, disk: number) => `term ${term} · log ${last} · disk ${disk}`,
  applied: (commit: number, applied: number) => `committed ${commit} · applied ${applied}`,
  votes: (granted: number, needed: number) => `votes ${granted} of ${needed}`,
  queues: (raftLog: number, apply: number, cdc: number) =>
    `raft log ${raftLog} · apply ${apply} · cdc ${cdc}`,
  batch: (count: number, size: string, lasts: string) =>
    `${count} ${count === 1 ? 'message' : 'messages'}, ${size} · ${lasts} in flight`,
  changefeed: (id: string) => `changefeed ${id}`,
} as const;

export const health = { up: 'up', down: 'down', paused: 'paused' } as const;

export const notes = {
  snapshot: 'snapshot',
  merging: 'merging',
  'syncing-ts': 'ts sync',
  hibernated: 'hibernated',
  transferring: 'transfer',
  relaying: 'agent',
} as const;
