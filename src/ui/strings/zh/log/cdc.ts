import type { CdcEvent } from '../../../../model/events/cdc.ts';
import type { RegionId } from '../../../../model/ids.ts';
import { formatByteCount, formatKeyRange } from '../../../../model/words/formats.ts';
import type { LogLinesFor } from '../../../../model/words/log/lines.ts';

export const cdcLines: LogLinesFor<CdcEvent['kind']> = {
  'cdc.subscribed': (event, n) =>
    `Region ${event.region}：${n.process(event.capture)} 在 store ${event.store} 订阅 ${formatKeyRange(event)}，从 ${n.ts(event.checkpointTs)} 起`,
  'cdc.snapshot-taken': ({ region, store, requestId, index }) =>
    `Region ${region}：store ${store} 在第 ${index} 条处为请求 ${requestId} 的增量扫描获取快照`,
  'cdc.initialized': ({ region, store, requestId, rows }) =>
    `Region ${region}：store ${store} 为请求 ${requestId} 扫描了 ${rows} 行，开始推送实时变更`,
  'cdc.sent': ({ region, store, op, key, ts, from }, n) =>
    `Region ${region}：store ${store} 发送 ${n.ts(ts)} 对 ${key} 的 ${op}${scanned(from)}`,
  'cdc.sent-txn': ({ region, store, what, key, startTs, from }, n) =>
    `Region ${region}：store ${store} 发送事务 ${n.ts(startTs)} 对 ${key} 的 ${what}${scanned(from)}`,
  'cdc.resolved': ({ store, ts, regions }, n) =>
    `Store ${store} 为 ${listed(regions)} 发布 resolved ts ${n.ts(ts)}`,
  'cdc.unsubscribed': ({ region, store, requestId }) =>
    `Region ${region}：请求 ${requestId} 在 store ${store} 上取消订阅`,
  'cdc.sink-memory': ({ store, used, quota }) =>
    `Store ${store}：${formatByteCount(quota, '字节')} 配额中有 ${formatByteCount(used, '字节')} 等待发送给 capture`,
  'cdc.error': ({ region, store, requestId, error }) =>
    `Region ${region}：store ${store} 结束请求 ${requestId} 的订阅：${error}`,
};

function scanned(from: 'scan' | 'delta'): string {
  return from === 'scan' ? '，来自扫描' : '';
}

function listed(regions: readonly RegionId[]): string {
  return regions.length <= 4 ? `Region ${regions.join('、')}` : `${regions.length} 个 Region`;
}
