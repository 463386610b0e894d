import { formatDuration } from '../../../../model/time.ts';
import type { ResolvedTsHoldSentences } from '../../../../model/words/held.ts';
import type { TranslationsFor } from '../../../../model/words/statement.ts';

/** Chinese text for the reasons why a resolved ts or a checkpoint does not advance. */
export const heldBackReasonsZh: TranslationsFor<ResolvedTsHoldSentences> = {
  'held.no-leader': '没有 leader',
  'held.waits-for-snapshot': (sinceUs) => `已等待快照 ${formatDuration(sinceUs)}`,
  'held.scan-queued': (scansAhead, sinceUs) =>
    `增量扫描已排队 ${formatDuration(sinceUs)}，前面还有 ${scansAhead} 个任务`,
  'held.scan-running': (sinceUs) => `增量扫描已进行 ${formatDuration(sinceUs)}`,
  'held.no-timestamp': (stillUs) => `未能从 PD 获取时间戳${unchanged(stillUs)}`,
  'held.index-not-applied': (index, applied) => `继续推进需先应用日志 ${index}，目前只应用到 ${applied}`,
  'held.no-word-from-leader': '没有收到 leader 发来的更新值',
  'held.merge-source': '该 Region 正在被合并',
  'held.no-quorum': (stillUs) => `CheckLeader：该 store 的 leader 身份未得到多数派确认${unchanged(stillUs)}`,
  'held.memory-lock': (key, region, store, sinceUs) =>
    `store ${store} 上 Region ${region} 中 key "${key}" 的内存锁，已持有 ${formatDuration(sinceUs)}`,
  'held.unapplied-write': (key, region, store, sinceUs) =>
    `store ${store} 上 Region ${region} 中 key "${key}" 的写入，${formatDuration(sinceUs)} 后仍未 apply`,
  'held.transaction-lock': (startTs, key, sinceUs) => (n) =>
    `"${key}" 上 start ts 为 ${n.ts(startTs)} 的事务锁，已持续 ${formatDuration(sinceUs)}`,
  'held.feed-congested': (messages, capture, stillUs) => (n) =>
    `sink 拥塞：${messages} 条消息等待 ${n.process(capture)} 接收${unchanged(stillUs)}`,
  'held.endpoint-busy': (tasks, stillUs) =>
    `endpoint：该 Region 有 ${tasks} 个任务在等待${unchanged(stillUs)}`,

  'held.no-owner': '这个 changefeed 没有 owner，checkpoint 不会推进',
  'held.changefeed-stands-still': (state) => `changefeed 处于 ${state} 状态，同步已停止`,
  'held.captures-have-not-reported': 'owner 正在等待所有 capture 上报',
  'held.no-span': '尚无 span 信息',
  'held.span': (span) => `span ${span}`,
  'held.on-no-capture': '未分配到任何 capture',
  'held.capture': (capture) => (n) => n.process(capture),
  'held.capture-gone': (capture) => (n) => `${n.process(capture)} 已退出，其写入可能还在途中`,
  'held.capture-silent': (capture, sinceUs) => (n) =>
    `${n.process(capture)} 已 ${formatDuration(sinceUs)} 没有上报`,
  'held.table-preparing': '准备中',
  'held.table-prepared': '已准备好，尚未提升',
  'held.table-stopping': (rows) => `正在停止，还有 ${rows} 行正在发往下游`,
  'held.table-without-sink': (state) => `状态为 ${state}`,
  'held.rows-not-acknowledged': (rows) => `sink：${rows} 行下游尚未确认`,
  'held.redo': (durableTs) => (n) => `redo log 只到 ${n.ts(durableTs)}：更晚的内容不得发往下游`,
  'held.syncpoint': (primaryTs) => (n) =>
    `${n.ts(primaryTs)} 的 syncpoint：记录完成之前，更晚的内容不得发往下游`,
  'held.ddl-jobs': (resolvedTs) => (n) =>
    `DDL job 表的 resolved ts 只推进到 ${n.ts(resolvedTs)}：之后可能还有未知的 DDL，所有表都不能越过该位置`,
  'held.ddl-waits': (verb, table, ts) => (n) =>
    `${table} 上的 ${verb}：owner 正在保存位于 ${n.ts(ts)} 的 barrier`,
  'held.ddl-redo': (verb, table) =>
    `${table} 上的 ${verb}：需等待该 DDL 写入 redo log，且 redo log 的 checkpoint 推进到该位置`,
  'held.ddl-running': (verb, table, sinceUs) =>
    `${table} 上的 ${verb}，已在下游执行 ${formatDuration(sinceUs)}`,
  'held.ddl-index': (verb, table, sinceUs) =>
    `${table} 上的 ${verb}，等待 TiDB 建完该表的索引已有 ${formatDuration(sinceUs)}`,
  'held.ddl-error': (verb, table, error) => `${table} 上的 ${verb}，出错后正在重试：${error}`,
  'held.sink-rebuilt': (error) => `sink：出错后正在重试：${error}`,
  'held.rows-wait-for-tick': (rows) => `sink：${rows} 行等待下一个 tick`,
  'held.oldest-region': (region, process) => (n) =>
    `${n.process(process)} 上的 Region ${region} 的 resolved ts 最旧`,
  'held.region-not-initialized': (region, process) => (n) =>
    `${n.process(process)} 上的 Region ${region} 尚未初始化`,
  'held.subscribed': (agoUs) => `${formatDuration(agoUs)} 前订阅`,
  'held.region-waits-for-range': (region) => `Region ${region} 等待 key 范围释放`,
  'held.asks-pd-for-regions': '正在向 PD 查询 Region',
  'held.subscribes-again': '某个 Region 即将重新订阅',
  'held.region-without-leader': (region) => `Region ${region} 没有 leader`,
};

function unchanged(stillUs: number): string {
  return stillUs === 0 ? '' : `，已 ${formatDuration(stillUs)} 没有变化`;
}
