import type { PdEvent } from '../../../../model/events/pd.ts';
import type { LogLinesFor } from '../../../../model/words/log/lines.ts';

export const pdLines: LogLinesFor<PdEvent['kind']> = {
  'tso.granted': ({ pd, to, count, last }, n) =>
    `${n.process(pd)} 给 ${n.process(to)} 分配 ${count} 个时间戳，最后一个是 ${n.ts(last)}`,
  'tso.window-saved': ({ pd, savedMs }, n) => `${n.process(pd)} 保存分配上限：时间戳可分配到 ${savedMs} ms`,
  'pd.elected': ({ pd, revision }, n) => `${n.process(pd)} 当选 PD leader，etcd revision ${revision}`,
  'pd.stepped-down': ({ pd, reason }, n) => `${n.process(pd)} 不再是 PD leader：${reason}`,
  'pd.operator-created': ({ region, pd, words }, n) =>
    `Region ${region}：${n.process(pd)} 创建 operator：${words}`,
  'pd.operator-finished': ({ region, words }) => `Region ${region}：operator 完成：${words}`,
  'pd.operator-cancelled': ({ region, pd, words, reason }, n) =>
    `Region ${region}：${n.process(pd)} 取消 operator：${words}（${reason}）`,
  'pd.store-state': ({ pd, store, state }, n) => {
    if (state === 'Tombstone')
      return `${n.process(pd)} 已迁空 store ${store}，状态变为 ${state}，不再提供服务`;
    if (state === 'Offline') return `${n.process(pd)} 开始下线 store ${store}，迁空之前状态为 ${state}`;
    return `${n.process(pd)} 取消下线 store ${store}`;
  },
  'pd.unsafe-recovery': ({ pd, words }, n) => `${n.process(pd)} 的 unsafe recovery：${words}`,
  'pd.resting': ({ pd, scheduler, reason }, n) => `${n.process(pd)} 的 ${scheduler} 未产生调度：${reason}`,
  'pd.service-safe-point': ({ pd, service, ts, min, refused }, n) =>
    refused
      ? `${n.process(pd)} 拒绝 ${service} 的 safe point ${n.ts(ts)}：${n.ts(min)} 及之前的版本可能已被回收`
      : `${n.process(pd)} 为 ${service} 保留 ${n.ts(ts)} 之后的所有版本`,
  'pd.gc-safe-point': ({ pd, ts }, n) => `${n.process(pd)} 把 GC safe point 推进到 ${n.ts(ts)}`,
  'gc.collected': ({ store, versions, safePoint }, n) =>
    `Store ${store} 回收 ${versions} 个旧版本，safe point 是 ${n.ts(safePoint)}`,
  'gc.rows-collected': ({ store, keys }) => `Store ${store} 回收 ${keys.join('、')} 的旧值`,
  'ts.flushed': ({ store, ts }, n) => `Store ${store} 丢弃缓存的时间戳，重新获取的时间戳从 ${n.ts(ts)} 开始`,
  'ts.flush-failed': ({ store, reason }) => `Store ${store} 取不到新的时间戳：${reason}`,
  'ts.led': ({ region, store, term, maxTs, clock }, n) =>
    `Region ${region}：store ${store} 在任期 ${term} 成为 leader，已知的最大时间戳为 ${n.ts(maxTs)}，时钟为 ${n.ts(clock)}`,
  'ts.synced': ({ region, store, term }) =>
    `Region ${region}：store ${store} 已有新的时间戳，在任期 ${term} 接受写入`,
};
