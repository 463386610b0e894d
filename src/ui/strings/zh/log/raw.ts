import type { RawEvent } from '../../../../model/events/raw.ts';
import { formatDuration } from '../../../../model/time.ts';
import type { EventOf } from '../../../../model/trace.ts';
import { formatBoundary, shortValue } from '../../../../model/words/formats.ts';
import type { LogLinesFor } from '../../../../model/words/log/lines.ts';

export const rawLines: LogLinesFor<RawEvent['kind']> = {
  'client.invoked': (event, n) => `${n.process(event.client)} 开始 ${operation(event)}`,
  'client.scan-began': ({ client, from, to, limit, reverse }, n) =>
    `${n.process(client)} 开始${reverse ? '反向' : ''}扫描，从 ${formatBoundary(from, 'start')} 到 ${formatBoundary(to, 'end')}，最多 ${limit} 个 key`,
  'client.scanned': ({ client, regionCount, keys, latencyUs }, n) =>
    `${n.process(client)}：对 ${regionCount} 个 Region 的扫描返回 ${keys.length} 个 key，用时 ${formatDuration(latencyUs)}`,
  'client.scan-failed': ({ client, error }, n) => `${n.process(client)}：扫描失败：${error}`,
  'client.acked': (event, n) =>
    `${n.process(event.client)}：${outcome(event)}，用时 ${formatDuration(event.latencyUs)}`,
  'client.failed': ({ client, op, key, error }, n) => `${n.process(client)}：${key} 的 ${op} 失败：${error}`,
  'client.unknown': ({ client, op, key, error }, n) =>
    `${n.process(client)}：${key} 的 ${op} 没有响应，结果未知：${error}`,
  'client.answered': ({ client, typed, answer }, n) => `${n.process(client)}：${typed} → ${answer}`,
  'client.retried': ({ client, request, attempt, error }, n) =>
    `${n.process(client)} 重试请求 ${request}，第 ${attempt} 次：${error}`,
  'workload.resumed': ({ client, workload }, n) => `${n.process(client)} 恢复负载“${workload}”`,
  'workload.loaded': ({ client, workload }, n) => `${n.process(client)} 已写入负载“${workload}”的初始数据`,
  'workload.finished': ({ client, workload, ts }, n) =>
    `${n.process(client)} 在 ${n.ts(ts)} 完成负载“${workload}”`,
  'raw.proposed': ({ region, store, value, key, ts, index, term }, n) =>
    `Region ${region}：store ${store} 提议 ${value === null ? 'delete' : 'put'} ${key}，时间戳 ${n.ts(ts)}，任期 ${term} 的第 ${index} 条`,
  'raw.locked': ({ region, store, ts }, n) =>
    `Region ${region}：store ${store} 上有未完成的写入，resolved ts 必须小于 ${n.ts(ts)}`,
  'raw.stamped': ({ region, store, request, ts }, n) =>
    `Region ${region}：store ${store} 给请求 ${request} 的写入分配时间戳 ${n.ts(ts)}`,
  'raw.unlocked': ({ region, store, ts }, n) =>
    `Region ${region}：store ${store} 释放 ${n.ts(ts)} 的写入持有的内存锁`,
  'raw.expired': ({ store, key, ts }, n) => `Store ${store} 视 ${key} 为不存在：${n.ts(ts)} 的版本已过期`,
  'raw.refused': ({ region, store, request, error }) =>
    `Region ${region}：store ${store} 拒绝请求 ${request}：${error}`,
};

const EMPTY_VALUE_TEXT = '空';

function operation({ op, key, value, expected }: EventOf<'client.invoked'>): string {
  const writtenValue = shortValue(value, EMPTY_VALUE_TEXT);
  if (op === 'cas') return `cas ${key}: ${shortValue(expected ?? null, EMPTY_VALUE_TEXT)} → ${writtenValue}`;
  return op === 'put' ? `put ${key} = ${writtenValue}` : `${op} ${key}`;
}

function outcome({ op, key, value, ts }: EventOf<'client.acked'>): string {
  const readValue = shortValue(value, EMPTY_VALUE_TEXT);
  if (op === 'get') return `读到 ${key} = ${readValue}`;
  if (op === 'cas' && ts === 0) return `${key} 的 cas 没有写入，当前值为 ${readValue}`;
  return `${key} 的 ${op} 得到确认`;
}
