import { TS_ZERO } from '../../../../model/ts.ts';
import type { ClientSentences } from '../../../../model/words/clients.ts';
import type { TranslationsFor } from '../../../../model/words/statement.ts';
import type { ReadMethod } from '../../../../model/reads.ts';

export const READ_METHODS_ZH: Readonly<Record<ReadMethod, string>> = {
  lease: 'leader 凭租约读',
  readIndex: 'leader 经 read index 读',
  follower: 'Follower Read',
  stale: 'Stale Read',
};

/** The Chinese names of the commit protocols. */
const COMMIT_PROTOCOLS_ZH = { onePc: '一阶段提交', async: '异步提交', twoPc: '两阶段提交' } as const;

export const clientsZh: TranslationsFor<ClientSentences> = {
  'failure.timed-out': '超时',
  'failure.connection-lost': '连接断开',
  'failure.no-route': '没有路由',
  'failure.no-replica': '没有副本能够响应',
  'failure.no-timestamp': '未获取到时间戳',
  'failure.cancelled': '已取消',
  'failure.held-back': '暂缓发送',
  'failure.rolled-back': '已按请求回滚',
  'failure.error': (name) => name,
  'failure.undetermined': (name) => `${name}，但可能已提交`,

  'failure.not-leader': (region, leader) =>
    leader === 0
      ? `NotLeader：该 store 上没有 Region ${region} 的 leader 信息`
      : `NotLeader：Region ${region} 的 leader 在 store ${leader}`,
  'failure.epoch-not-match': (regions) => `EpochNotMatch：${regions.join('，')}`,
  'region.at-version': (region, version) => `Region ${region} 的版本是 ${version}`,
  'failure.region-not-found': (region) => `RegionNotFound：该 store 没有 Region ${region} 的 peer`,
  'failure.key-not-in-region': (region) => `KeyNotInRegion：Region ${region} 不包含这个 key`,
  'failure.no-timestamps': (reason) => `Fail to get ts（取不到时间戳）：${reason}`,
  'failure.server-is-busy': (reason) => `ServerIsBusy：${reason}`,
  'failure.merging': (region) => `ProposalInMergingMode：Region ${region} 正在合并`,
  'failure.fenced': (scope) => `Fenced：新的写入方已接管 ${scope}`,
  'failure.stale-command': 'StaleCommand：apply 之前 leader 已变更',
  'failure.proposal-dropped': 'ProposalDropped：leader 正在移交',
  'failure.max-ts-not-synced': 'MaxTimestampNotSynced：新 leader 尚未刷新时间戳',
  'failure.gc-too-early': (safePoint) => (n) =>
    `错误 9006：GC life time 短于事务时长，safe point 是 ${n.ts(safePoint)}`,
  'failure.read-index-not-ready': 'ReadIndexNotReady：Region 正在合并',
  'failure.data-is-not-ready': (safeTs) => (n) =>
    `DataIsNotReady：${safeTs === TS_ZERO ? '还没有 safe ts' : `safe ts 只到 ${n.ts(safeTs)}`}`,
  'failure.safe-point-unknown': 'PD 超时：时间戳可能已低于 GC safe point',
  'failure.no-such-store': (store) => `StoreNotMatch：没有 store ${store}`,
  'failure.key-too-large': (bytes, max) =>
    `KeyTooLarge：key 有 ${bytes} 字节，上限是 ${max}（storage.max-key-size）`,
  'failure.invalid-key-mode': (command, key) =>
    `InvalidKeyMode：storage API V2 中的 ${command} 只接受 RawKV 的 key，而 ${JSON.stringify(key)} 是表的 key`,
  'failure.entry-too-large': (bytes, max) =>
    `RaftEntryTooLarge：日志条目至少 ${bytes} 字节，上限是 ${max}（raftstore.raft-entry-max-size）`,
  'failure.scan-too-long': (limit, max) => `MaxScanLimitExceeded：${limit}，上限是 ${max}`,

  'busy.timestamps-used-up': 'TsoBatchUsedUp',
  'busy.no-timestamps': (why) => `TsoBatchUsedUp：${why}`,
  'busy.clock-not-set': '时钟尚未初始化',

  'answer.written': (ts) => (n) => `成功，版本 ${n.ts(ts)}`,
  'answer.read': (value, ts) => (n) => `${JSON.stringify(value)}，版本 ${n.ts(ts)}`,
  'answer.not-found': (ts) => (n) => (ts === TS_ZERO ? '未找到' : `未找到：已删除或已过期，版本 ${n.ts(ts)}`),
  'answer.served': (value, readTs, store, way) => (n) =>
    `${value === null ? '未找到' : JSON.stringify(value)}，时间点 ${n.ts(readTs)}，来自 store ${store}（${READ_METHODS_ZH[way]}）`,
  'answer.swapped': (ts) => (n) => `已交换，版本 ${n.ts(ts)}`,
  'answer.not-swapped': (value) => `未交换：当前值是 ${value === null ? '空' : JSON.stringify(value)}`,
  'answer.txn-begun': (startTs) => (n) => `在 ${n.ts(startTs)} 开始`,
  'answer.txn-updated': (rows) => `成功，${rows} 行`,
  'answer.txn-not-moved': (balance) =>
    `没有转账：${balance === null ? '有账户尚未开立' : `付款方只有 ${balance}`}`,
  'answer.txn-committed': (commitTs, protocol) => (n) =>
    protocol === null ? '成功，无需写入' : `已在 ${n.ts(commitTs)} 提交（${COMMIT_PROTOCOLS_ZH[protocol]}）`,
  'answer.txn-rolled-back': '已回滚',
  'answer.txn-failed': (error) => `${error}：事务已回滚`,
  'answer.txn-skipped': (txn) => `已跳过：事务 ${txn} 已经结束`,
  'answer.failed': (error) => error,
  'answer.unknown': (error) => `结果未知：${error}`,
  'answer.all-written': (keys, regions) => `成功，${keys} 个 key，${regions} 个 Region`,
  'answer.all-read': (found, more) => listed(found, more),
  'answer.some-failed': (done, keys, error) => `${keys} 个 key 中已完成 ${done} 个；其余失败：${error}`,
  'answer.some-unknown': (done, keys, error) => `${keys} 个 key 中已完成 ${done} 个；其余结果未知：${error}`,
  'answer.scanned': (keys, regions, found, more) =>
    `${keys} 个 key，${regions} 个 Region${found.length === 0 ? '' : `：${listed(found, more)}`}`,
  'row.version': (key, value, ts) => (n) =>
    `${key}：${value === null ? '未找到' : `${JSON.stringify(value)}，版本 ${n.ts(ts)}`}`,
  'row.pair': (key, value) => `${key}：${JSON.stringify(value)}`,
  'row.key': (key) => key,

  'append.steps': (reads, appends) => `对列表读取 ${reads} 次、追加 ${appends} 次`,
  'probe.region': '检查 Region 是否可用',
  'bank.probe': '读取所有账户，并原样写回一个',
  'ddl.job': (verb, table) => `完成 ${table} 上的 ${verb}`,
  'ddl.reload': '重新加载 schema',
  'journal.write': (rows, table) => `写入 ${table} 的 ${rows} 行`,
  'bank.open': '开设账户',
  'bank.add-up': '求所有账户的总和',
  'bank.read': (accounts) => `读取 ${accounts} 个账户`,
  'bank.move': (amount, from, to) => `从账户 ${from} 向账户 ${to} 转 ${amount}`,
  'bank.named': (txn) => `执行“${txn}”的语句`,
};

function listed(found: readonly string[], more: number): string {
  return found.join('；') + (more > 0 ? '；…' : '');
}
