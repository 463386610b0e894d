import type { StreamEvent } from '../../../../model/events/streaming.ts';
import { formatDuration } from '../../../../model/time.ts';
import type { LogLinesFor } from '../../../../model/words/log/lines.ts';
import { restartCauseZh } from '../words/streaming.ts';

export const streamLinesZh: LogLinesFor<StreamEvent['kind']> = {
  'stream.configured': ({ stream, scope, isolation, intervalUs, frequency }) =>
    `${stream}：范围 ${scope}，隔离${isolation ? '开' : '关'}，每 ${formatDuration(intervalUs)} 一个 barrier，checkpoint 频率 ${frequency}`,
  'stream.defined': ({ stream, view, process, sql }, n) =>
    `${stream}：${n.process(process)} 上的 ${view} 定义为 ${sql}`,
  'stream.backfilled': ({ stream, view, done, total }) =>
    `${stream}：${view} 提交了快照 ${total} 行中的 ${done} 行`,
  'stream.merging': ({ stream, view, views, epoch }) =>
    `${stream}：${views.join(', ')} 的下一个 barrier 等待 ${view} 到达 epoch ${epoch}`,
  'stream.joined': ({ stream, view, epoch }) => `${stream}：${view} 在 epoch ${epoch} 并入所属的图`,
  'stream.created': ({ stream, view }) => `${stream}：${view} 已追平，可以读取`,
  'stream.moved': ({ stream, view, from, to }, n) =>
    `${stream}：${view} 从 ${n.process(from)} 迁移到 ${n.process(to)}`,
  'stream.dropped': ({ stream, view }) => `${stream}：${view} 已删除`,
  'stream.injected': ({ stream, views, epoch, checkpoint, held }) =>
    `${stream}：meta 为 ${views.join(', ')} 注入 ${checkpoint ? 'checkpoint barrier' : 'barrier'} ${epoch}${held.length > 0 ? `，并暂停 ${held.join(', ')}` : ''}`,
  'stream.took': ({ stream, view, rows, input }) => `${stream}：${view} 处理了输入 ${input} 的 ${rows} 行`,
  'stream.arrived': ({ stream, view, epoch, input }) =>
    `${stream}：${view} 的输入 ${input} 送达 barrier ${epoch}`,
  'stream.passed': ({ stream, view, epoch }) => `${stream}：${view} 通过 barrier ${epoch}`,
  'stream.inject-answered': ({ stream, views, epoch }) =>
    `${stream}：${views.join(', ')} 的 InjectBarrier ${epoch} 已响应；meta 调用 BarrierComplete`,
  'stream.collected': ({ stream, views, epoch }) =>
    `${stream}：meta 已从 ${views.join(', ')} 收齐 barrier ${epoch}`,
  'stream.committing': ({ stream, version }) => `${stream}：meta 开始提交版本 ${version}`,
  'stream.committed': ({ stream, view, epoch, rows }) =>
    `${stream}：${view} 提交 epoch ${epoch}，共 ${rows} 行`,
  'stream.truncated': ({ stream, view, epoch }) => `${stream}：${view} 的日志截断到 epoch ${epoch}`,
  'stream.log-lost': ({ stream, view, upstream }) =>
    `${stream}：${view} 需要 ${upstream} 已被截断的日志，必须重新创建`,
  'stream.published': ({ stream, version, logBytes }) =>
    `${stream}：版本 ${version} 已持久化，保留 ${logBytes} 字节日志`,
  'stream.visible': ({ stream, version }) => `${stream}：查询看到版本 ${version}`,
  'stream.restarting': ({ stream, views, cause, culprit }, n) =>
    `${stream}：meta 重启 ${views.join(', ')}：${restartCauseZh(cause, n.process(culprit))}`,
  'stream.opening': ({ stream, view, epoch }) => `${stream}：meta 在 epoch ${epoch} 打开 ${view}`,
  'stream.opened': ({ stream, view, epochs }) =>
    `${stream}：${view} 已载入 epoch ${[...new Set(epochs)].join(' 与 ')} 的状态`,
  'stream.running': ({ stream, views }) => `${stream}：meta 启动 ${views.join(', ')}`,
  'stream.read': ({ stream, views, epochs }) =>
    `${stream}：查询在 epoch ${epochs.join(', ')} 读取 ${views.join(', ')}`,
  'stream.answered': ({ stream, text, ok, words, shown }) =>
    `${stream}：${text} ${ok ? '返回' : '失败'}：${words}${shown === '' ? '' : `：${shown}`}`,
};
