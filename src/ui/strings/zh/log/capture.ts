import type { CaptureEvent } from '../../../../model/events/capture.ts';
import type { LogLinesFor } from '../../../../model/words/log/lines.ts';
import { txnOutcomeZh } from './txn.ts';

export const captureLines: LogLinesFor<CaptureEvent['kind']> = {
  'etcd.lease-expired': ({ owner }, n) => `${n.process(owner)} 的租约到期`,
  'capture.registered': ({ capture }, n) => `${n.process(capture)} 在 etcd 中注册`,
  'capture.session-lost': ({ capture }, n) => `${n.process(capture)} 会话丢失，停止运行`,
  'capture.gone': ({ capture }, n) => `${n.process(capture)} 已退出`,
  'owner.elected': ({ capture }, n) => `${n.process(capture)} 当选 owner`,
  'span.state-changed': ({ changefeed, span, from, to, primary, secondary }, n) =>
    `Changefeed ${changefeed}：span ${span} 从 ${from} 变为 ${to}` +
    `${primary === null ? '' : `，primary 是 ${n.process(primary)}`}${secondary === null ? '' : `，secondary 是 ${n.process(secondary)}`}`,
  'span.table-state': ({ changefeed, capture, span, state, checkpoint }, n) =>
    `Changefeed ${changefeed}：在 ${n.process(capture)} 上 span ${span} 是 ${state}，checkpoint ${n.ts(checkpoint)}`,
  'puller.locks-scanned': ({ region, capture, locks, ts }, n) =>
    `Region ${region}：resolved ts 停滞，${n.process(capture)} 扫描到 ${locks} 个 start ts 不晚于 ${n.ts(ts)} 的锁`,
  'puller.lock-resolved': ({ capture, key, lockTs, commitTs }, n) =>
    `${n.process(capture)} 清理 ${key} 的锁：事务 ${n.ts(lockTs)} ${txnOutcomeZh(n, commitTs)}`,
  'puller.resolved': ({ changefeed, capture, span, ts }, n) =>
    `Changefeed ${changefeed}：${n.process(capture)} 上 span ${span} 的 resolved ts 推进到 ${n.ts(ts)}`,
  'sink.sent': ({ capture, span, rows }, n) => `${n.process(capture)} 把 ${span} 的 ${rows} 行发往下游`,
  'sink.memory': ({ capture, changefeed, used, quota }, n) =>
    `${n.process(capture)} 为 ${changefeed} 的下游缓存 ${used} 字节，上限 ${quota}`,
  'sink.wrote': ({ changefeed, capture, key, ts }, n) =>
    `Changefeed ${changefeed}：${n.process(capture)} 已把 ${n.ts(ts)} 的 ${key} 写到下游`,
  'sink.discarded': ({ changefeed, capture, key, ts }, n) =>
    `Changefeed ${changefeed}：${n.process(capture)} 已把 ${n.ts(ts)} 的 ${key} 交给 blackhole`,
  'sink.flushed': ({ changefeed, capture, span, ts }, n) =>
    `Changefeed ${changefeed}：${n.process(capture)} 报告 span ${span} 已向下游写到 ${n.ts(ts)}`,
  'changefeed.checkpoint': ({ changefeed, checkpoint, heldBy }, n) =>
    `Changefeed ${changefeed}：checkpoint 推进到 ${n.ts(checkpoint)}${heldBy === '' ? '' : `；受阻于 ${heldBy}`}`,
  'changefeed.overwritten': ({ changefeed, checkpoint }, n) =>
    `Changefeed ${changefeed}：运维人员把 checkpoint 设为 ${n.ts(checkpoint)}`,
  'changefeed.writes-to': ({ changefeed, sink }) => `Changefeed ${changefeed} 写入 ${sink}`,
  'changefeed.persisted': ({ changefeed, checkpoint, process }, n) =>
    `Changefeed ${changefeed}：etcd 保存其 checkpoint ${n.ts(checkpoint)}，由 ${n.process(process)} 写入`,
  'changefeed.state-changed': ({ changefeed, state, reason }) =>
    `Changefeed ${changefeed} 状态变为 ${state}${reason === '' ? '' : `：${reason}`}`,
};
