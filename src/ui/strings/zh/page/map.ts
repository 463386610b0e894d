import type { Strings } from '../../index.ts';

export const map: Strings['map'] = {
  families: '显示哪些消息',
  family: (name, count) => `${count} 条 ${name} 消息在途中；点击隐藏或显示`,
  noMessages: '此刻没有消息在途中。',
  gone: '该对象已不存在。',
  storeName: (id) => `store ${id}`,
  fsync: (words) => `fsync ${words}`,
  clock: (words) => `时钟 ${words}`,
  led: (leaders, peers) => `leader ${leaders}/${peers}`,
  down: '宕机',
  noTs: '尚无时间戳',
  link: (a, b) => `${a} – ${b}`,
  linkBetween: (a, b) => `链路 ${a} – ${b}`,
  linkCut: '已断开',
  linkSlow: (words) => `慢 ${words}`,
  linkLossy: (percent) => `丢失 ${percent}%`,
  linkBill: (usd) => `$${usd}/月`,
  linkCarries: (perS, messages) => `最近一秒：${perS}，${messages} 条消息`,
  acked: (acked, total) => `${acked} / ${total} 已确认`,
  ackedEndless: (acked) => `${acked} 已确认`,
  pending: (count) => `${count} 待回`,
};

export const tide: Strings['tide'] = {
  keysLine: (keys, qps) => `${keys} 个键 · 最近一秒 ${qps} 写/秒`,
  region: (id) => `Region ${id}`,
};

export const families: Strings['families'] = {
  raft: 'raft',
  client: '客户端',
  pd: 'pd',
  cdc: 'cdc',
  sink: 'sink',
  etcd: 'etcd',
  capture: 'capture',
  'check-leader': 'check leader',
};

export const aria: Strings['aria'] = {
  peer: (region, role, store, extra) => `Region ${region}，store ${store} 上的 ${role}${extra}`,
  region: (region, leader, extra) =>
    `Region ${region}，${leader === 0 ? '没有 leader' : `leader 在 store ${leader}`}${extra}`,
  store: (id, health, leaders, peers) => `store ${id}，${health}，${peers} 个 peer 中 ${leaders} 个 leader`,
  process: (id, health) => `${id}，${health}`,
  link: (a, b, words) => `链路 ${a} 到 ${b}，${words}`,
  capture: (id, health, owner, spans) => `${id}，${health}${owner ? '，owner' : ''}，${spans} 个 span`,
  recovery: '下游集群',
};

export const roles: Strings['roles'] = {
  leader: 'leader',
  follower: 'follower',
  learner: 'learner',
  incoming: '加入中的 voter',
  demoting: '降级中的 voter',
  candidate: 'candidate',
  'pre-candidate': 'pre-candidate',
};

export const cards: Strings['cards'] = {
  log: (term, last, disk) => `term ${term} · 日志 ${last} · 落盘 ${disk}`,
  applied: (commit, applied) => `已提交 ${commit} · 已应用 ${applied}`,
  votes: (granted, needed) => `得票 ${granted} / ${needed}`,
  queues: (raftLog, apply, cdc) => `raft log ${raftLog} · apply ${apply} · cdc ${cdc}`,
  batch: (count, size, lasts) => `${count} 条消息，${size} · 途中 ${lasts}`,
  changefeed: (id) => `changefeed ${id}`,
};

export const health: Strings['health'] = { up: '运行', down: '宕机', paused: '暂停' };

export const notes: Strings['notes'] = {
  snapshot: '快照',
  merging: '合并中',
  'syncing-ts': '同步 ts',
  hibernated: '静默',
  transferring: '迁移',
  relaying: 'agent',
};
