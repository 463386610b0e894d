import type { CaptureEvent } from '../../../../model/events/capture.ts';
import { formatTs } from '../../../../model/ts.ts';
import type { LogLinesFor } from '../../../../model/words/log/lines.ts';
import { txnOutcomeZh } from './txn.ts';

export const captureLines: LogLinesFor<CaptureEvent['kind']> = {
  'etcd.lease-expired': ({ owner }) => `${owner} 的租约到期`,
  'capture.registered': ({ capture }) => `${capture} 在 etcd 中注册`,
  'capture.session-lost': ({ capture }) => `${capture} 会话丢失，停止运行`,
  'capture.gone': ({ capture }) => `${capture} 已退出`,
  'owner.elected': ({ capture }) => `${capture} 当选 owner`,
  'span.state-changed': ({ changefeed, span, from, to, primary, secondary }) =>
    `Changefeed ${changefeed}：span ${span} 从 ${from} 变为 ${to}` +
    `${primary === null ? '' : `，primary 是 ${primary}`}${secondary === null ? '' : `，secondary 是 ${secondary}`}`,
  'span.table-state': ({ changefeed, capture, span, state, checkpoint }) =>
    `Changefeed ${changefeed}：在 ${capture} 上 span ${span} 是 ${state}，checkpoint ${formatTs(checkpoint)}`,
  'puller.locks-scanned': ({ region, capture, locks, ts }) =>
    `Region ${region}：resolved ts 停滞，${capture} 扫描到 ${locks} 个 start ts 不晚于 ${formatTs(ts)} 的锁`,
  'puller.lock-resolved': ({ capture, key, lockTs, commitTs }) =>
    `${capture} 清理 ${key} 的锁：事务 ${formatTs(lockTs)} ${txnOutcomeZh(commitTs)}`,
  'puller.resolved': ({ changefeed, capture, span, ts }) =>
    `Changefeed ${changefeed}：${capture} 上 span ${span} 的 resolved ts 推进到 ${formatTs(ts)}`,
  'sink.sent': ({ capture, span, rows }) => `${capture} 把 ${span} 的 ${rows} 行发往下游`,
  'sink.memory': ({ capture, changefeed, used, quota }) =>
    `${capture} 为 ${changefeed} 的下游缓存 ${used} 字节，上限 ${quota}`,
  'sink.wrote': ({ changefeed, capture, key, ts }) =>
    `Changefeed ${changefeed}：${capture} 已把 ${formatTs(ts)} 的 ${key} 写到下游`,
  'sink.discarded': ({ changefeed, capture, key, ts }) =>
    `Changefeed ${changefeed}：${capture} 已把 ${formatTs(ts)} 的 ${key} 交给 blackhole`,
  'sink.flushed': ({ changefeed, capture, span, ts }) =>
    `Changefeed ${changefeed}：${capture} 报告 span ${span} 已向下游写到 ${formatTs(ts)}`,
  'changefeed.checkpoint': ({ changefeed, checkpoint, heldBy }) =>
    `Changefeed ${changefeed}：checkpoint 推进到 ${formatTs(checkpoint)}${heldBy === '' ? '' : `；受阻于 ${heldBy}`}`,
  'changefeed.overwritten': ({ changefeed, checkpoint }) =>
    `Changefeed ${changefeed}：运维人员把 checkpoint 设为 ${formatTs(checkpoint)}`,
  'changefeed.writes-to': ({ changefeed, sink }) => `Changefeed ${changefeed} 写入 ${sink}`,
  'changefeed.persisted': ({ changefeed, checkpoint, process }) =>
    `Changefeed ${changefeed}：etcd 保存其 checkpoint ${formatTs(checkpoint)}，由 ${process} 写入`,
  'changefeed.state-changed': ({ changefeed, state, reason }) =>
    `Changefeed ${changefeed} 状态变为 ${state}${reason === '' ? '' : `：${reason}`}`,
};
