import type { RestartCause } from '../../../../model/streaming/spec.ts';
import { formatDuration } from '../../../../model/time.ts';
import type { TranslationsFor } from '../../../../model/words/statement.ts';
import { listsOneView } from '../../../../model/words/streaming.ts';
import type { StreamSentences } from '../../../../model/words/streaming.ts';
import type { StreamViolations } from '../../../../model/words/violations/streaming.ts';

export function restartCauseZh(cause: RestartCause, culprit: string): string {
  return {
    actor: `${culprit} 的 actor 失败`,
    memory: `${culprit} 的行数超出内存`,
    channel: `${culprit} 的一条通道中断`,
    read: `${culprit} 所需的对象已不存在`,
    node: `到 ${culprit} 的控制流中断`,
    upload: `${culprit} 的一次上传失败`,
    commit: `${culprit} 的一次提交失败`,
    meta: `${culprit} 重新启动`,
    regroup: '视图被重新分图',
    recover: '运维人员要求重启',
  }[cause];
}

export const streamingZh: TranslationsFor<StreamSentences & StreamViolations> = {
  'sql.syntax': (offset, expected, got) => `第 ${offset} 个字符处有语法错误：应为 ${expected}，实为 ${got}`,
  'sql.no-view': (view, all) => `没有视图 ${view}；现有 ${all}`,
  'sql.no-column': (column, all) => `没有列 ${column}；现有 ${all}`,
  'sql.no-node': (node, nodes) => `没有计算节点 ${node}；应为 1 到 ${nodes}`,
  'sql.ambiguous': (column) => `join 两侧都有列 ${column}；请用各自的别名指明`,
  'sql.column-twice': (column) => `有两列都叫 ${column}；请用 AS 改名`,
  'sql.type': (column, type, expected) => `列 ${column} 的类型是 ${type}，应为 ${expected}`,
  'sql.not-grouped': (column) => `列 ${column} 必须出现在 GROUP BY 或聚合函数中`,
  'sql.join-sides': 'ON 必须比较两侧各一列',
  'sql.feed': '只有定义为 SELECT * FROM changefeed 的视图能读 feed；请查询这样的视图',
  'sql.exists': (view) => `名字 ${view} 已被占用`,
  'sql.views-max': (max) => `一个集群最多有 ${max} 个视图`,
  'sql.paths-max': (max) => `join 太多：从 changefeed 到一个视图最多 ${max} 条路径`,
  'sql.rows-max': (max, pairs) => `查询产生的行超过 ${max}，或其 join 要考虑的行对超过 ${pairs}`,
  'sql.depended-on': (view, others) => `${others} 依赖 ${view}；请先删除它们，或加上 CASCADE`,
  'sql.not-ready': (view) => `${view} 还不能读：它尚未发布任何内容`,
  'sql.no-epoch': (view, epoch, first, last) => `${view} 没有 epoch ${epoch}；现有 ${first} 到 ${last}`,
  'sql.vacuumed': '查询读取期间该 epoch 已被删除',
  'sql.commit-failed': '提交失败，没有任何改动',
  'sql.no-meta': '与 meta 的连接中断；语句可能生效，也可能没有',
  'sql.timeout': (us) => `${formatDuration(us)} 内没有响应；改动仍可能生效`,
  'sql.done': '完成',
  'sql.creating': (view) => `正在后台创建 ${view}`,
  'sql.dropped': (views) => `已删除 ${views}`,
  'sql.flushed': (epoch) => `所有视图都已发布 epoch ${epoch}`,
  'sql.jobs': (jobs) => jobs.join('；') || '没有正在创建的视图',
  'sql.rows': (rows, why) => `${rows} 行，读自 ${why}`,
  'read.global-min': (epoch, view) => `epoch ${epoch}：所有视图中最旧的 ${view} 的 epoch`,
  'read.created-min': (epoch, view) => `epoch ${epoch}：已建成的视图中最旧的 ${view} 的 epoch`,
  'read.involved-min': (epoch, each) =>
    listsOneView(each)
      ? `epoch ${epoch}：该视图的最新 epoch`
      : `epoch ${epoch}：查询涉及的视图都有的最新 epoch（${each}）`,
  'read.latest': (each) =>
    listsOneView(each) ? '该视图的最新 epoch' : `各视图自己的最新 epoch，未必是同一时刻（${each}）`,
  'read.monotone': (epoch, before) => `epoch ${epoch}：不低于本会话先前读过的 ${before}`,
  'read.pinned': (epoch) => `epoch ${epoch}：本会话固定了它`,
  'late.waits': (view, process, us) => (n) =>
    `等待 ${n.process(process)} 上的 ${view}，已等 ${formatDuration(us)}`,
  'late.upstream': (view) => `${view} 没有发布更新的内容`,
  'late.busy': (view, process, rows, rowUs) => (n) =>
    `${n.process(process)} 上的 ${view} 还有 ${rows} 行要处理，每行 ${formatDuration(rowUs)}`,
  'late.channel-full': (view) => `通往 ${view} 的通道已满`,
  'late.lag-limit': (view, epochs) => `${view} 已达到 ${epochs} 个 epoch 的滞后上限`,
  'late.storage': (process, storage) => (n) => `${n.process(process)} 在等待 ${n.process(storage)}`,
  'late.network': (process) => (n) => `${n.process(process)} 收发的一条消息尚未到达`,
  'late.commit': (process, us) => (n) => `等待 ${n.process(process)} 提交，已等 ${formatDuration(us)}`,
  'late.commit-backlog': (checkpoints, commitUs, intervalUs) =>
    `有 ${checkpoints} 个 checkpoint 在排队：每 ${formatDuration(intervalUs)} 产生一个，而每次提交需要 ${formatDuration(commitUs)}`,
  'late.merge': (view) => `等待 ${view} 并入本图`,
  'late.down': (process) => (n) => `${n.process(process)} 已宕机`,
  'late.paused': (process) => (n) => `${n.process(process)} 已暂停`,
  'late.restart': (cause, culprit, us) => (n) =>
    `已重启 ${formatDuration(us)}：${restartCauseZh(cause, n.process(culprit))}`,
  'late.next': '等待下一个 checkpoint',
  'late.feed': (changefeed, us) => `从 ${changefeed} 读到的最新 watermark 是 ${formatDuration(us)} 前到达的`,
  'late.truncated': (view, upstream) => `${upstream} 的日志已被截断：请删除 ${view} 并重新创建`,
  'late.snapshot': (view, done, total) => `${view} 已读快照 ${total} 行中的 ${done} 行`,
  'late.topic': (view, rows) => `${view} 正从头读 topic，已取回的行还剩 ${rows} 行`,
  'late.log': (view, epochs) => `${view} 正在读日志，落后 ${epochs} 个 epoch`,
  'late.never': (view, epochs, workUs) =>
    `${view} 落后 ${epochs} 个 epoch，照此速度永远追不上：一秒的变更要花 ${formatDuration(workUs)}`,
  'no.streaming': '此场景没有流处理集群',
  'no.stream': (stream, all) => `没有流处理集群 ${stream}；现有 ${all}`,
  'no.last-node': (process) => (n) => `${n.process(process)} 是最后一个计算节点，其视图无处可迁`,
  'no.registered': (process) => (n) => `${n.process(process)} 未在 meta 注册`,
  'no.compute-node': (process) => (n) => `${n.process(process)} 不是计算节点`,
  'no.actor': (view) => `${view} 没有运行中的 actor`,
  'stream-content.differs': (stream, view, epoch, rows, expected) =>
    `${stream}：${view} 在 epoch ${epoch} 提交的 ${rows} 行，不是其定义在该 changefeed 位置上的 ${expected} 行`,
  'stream-content.two-positions': (stream, view, epoch, table) =>
    `${stream}：${view} 在 epoch ${epoch} 读到了 ${table} 的两个不同位置`,
  'stream-epoch-order.not-next': (stream, view, epoch, last) =>
    `${stream}：${view} 提交了 epoch ${epoch}，它不是 ${last} 之后向其当前 actor 注入的下一个 checkpoint`,
  'stream-epoch-order.other-base': (stream, view, epoch, prev, last) =>
    `${stream}：${view} 的 epoch ${epoch} 基于 ${prev}，但已提交的是 ${last}`,
  'stream-upstream-first.ahead': (stream, view, epoch, upstream, has) =>
    `${stream}：${view} 提交了 epoch ${epoch}，而它所读的 ${upstream} 还在 ${has}`,
  'stream-created-below.ahead': (stream, view, epoch, upstream, has) =>
    `${stream}：创建中的 ${view} 开始处理 epoch ${epoch}，而 ${upstream} 还在 ${has}`,
  'stream-alignment.took': (stream, view, epoch, input) =>
    `${stream}：另一输入尚未送达 barrier ${epoch}，${view} 就从输入 ${input} 取了其后的行`,
  'stream-alignment.passed': (stream, view, epoch, input) =>
    `${stream}：输入 ${input} 尚未送达 barrier ${epoch}，${view} 就把它传了下去`,
  'stream-one-epoch.differs': (stream, view, epoch, table, found) =>
    `${stream}：${view} 从 epoch ${epoch} 重启，但状态表 "${table}" 属于 epoch ${found}`,
  'stream-log-kept.truncated': (stream, view, epoch, reader, has) =>
    `${stream}：${view} 的日志被截断到 epoch ${epoch}，而 ${reader} 还在 ${has}`,
  'stream-isolation.restarted': (stream, view, culprit) =>
    `${stream}：${culprit} 的故障不在 ${view} 的范围内，它却重启了`,
  'stream-isolation.stalled': (stream, view, other, us) =>
    `${stream}：${other} 重启期间，meta 让 ${view} 等了 ${formatDuration(us)}`,
  'stream-answer.differs': (stream, text) => `${stream}：${text} 的结果不是其视图在所称 epoch 提交的内容`,
  'stream-answer.two-epochs': (stream, text, first, second) =>
    `${stream}：${text} 把 epoch ${first} 与 epoch ${second} 连接在一起`,
  'stream-answer.went-back': (stream, text, epoch, before) =>
    `${stream}：单调会话已读过 ${before}，${text} 却读了 epoch ${epoch}`,
};
