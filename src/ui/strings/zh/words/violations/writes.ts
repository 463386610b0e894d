import type { RegionId, StoreId } from '../../../../../model/ids.ts';
import type { Names } from '../../../../../model/names.ts';
import { formatDuration } from '../../../../../model/time.ts';
import type { Ts } from '../../../../../model/ts.ts';
import { quoted } from '../../../../../model/words/formats.ts';
import type { TranslationsFor } from '../../../../../model/words/statement.ts';
import type { TsFloorSentences, WriteViolations } from '../../../../../model/words/violations/writes.ts';

export const writesZh: TranslationsFor<WriteViolations & TsFloorSentences> = {
  'tso-monotonic.granted-again': (pd, to, from, before, last) => (n) =>
    `${n.process(pd)} 从 ${n.ts(from)} 起给 ${n.process(to)} 分配时间戳，但 ${n.process(before)} 已分配过 ${n.ts(last)}`,
  'tso-single-issuer.deposed': (pd, to, elected) => (n) =>
    `${n.process(pd)} 给 ${n.process(to)} 分配时间戳，但 ${n.process(elected)} 已接任 leader 并开始分配`,
  'tso-window.bound-fell': (pd, savedMs, before, beforeMs) => (n) =>
    `${n.process(pd)} 把时间戳上限保存为 ${savedMs} ms，但 ${n.process(before)} 之前保存的是 ${beforeMs} ms`,
  'tso-window.not-saved': (pd, last, savedMs) => (n) =>
    `${n.process(pd)} 分配了 ${n.ts(last)}，但保存的上限只覆盖 ${savedMs} ms 以下的时间戳`,
  'provider-order.went-back': (store, ts, floor) => (n) => `Store ${store} 分配了 ${n.ts(ts)}，但${floor}`,
  'floor.handed-out': (ts) => (n) => `此前已分配过 ${n.ts(ts)}`,
  'floor.flushed': (ts) => (n) => `刷新后获取的是从 ${n.ts(ts)} 起的时间戳`,
  'floor.flush-failed': (cached) => (n) => `刷新已失败，${n.ts(cached)} 及之前的时间戳都是刷新前缓存的`,
  'write-availability.refused': (store, sinceUs) =>
    `PD 不可用 ${formatDuration(sinceUs)} 后，store ${store} 仅因时间戳用尽就拒绝了写入`,

  'stamped-under-leadership.not-leader':
    (...write) =>
    (n) =>
      `${stamped(n, ...write)}该 store 不是该 Region 的 leader`,
  'stamped-under-leadership.not-synced':
    (...write) =>
    (n) =>
      `${stamped(n, ...write)}时间戳尚未同步`,
  'stamped-under-leadership.earlier-term': (region, key, ts, store, term, stampedIn) => (n) =>
    `${stamped(n, region, key, ts, store, term)}还是任期 ${stampedIn}，此后 leader 可能已切换过`,
  'region-max-ts.clock-behind': (region, store, clock, key, written) => (n) =>
    `Region ${region}：store ${store} 成为 leader 时，时钟为 ${n.ts(clock)}，但 key ${key} 已写于 ${n.ts(written)}`,

  'causality.earlier': (key, ts, store, acknowledged) => (n) =>
    `key ${key}：一次写入${store === 0 ? '' : `在 store ${store} 上`}取得时间戳 ${n.ts(ts)}，但在该写入开始前，时间戳为 ${n.ts(acknowledged)} 的写入已得到确认`,
  'read-your-writes.never-written': (key, client, value) => (n) =>
    `key ${key}：${n.process(client)} 读到${show(value)}，但没有客户端写入过该值`,
  'read-your-writes.older': (key, client, value, written, ts) => (n) =>
    `key ${key}：${n.process(client)} 读到${show(value)}，但 ${n.ts(ts)} 的${show(written)}在读请求开始之前已得到确认`,
  'scan-sees-writes.too-many': (client, keys, limit) => (n) =>
    `${n.process(client)} 的一次扫描返回 ${keys} 个 key，而 limit 为 ${limit}`,
  'scan-sees-writes.outside': (client, key) => (n) =>
    `${n.process(client)} 的一次扫描返回了范围之外的 key ${key}`,
  'scan-sees-writes.out-of-order': (client, key) => (n) =>
    `${n.process(client)} 的一次扫描乱序或重复返回 key ${key}`,
  'scan-sees-writes.never-held': (client, key) => (n) =>
    `${n.process(client)} 的一次扫描返回 key ${key} 时，给出了扫描期间从未出现过的值`,
  'scan-sees-writes.left-out': (client, key) => (n) =>
    `${n.process(client)} 的一次扫描漏掉了一直存在的 key ${key}`,

  'linearizability.read': (key, client, value, others) => (n) =>
    `key ${key}：${n.process(client)} 读到${show(value)}，${unexplained(others)}`,
  'linearizability.swapped': (key, value, others) =>
    `key ${key}：写入${show(value)}的 CAS 返回成功，${unexplained(others)}`,
  'linearizability.not-swapped': (key, value, seen, others) =>
    `key ${key}：写入${show(value)}的 CAS 返回的当前值是${show(seen)}，${unexplained(others)}`,
  'linearizability.acknowledged': (key, op, others) =>
    `key ${key}：一次 ${op} 得到确认，${unexplained(others)}`,

  'version-uniqueness.twice': (key, ts, entry, region, otherEntry, otherRegion, same) => (n) =>
    `key ${key}：两个提议都在 ${n.ts(ts)} 生效，即 Region ${otherRegion} 的第 ${otherEntry} 条和 Region ${region} 的第 ${entry} 条` +
    (same === 1 ? '，值相同' : '，结果取决于读哪个副本'),
  'cas-chain.earlier': (key, value, before, ts, beforeTs) => (n) =>
    `key ${key}：写入${show(value)}的 CAS 在写入${show(before)}的 CAS 之后生效，时间戳 ${n.ts(ts)} 却小于 ${n.ts(beforeTs)}，客户端永远读不到新值`,
  'cas-chain.broken': (key, value, ts, expected, before) => (n) =>
    `key ${key}：${n.ts(ts)} 写入${show(value)}的 CAS 期望旧值为${show(expected)}，但上一次 CAS 写入的是${show(before)}`,

  'key-guard.no-lock': (region, request, store, ts) => (n) =>
    `Region ${region}：store ${store} 上的请求 ${request} 的数据时间戳为 ${n.ts(ts)}，而该 store 没有持有对应的内存锁`,
  'key-guard.lock-not-earlier': (region, request, store, ts) => (n) =>
    `Region ${region}：store ${store} 上的请求 ${request} 的数据时间戳为 ${n.ts(ts)}，与内存锁的时间戳相同，resolved ts 可能推进到该值`,
  'key-guard.dropped-early': (region, store, request, ts) => (n) =>
    `Region ${region}：store ${store} 在 ${n.ts(ts)} 的写入 apply 或被拒绝之前就释放了请求 ${request} 的内存锁`,
};

function show(value: string | null): string {
  return quoted(value, '空');
}

function stamped(n: Names, region: RegionId, key: string, ts: Ts, store: StoreId, term: number): string {
  return `Region ${region}：key ${key} 上时间戳为 ${n.ts(ts)} 的写入在任期 ${term} 进入 store ${store} 的日志，但分配时间戳时`;
}

function unexplained(others: number): string {
  return `该操作与另外 ${others} 个并发操作无论怎样排序都无法解释`;
}
