import type { RegionId, StoreId } from '../../../../../model/ids.ts';
import type { Names } from '../../../../../model/names.ts';
import { formatDuration, formatTimeToMs } from '../../../../../model/time.ts';
import type { Ts } from '../../../../../model/ts.ts';
import type { TranslationsFor } from '../../../../../model/words/statement.ts';
import type {
  CaptureViolations,
  DifferenceSentences,
  DownstreamFindingSentences,
  SubscriptionStates,
} from '../../../../../model/words/violations/capture.ts';

export const captureZh: TranslationsFor<
  CaptureViolations & SubscriptionStates & DownstreamFindingSentences & DifferenceSentences
> = {
  'resolved-ts-safety.late-write': (region, key, ts, store, publisher, resolved, published, at) => (n) =>
    `Region ${region}：store ${publisher} 已在 ${formatTimeToMs(at)} 为 Region ${published} 发布 resolved ts ${n.ts(resolved)}，之后 key ${key} 上时间戳为 ${n.ts(ts)} 的写入才在 store ${store} 生效`,
  'resolved-ts-safety.initialized': (region, store, request, state) =>
    `Region ${region}：store ${store} 对请求 ${request} 返回了 INITIALIZED，但${state}`,
  'resolved-ts-safety.published': (region, store, ts, request, state) => (n) =>
    `Region ${region}：store ${store} 为请求 ${request} 发布了 resolved ts ${n.ts(ts)}，但${state}`,
  'resolved-ts-safety.sent': (region, store, key, ts, request, state) => (n) =>
    `Region ${region}：store ${store} 为请求 ${request} 发送了 key ${key}（时间戳 ${n.ts(ts)}），但${state}`,
  'subscription.unknown': '该请求从未订阅',
  'subscription.scanning': '增量扫描尚未完成',
  'subscription.initialized': '此前已返回过一次',
  'subscription.ended': '订阅已结束',
  'subscription.resolved': (ts) => (n) => `此前已发布 resolved ts ${n.ts(ts)}`,

  'resolved-ts-quorum.no-majority': (region, store, ts, grantedAt, agreedAt) => (n) =>
    `Region ${region}：store ${store} 发布了 ${formatTimeToMs(grantedAt)} 分配的 resolved ts ${n.ts(ts)}，` +
    `但在该 epoch 下，多数派${agreedAt < 0 ? '从未确认其 leader 身份' : `最后一次确认其 leader 身份是在 ${formatTimeToMs(agreedAt)}`}`,

  'resolved-ts-progress.never-told': (region, store, sinceUs, request) =>
    `Region ${region} 已离开 store ${store} ${formatDuration(sinceUs)}，但请求 ${request} 的订阅方一直没有收到通知`,
  'resolved-ts-progress.stands-still': (region, store, sinceUs) =>
    `Region ${region}：leader 能正常提交写入和获取时间戳，但 store ${store} 上的 resolved ts 已有 ${formatDuration(sinceUs)} 没有推进`,
  'resolved-ts-progress.dead-lock': (region, startTs, key, store, sinceUs) => (n) =>
    `Region ${region}：事务 ${n.ts(startTs)} 在 ${key} 上的锁已过期 ${formatDuration(sinceUs)}，却仍阻塞着 store ${store} 上的 resolved ts`,

  'snapshot-cut.out-of-order': (region, request, store, key, ts, skipped, skippedTs) => (n) =>
    `${sent(n, region, request, store, key, ts)}，但日志中更靠前的 key ${skipped}（时间戳 ${n.ts(skippedTs)}）还未发送`,
  'snapshot-cut.before-snapshot':
    (...row) =>
    (n) =>
      `${sent(n, ...row)}，但推送这条实时变更时还未获取快照`,
  'snapshot-cut.sent-again':
    (...row) =>
    (n) =>
      `${sent(n, ...row)}，但这条实时变更已包含在快照中或已发送过`,
  'snapshot-cut.not-sent': (region, request, store, resolved, key, ts) => (n) =>
    `Region ${region}：store ${store} 为请求 ${request} 发布 resolved ts ${n.ts(resolved)}，却没有发送 key ${key}（时间戳 ${n.ts(ts)}）`,

  'sink-memory.over-quota': (store, used, quota) =>
    `Store ${store} 为未及时接收的 capture 缓存了 ${used} 字节，而配额为 ${quota}`,
  'sink-memory.of-target': (capture, changefeed, used, quota) => (n) =>
    `${n.process(capture)} 为 ${changefeed} 的下游缓存了 ${used} 字节，而配额为 ${quota}`,
  'downstream-equality.not-restored': (backupTs, key, ts) => (n) =>
    `备份应包含 ${n.ts(backupTs)} 之前的全部数据，但恢复之后下游集群缺少 ${n.ts(ts)} 的 ${key}`,
  'store-id.outdated': (region, capture, gone, store) => (n) =>
    `请求已被拒绝 1 秒，${n.process(capture)} 仍在向 ${n.process(gone)} 请求 Region ${region}，而该地址已属于 store ${store}。`,
  'no-loop.came-back': (key, copiedTs, ts) => (n) =>
    `一个 changefeed 在 ${n.ts(copiedTs)} 写入 ${key}，另一个在 ${n.ts(ts)} 又将其同步了回去。`,
  'redo-coverage.outrun': (changefeed, key, ts, durable) => (n) =>
    `${n.ts(ts)} 的 ${key} 已在下游，但 ${changefeed} 的 redo log 只到 ${n.ts(durable)}`,
  'redo-coverage.lacks': (changefeed, key, ts, durable) => (n) =>
    `${changefeed} 的 redo log 声称已写到 ${n.ts(durable)}，但没有文件包含 ${n.ts(ts)} 的 ${key}`,
  'redo-coverage.ddl-early': (changefeed, verb, table, ts, checkpoint) => (n) =>
    `${table} 上 ${n.ts(ts)} 的 ${verb} 已发往下游，但 ${changefeed} 的 redo log 的 checkpoint 是 ${n.ts(checkpoint)}`,
  'redo-coverage.deleted': (path, ts, checkpoint) => (n) =>
    `${path} 被删除，其中有 ${n.ts(ts)} 的一行，晚于 checkpoint ${n.ts(checkpoint)}`,
  'watermark-order.ahead': (changefeed, checkpoint, resolved) => (n) =>
    `Changefeed ${changefeed}：checkpoint ${n.ts(checkpoint)} 超过了 resolved ts ${n.ts(resolved)}`,
  'watermark-order.went-back': (changefeed, watermark, before, now) => (n) =>
    `Changefeed ${changefeed}：${watermark} 从 ${n.ts(before)} 退回到 ${n.ts(now)}`,
  'point-in-time.schema': (upstreamTs, verb, table, ts) => (n) =>
    `下游应与上游在 ${n.ts(upstreamTs)} 的状态一致，却${ts > upstreamTs ? '多执行了' : '缺少'} ${table} 上的 ${verb}（${n.ts(ts)}）`,
  'point-in-time.differs': (upstreamTs, key, more) => (n) =>
    `下游应与上游在 ${n.ts(upstreamTs)} 的状态一致，但 ${key} ${more === 0 ? '' : `和另外 ${more} 个 key`}不一致`,
  'sink-order.beyond-resolved': (capture, key, ts, span, resolved) => (n) =>
    `${n.process(capture)} 在 span ${span} 写入了 key ${key} 在 ${n.ts(ts)} 的变更，而 resolved ts 只到 ${n.ts(resolved)}`,
  'sink-order.older': (capture, key, ts, span, newest) => (n) =>
    `${n.process(capture)} 在 span ${span} 先写入了 ${n.ts(newest)} 的变更，之后才写入 key ${key} 在 ${n.ts(ts)} 的变更`,
  'single-writer.former-holder': (capture, key, sourceTs, span, holder, since) => (n) =>
    `${n.process(capture)} 在 ${span} 写入上游于 ${n.ts(sourceTs)} 变更的 key ${key}，但该 span 自 ${formatTimeToMs(since)} 起已由 ${n.process(holder)} 写入`,

  'owner-writes.former-owner': (process, checkpoint, changefeed, owner) => (n) =>
    `${n.process(process)} 把 ${changefeed} 的 checkpoint ${n.ts(checkpoint)} 写入 etcd，但 ${n.process(owner)} 已接任 owner 并开始写入 etcd`,
  'owner-writes.went-back': (changefeed, before, checkpoint, process) => (n) =>
    `etcd 中 ${changefeed} 的 checkpoint 从 ${n.ts(before)} 退回 ${n.ts(checkpoint)}，由 ${n.process(process)} 写入`,
  'gc-safe-point.value-gone': (store, key, ts, safePoint) => (n) =>
    `Store ${store} 回收了 ${key} 在 ${n.ts(ts)} 的值，但 safe point ${n.ts(safePoint)} 上的读请求仍需要该版本`,
  'gc-safe-point.collected': (region, changefeed, store, checkpoint, safePoint) => (n) =>
    `Region ${region}：${changefeed} 在 store ${store} 上从 ${n.ts(checkpoint)} 起订阅，但 ${n.ts(safePoint)} 及之前的版本可能已被回收`,

  'target-completeness.lacks': (changefeed, checkpoint, key, ts, more) => (n) =>
    `Changefeed ${changefeed} 发布了 checkpoint ${n.ts(checkpoint)}，但其下游缺少 key ${key} 在 ${n.ts(ts)} 的变更${more === 0 ? '' : `，另有 ${more} 个`}`,
  'checkpoint-soundness.lacks': (changefeed, checkpoint, key, ts, instead, more) => (n) =>
    `Changefeed ${changefeed} 发布了 checkpoint ${n.ts(checkpoint)}，但下游集群缺少写于 ${n.ts(ts)} 的 key ${key}：${instead}${more === 0 ? '' : `，还有 ${more} 个`}`,
  'instead.nothing': '下游没有该 key',
  'instead.unknown-value': '下游的值来源不明',
  'instead.version': (ts) => (n) => `下游仍是 ${n.ts(ts)} 的版本`,

  'downstream-equality.spoiled': (changefeed, difference) =>
    `对下游集群的一次写入使 ${changefeed} 的 checkpoint 已越过的 key 出错：${difference}`,
  'downstream-equality.differs': (different, keys, missing, stale, extra, example) => {
    const parts = [
      ...(missing > 0 ? [`缺少 ${missing} 个`] : []),
      ...(stale > 0 ? [`过时 ${stale} 个`] : []),
      ...(extra > 0 ? [`多出 ${extra} 个`] : []),
    ];
    return `已没有在途的变更，但下游集群的 ${keys} 个 key 中有 ${different} 个不一致：${parts.join('，')}；${example}`;
  },
  'difference.missing': (key, ts) => (n) => `上游写于 ${n.ts(ts)} 的 key ${key} 缺失`,
  'difference.extra': (key) => `key ${key} 不应存在`,
  'difference.stale': (key, ts, shown) => (n) =>
    `上游写于 ${n.ts(ts)} 的 key ${key} 在下游仍是 ${n.ts(shown)} 的版本`,
};

function sent(n: Names, region: RegionId, request: number, store: StoreId, key: string, ts: Ts): string {
  return `Region ${region}：store ${store} 为请求 ${request} 发送了 key ${key}（时间戳 ${n.ts(ts)}）`;
}
