import { formatDuration } from '../../../../model/time.ts';
import type { ServerSentences } from '../../../../model/words/servers.ts';
import type { TranslationsFor } from '../../../../model/words/statement.ts';

/** Chinese text for the reasons of events inside a server or between two servers, such as a lost message. */
export const serversZh: TranslationsFor<ServerSentences> = {
  'loss.backlog-full': '等待队列已满',
  'loss.sender-down': '发送方在送达前宕机',
  'loss.receiver-restarted': '接收方已重启，旧连接被重置',
  'loss.receiver-down': '接收方宕机',
  'loss.connection-stalled': '连接已停滞',
  'loss.connection-broken': '连接已断开',
  'loss.on-the-way': '在途中丢失',
  'loss.discarded': '被丢弃',

  'gone.merged': (target) => `已并入 Region ${target}`,
  'gone.no-member': '已不再是成员',
  'gone.removed-meanwhile': '在此期间已被移除',
  'gone.removed-says-pd': 'PD 确认已被移除',
  'gone.replaced': '已被较新的 peer 取代',
  'gone.given-up': '已被 unsafe recovery 判定为过时副本',
  'gone.range-taken': 'key 范围已归属较新的 Region',

  'pd.resigned': '主动退位',
  'pd.shuts-down': '进程正在关闭',
  'pd.lease-expired': '租约到期',
  'pd.lease-gone': 'etcd 中已没有其租约',
  'pd.leader-key-gone': 'etcd 中已没有其 leader key',
  'pd.etcd-led-elsewhere': '不再是 etcd 的 leader',
  'pd.window-not-saved': 'etcd 未能保存时间戳上限',

  'tso.no-answer': 'PD 没有响应',
  'tso.not-leader': '不是 PD leader',
  'tso.clock-overflow': '逻辑时钟溢出',
  'tso.too-many': (count) => `不能一次分配 ${count} 个时间戳`,
  'tso.fell-back': '时间戳回退',

  'sink.no-answer': '下游没有响应',
  'sink.error': (name) => name,

  'feed.created': '已创建',
  'feed.starts-over': '重新开始',
  'feed.recovered': 'checkpoint 重新开始推进',
  'feed.stuck': (stuckUs) => `持续出错且没有进展已达 ${formatDuration(stuckUs)}；可由运维人员恢复`,
  'feed.set-by-operator': (state) => `由运维人员设为 ${state}`,
  'feed.resumed-by-operator': '由运维人员恢复',
  'feed.updated': '由运维人员更改',
  'feed.target-reached': (targetTs) => (n) => `checkpoint 已到达 ${n.ts(targetTs)}`,
  'feed.replicated-twice': (span, capture, other) => (n) =>
    `${span} 同时由 ${capture === null ? '无 capture' : n.process(capture)} 和 ${n.process(other)} 同步`,
  'feed.sink-failed': (capture, error) => (n) => `${n.process(capture)} 上的 sink 已停止重试：${error}`,
  'feed.ddl-failed': (verb, table, error) => `${table} 上的 ${verb} 在下游失败：${error}`,
  'feed.watermark-failed': (error) => `写入 watermark 失败：${error}`,
  'feed.renamed-in': (from, to, ts) => (n) =>
    `ErrSyncRenameTableFailed：${from} 在 ${n.ts(ts)} 被改名为 ${to}，而过滤规则只包含新表名；请加入旧表名后恢复同步`,
  'feed.renamed-twice': (table, ts) => (n) =>
    `ErrHandleDDLFailed：${n.ts(ts)} 的语句把 ${table} 改名了两次（ErrSnapshotTableNotFound）；请用多条语句交换表名`,
  'feed.start-collected': (startTs, safePoint) => (n) =>
    `ErrStartTsBeforeGC：起始 ts ${n.ts(startTs)} 不高于 GC safe point ${n.ts(safePoint)}`,
  'feed.checkpoint-collected': (checkpoint, safePoint) => (n) =>
    `ErrSnapshotLostByGC：checkpoint ${n.ts(checkpoint)} 不高于 GC safe point ${n.ts(safePoint)}`,
  'feed.checkpoint-too-old': (gcTtlUs) =>
    `ErrGCTTLExceeded：checkpoint 的落后时长已超过 GC TTL（${formatDuration(gcTtlUs)}）`,
};
