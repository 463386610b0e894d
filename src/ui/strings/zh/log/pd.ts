import type { PdEvent } from '../../../../model/events/pd.ts';
import { formatTs } from '../../../../model/ts.ts';
import type { LogLinesFor } from '../../../../model/words/log/lines.ts';

export const pdLines: LogLinesFor<PdEvent['kind']> = {
  'tso.granted': ({ pd, to, count, last }) =>
    `${pd} 给 ${to} 分配 ${count} 个时间戳，最后一个是 ${formatTs(last)}`,
  'tso.window-saved': ({ pd, savedMs }) => `${pd} 保存分配上限：时间戳可分配到 ${savedMs} ms`,
  'pd.elected': ({ pd, revision }) => `${pd} 当选 PD leader，etcd revision ${revision}`,
  'pd.stepped-down': ({ pd, reason }) => `${pd} 不再是 PD leader：${reason}`,
  'pd.operator-created': ({ region, pd, words }) => `Region ${region}：${pd} 创建 operator：${words}`,
  'pd.operator-finished': ({ region, words }) => `Region ${region}：operator 完成：${words}`,
  'pd.operator-cancelled': ({ region, pd, words, reason }) =>
    `Region ${region}：${pd} 取消 operator：${words}（${reason}）`,
  'pd.store-state': ({ pd, store, state }) => {
    if (state === 'Tombstone') return `${pd} 已迁空 store ${store}，状态变为 ${state}，不再提供服务`;
    if (state === 'Offline') return `${pd} 开始下线 store ${store}，迁空之前状态为 ${state}`;
    return `${pd} 取消下线 store ${store}`;
  },
  'pd.unsafe-recovery': ({ pd, words }) => `${pd} 的 unsafe recovery：${words}`,
  'pd.resting': ({ pd, scheduler, reason }) => `${pd} 的 ${scheduler} 未产生调度：${reason}`,
  'pd.service-safe-point': ({ pd, service, ts, min, refused }) =>
    refused
      ? `${pd} 拒绝 ${service} 的 safe point ${formatTs(ts)}：${formatTs(min)} 及之前的版本可能已被回收`
      : `${pd} 为 ${service} 保留 ${formatTs(ts)} 之后的所有版本`,
  'pd.gc-safe-point': ({ pd, ts }) => `${pd} 把 GC safe point 推进到 ${formatTs(ts)}`,
  'gc.collected': ({ store, versions, safePoint }) =>
    `Store ${store} 回收 ${versions} 个旧版本，safe point 是 ${formatTs(safePoint)}`,
  'gc.rows-collected': ({ store, keys }) => `Store ${store} 回收 ${keys.join('、')} 的旧值`,
  'ts.flushed': ({ store, ts }) => `Store ${store} 丢弃缓存的时间戳，重新获取的时间戳从 ${formatTs(ts)} 开始`,
  'ts.flush-failed': ({ store, reason }) => `Store ${store} 取不到新的时间戳：${reason}`,
  'ts.led': ({ region, store, term, maxTs, clock }) =>
    `Region ${region}：store ${store} 在任期 ${term} 成为 leader，已知的最大时间戳为 ${formatTs(maxTs)}，时钟为 ${formatTs(clock)}`,
  'ts.synced': ({ region, store, term }) =>
    `Region ${region}：store ${store} 已有新的时间戳，在任期 ${term} 接受写入`,
};
