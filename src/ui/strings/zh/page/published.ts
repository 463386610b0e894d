import type { Strings } from '../../index.ts';
import type { PublishedId } from '../../../../scenario/published/rows.ts';
import type { PublishedRowText } from '../../en/published.ts';

const ROWS: Readonly<Record<PublishedId, PublishedRowText>> = {
  'store-killed': { title: '一个 store 被强制终止', published: '约 15 s 没有 I/O' },
  'leader-transfer': { title: '迁移一个 leader', published: '选举用时 1 ms 和 9 ms' },
  'follower-read': { title: 'Follower Read，到 PD 和 leader 的往返为 100 ms', published: '200 ms' },
  'follower-replication': { title: '向两个远端副本做 Follower 复制', published: '原型中跨城消息减为 50%' },
  'lag-at-rest': { title: '没有故障时的 changefeed', published: 'TPC-C 下延迟低于 3 s' },
  'rolling-restart': { title: '滚动重启各 store', published: '10 万个 Region，延迟低于 10 s' },
  'owner-killed': { title: 'TiCDC 的 owner 被强制终止', published: '宣称 15 s 内恢复' },
  'owner-cut': {
    title: 'owner 与一个 store 断开 90 s',
    published: '延迟一直增长：断开 10 分钟，延迟 11 分钟',
  },
  'node-isolated': {
    title: 'PD 的 leader 和一个 store 所在的节点被隔离',
    published: '另两个节点都恢复写入用了 16 s 和 59 s；该节点的角色未知',
  },
  'silent-store': { title: '有 50 个 leader 的 store 冻结', published: '修复后不再每个 Region 各超时一次' },
  'replica-replaced': {
    title: '离读客户端最近的副本被替换',
    published: '路由在 10 到 11 分钟后过期，读请求回到本可用区',
  },
  'stuck-locks': { title: '客户端停止并留下锁', published: '滚动重启期间延迟为 6 到 15 s' },
  'store-disk-hangs': { title: '一个 store 的磁盘卡住', published: '测试允许 5 分钟；13 分钟是缺陷，已修复' },
  'stuck-pessimistic-locks': {
    title: '同一客户端，改用 TiDB 默认的事务模式',
    published: '同步延迟 6 到 15 s，未说明事务类型',
    differs: '只要遗留了 prewrite，这里就更严重：悲观事务的锁 TTL 为 20 s。',
  },
  'pd-killed': {
    title: 'PD 的 leader 被强制终止',
    published: '7 s 后恢复',
    differs: '这里更严重。报告没有说明进程是如何停止的；正常停止可以省去 etcd 的选举超时。',
  },
  'pd-disk-hangs': {
    title: 'PD leader 的磁盘卡住',
    published: '5 分钟和 48 分钟无法服务',
    differs: '这里更温和：租约一到期，该成员就让出 leader。让真实成员继续占位的缺陷没有建模。',
  },
  'pd-cut': {
    title: 'PD 的 leader 与其他成员断开',
    published: '断开 10 分钟，延迟超过 10 分钟',
    differs: '这里更温和：这是 TiCDC 尚未解决的缺陷，原因不明。',
  },
  'store-killed-lag': {
    title: 'changefeed 运行时一个 store 停止',
    published: '延迟约 7 分钟',
    differs: '这里更温和：该 store 上只有 2 个 leader，而不是 85,000 个；报告中的缺陷也已在 6.5.3 修复。',
  },
};

export const published: Strings['published'] = {
  title: '公开数据与模拟结果',
  intro:
    '真实集群的公开结果，以及同样的实验在这里的结果：生产环境的超时，三个种子。没有为了吻合而调整任何常数。',
  real: '公开数据',
  here: '这里',
  cell: (id, field, original) => ROWS[id][field] ?? original,
};
