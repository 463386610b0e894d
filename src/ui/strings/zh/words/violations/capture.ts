import { formatDuration, formatMoment } from '../../../../../model/time.ts';
import { formatTs } from '../../../../../model/ts.ts';
import type { Ts } from '../../../../../model/ts.ts';
import type { WordsFor } from '../../../../../model/words/statement.ts';
import type {
  CaptureViolations,
  DifferenceSentences,
  InsteadSentences,
  SubscriptionStates,
} from '../../../../../model/words/violations/capture.ts';

export const captureZh: WordsFor<
  CaptureViolations & SubscriptionStates & InsteadSentences & DifferenceSentences
> = {
  'resolved-ts-safety.late-write': (region, key, ts, store, publisher, resolved, published, at) =>
    `Region ${region}：${formatTs(ts)} 对键 ${key} 的写在 store ${store} 上生效，而 store ${publisher} 已在 ${formatMoment(at)} 为 Region ${published} 发布 resolved ts ${formatTs(resolved)}`,
  'resolved-ts-safety.initialized': (region, store, request, state) =>
    `Region ${region}：store ${store} 对请求 ${request} 说了 INITIALIZED：${state}`,
  'resolved-ts-safety.published': (region, store, ts, request, state) =>
    `Region ${region}：store ${store} 为请求 ${request} 发布 resolved ts ${formatTs(ts)}：${state}`,
  'resolved-ts-safety.sent': (region, store, key, ts, request, state) =>
    `Region ${region}：store ${store} 为请求 ${request} 发送 ${formatTs(ts)} 的键 ${key}：${state}`,
  'subscription.unknown': '它从未订阅',
  'subscription.scanning': '它的扫描尚未完成',
  'subscription.initialized': '这是第二次',
  'subscription.ended': '它已结束',
  'subscription.resolved': (ts) => `已发布过 resolved ts ${formatTs(ts)}`,

  'resolved-ts-quorum.no-majority': (region, store, ts, grantedAt, agreedAt) =>
    `Region ${region}：store ${store} 发布了 ${formatMoment(grantedAt)} 发放的 resolved ts ${formatTs(ts)}，` +
    `但在这个 epoch 多数派${agreedAt < 0 ? '从未视它为 leader' : `最后一次视它为 leader 是在 ${formatMoment(agreedAt)}`}`,

  'resolved-ts-progress.never-told': (region, store, sinceUs, request) =>
    `Region ${region} 已离开 store ${store} ${formatDuration(sinceUs)}，但请求 ${request} 的订阅者从未得知`,
  'resolved-ts-progress.stands-still': (region, store, sinceUs) =>
    `Region ${region}：它在 store ${store} 上的 resolved ts 已 ${formatDuration(sinceUs)} 没有上升，尽管 leader 在提交写并取得时间戳`,
  'resolved-ts-progress.dead-lock': (region, startTs, key, store, sinceUs) =>
    `Region ${region}：事务 ${formatTs(startTs)} 在 ${key} 上的锁拖住它在 store ${store} 上的 resolved ts，尽管它已过期 ${formatDuration(sinceUs)}`,

  'snapshot-cut.out-of-order': (region, request, store, key, ts, skipped, skippedTs) =>
    `${sent(region, request, store, key, ts)}，先于日志中排在它前面的 ${formatTs(skippedTs)} 的键 ${skipped}`,
  'snapshot-cut.before-snapshot': (...row) => `${sent(...row)}，来自流，而快照尚未取得`,
  'snapshot-cut.sent-again': (...row) => `${sent(...row)}，来自流，尽管它在快照之内或已发送过`,
  'snapshot-cut.not-sent': (region, request, store, resolved, key, ts) =>
    `Region ${region}：store ${store} 为请求 ${request} 发布 resolved ts ${formatTs(resolved)}，却没有发送过 ${formatTs(ts)} 的键 ${key}`,

  'sink-memory.over-quota': (store, used, quota) =>
    `Store ${store} 为不接收的 capture 保留 ${used} 字节，配额是 ${quota}`,
  'sink-memory.of-target': (capture, changefeed, used, quota) =>
    `${capture} 为 ${changefeed} 的目标保留 ${used} 字节，配额是 ${quota}`,
  'downstream-equality.not-restored': (backupTs, key, ts) =>
    `备份据说完整到 ${formatTs(backupTs)}，但恢复之后下游集群缺少 ${formatTs(ts)} 的 ${key}`,
  'store-id.outdated': (region, capture, gone, store) =>
    `${capture} 向 ${gone} 请求 Region ${region} 已有一秒，而那个地址现在属于 store ${store}。`,
  'no-loop.came-back': (key, copiedTs, ts) =>
    `一个 changefeed 在 ${formatTs(copiedTs)} 写入 ${key}，另一个在 ${formatTs(ts)} 又把它带了回去。`,
  'redo-coverage.outrun': (changefeed, key, ts, durable) =>
    `${formatTs(ts)} 的 ${key} 已在下游，但 ${changefeed} 的 redo log 只到 ${formatTs(durable)}`,
  'redo-coverage.lacks': (changefeed, key, ts, durable) =>
    `${changefeed} 的 redo log 据说到 ${formatTs(durable)}，但没有文件含有 ${formatTs(ts)} 的 ${key}`,
  'redo-coverage.ddl-early': (changefeed, verb, table, ts, checkpoint) =>
    `${table} 上 ${formatTs(ts)} 的 ${verb} 已发往下游，但 ${changefeed} 的 redo log 的 checkpoint 是 ${formatTs(checkpoint)}`,
  'redo-coverage.deleted': (path, ts, checkpoint) =>
    `${path} 被删除，其中有 ${formatTs(ts)} 的一行，晚于 checkpoint ${formatTs(checkpoint)}`,
  'watermark-order.ahead': (changefeed, checkpoint, resolved) =>
    `Changefeed ${changefeed}：checkpoint ${formatTs(checkpoint)} 超过了它的 resolved ts ${formatTs(resolved)}`,
  'watermark-order.went-back': (changefeed, watermark, before, now) =>
    `Changefeed ${changefeed}：它的 ${watermark} 从 ${formatTs(before)} 退回到 ${formatTs(now)}`,
  'point-in-time.schema': (upstreamTs, verb, table, ts) =>
    `据称下游等于上游在 ${formatTs(upstreamTs)} 的样子，但它${ts > upstreamTs ? '已有' : '缺少'} ${table} 上 ${formatTs(ts)} 的 ${verb}`,
  'point-in-time.differs': (upstreamTs, key, more) =>
    `据称下游集群等于上游在 ${formatTs(upstreamTs)} 的样子，但 ${key}${more === 0 ? '' : ` 与另外 ${more} 个键`} 不是`,
  'sink-order.beyond-resolved': (capture, key, ts, span, resolved) =>
    `${capture} 在 span ${span} 写入 ${formatTs(ts)} 对键 ${key} 的变更，而其 resolved ts 是 ${formatTs(resolved)}`,
  'sink-order.older': (capture, key, ts, span, newest) =>
    `${capture} 在 span ${span} 写入 ${formatTs(ts)} 对键 ${key} 的变更，晚于 ${formatTs(newest)} 的那个`,
  'single-writer.former-holder': (capture, key, sourceTs, span, holder, since) =>
    `${capture} 在 ${span} 写入上游于 ${formatTs(sourceTs)} 变更的键 ${key}，而自 ${formatMoment(since)} 起写它的是 ${holder}`,

  'owner-writes.former-owner': (process, checkpoint, changefeed, owner) =>
    `${process} 把 ${changefeed} 的 checkpoint ${formatTs(checkpoint)} 写入 etcd，尽管 ${owner} 在它之后成为 owner 并在那里写`,
  'owner-writes.went-back': (changefeed, before, checkpoint, process) =>
    `etcd 中 ${changefeed} 的 checkpoint 从 ${formatTs(before)} 退回 ${formatTs(checkpoint)}，由 ${process} 写入`,
  'gc-safe-point.value-gone': (store, key, ts, safePoint) =>
    `Store ${store} 回收了 ${key} 在 ${formatTs(ts)} 的值，但安全点 ${formatTs(safePoint)} 上的读仍然需要它`,
  'gc-safe-point.collected': (region, changefeed, store, checkpoint, safePoint) =>
    `Region ${region}：${changefeed} 在 store ${store} 上从 ${formatTs(checkpoint)} 起订阅，但 ${formatTs(safePoint)} 及之前的版本可能已被回收`,

  'target-completeness.lacks': (changefeed, checkpoint, key, ts, more) =>
    `Changefeed ${changefeed} 发布了 checkpoint ${formatTs(checkpoint)}，但其目标缺少键 ${key} 在 ${formatTs(ts)} 的变更${more === 0 ? '' : `，另有 ${more} 个`}`,
  'checkpoint-soundness.lacks': (changefeed, checkpoint, key, ts, instead, more) =>
    `Changefeed ${changefeed} 发布了 checkpoint ${formatTs(checkpoint)}，但下游集群缺少写于 ${formatTs(ts)} 的键 ${key}：${instead}${more === 0 ? '' : `，还有 ${more} 个`}`,
  'instead.nothing': '那里什么也没有',
  'instead.unknown-value': '那里有一个来历不明的值',
  'instead.version': (ts) => `那里是它 ${formatTs(ts)} 的版本`,

  'downstream-equality.differs': (different, keys, missing, stale, extra, example) => {
    const parts = [
      ...(missing > 0 ? [`缺少 ${missing} 个`] : []),
      ...(stale > 0 ? [`过时 ${stale} 个`] : []),
      ...(extra > 0 ? [`多出 ${extra} 个`] : []),
    ];
    return `全部复制之后，下游集群的 ${keys} 个键中有 ${different} 个不同：${parts.join('，')}；${example}`;
  },
  'difference.missing': (key, ts) => `上游写于 ${formatTs(ts)} 的键 ${key} 不在`,
  'difference.extra': (key) => `键 ${key} 不该在那里`,
  'difference.stale': (key, ts, shown) =>
    `上游写于 ${formatTs(ts)} 的键 ${key} 显示的是 ${formatTs(shown)} 的版本`,
};

function sent(region: number, request: number, store: number, key: string, ts: Ts): string {
  return `Region ${region}：store ${store} 为请求 ${request} 发送 ${formatTs(ts)} 的键 ${key}`;
}
