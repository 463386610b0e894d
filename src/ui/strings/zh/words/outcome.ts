import { RAW_IDS } from '../../../../model/names.ts';
import { formatCount, kilobytes, formatRoundedMs } from '../../../../model/words/amounts.ts';
import { countOfRegions } from '../../../../model/words/outcome.ts';
import type { RegionIdsOrCount, OutcomeSentences } from '../../../../model/words/outcome.ts';
import type { TranslationsFor } from '../../../../model/words/statement.ts';

export function regionsNamedZh(regions: RegionIdsOrCount, names = RAW_IDS): string {
  if (typeof regions === 'number' || regions.length > 4)
    return `${formatCount(countOfRegions(regions))} 个 Region`;
  return regions.length === 1 ? regions.map(names.region).join() : `Region ${regions.join('、')}`;
}

export const outcomeZh: TranslationsFor<OutcomeSentences> = {
  'delivery.gave-up': (why, error) => `${why}；最后一个错误：${error}`,
  'delivery.source-removed': (changefeed) => `changefeed ${changefeed} 已被删除`,
  'delivery.source-unreadable': (changefeed) => `changefeed ${changefeed} 的 sink 已更改，视图无法读取`,
  'name.second-cluster': '下游集群',
  'name.changefeed': (id) => `changefeed ${id} `,
  'effect.readGap': (reader, ms, otherMs) =>
    ms === 0
      ? `读客户端“${reader}”避免了 ${formatRoundedMs(otherMs)} 的中断`
      : `读客户端“${reader}”有 ${formatRoundedMs(ms)} 没有得到响应${otherMs === 0 ? '' : `，而不是 ${formatRoundedMs(otherMs)}`}`,
  'effect.failedReads': (reader, count, other) =>
    `读客户端“${reader}”有 ${formatCount(count)} 次读失败，而不是 ${formatCount(other)} 次`,
  'effect.missedReads': (reader, count, other) =>
    `读客户端“${reader}”${count > other ? '少' : '多'}得到 ${formatCount(count + other)} 次响应`,
  'effect.readLatency': (reader, ms, otherMs) =>
    `读客户端“${reader}”的读请求平均耗时 ${formatRoundedMs(ms)}，而不是 ${formatRoundedMs(otherMs)}`,
  'effect.readBytes': (reader, bytes, other) =>
    `读客户端“${reader}”每次读跨可用区传输 ${kilobytes(bytes)}，而不是 ${kilobytes(other)}`,

  'outcome.nothing-yet': '还没有开始运行。',
  'outcome.no-writes': '没有发生写入。',
  'outcome.all-answered': (count, slowestMs) =>
    `${formatCount(count)} 次写入全部返回，最长耗时 ${formatRoundedMs(slowestMs)}。`,
  'outcome.answered-in-the-end': (count) => `${formatCount(count)} 次写入最终都已返回。`,
  'outcome.failed': (failed, offered) =>
    `${formatCount(offered)} 次写入中有 ${formatCount(failed)} 次失败或超时。`,
  'outcome.silent': (regions, ms) =>
    `${countOfRegions(regions) === 0 ? '' : `${regionsNamedZh(regions)} `}已有 ${formatRoundedMs(ms)} 没有写入返回。`,
  'outcome.silent-twice': (first, ms, second, otherMs) =>
    `${regionsNamedZh(first)} 已有 ${formatRoundedMs(ms)} 没有写入返回，${regionsNamedZh(second)} 已有 ${formatRoundedMs(otherMs)}。`,
  'outcome.gap-open': (regions, ms) =>
    `${countOfRegions(regions) === 0 ? '写入' : `${regionsNamedZh(regions)} `}服务仍未恢复，最长已中断 ${formatRoundedMs(ms)}。`,
  'outcome.locked': (key, ms, isOver) => (n) =>
    `有写入${isOver ? '曾' : '已'}等待${n.key(key)}上的锁 ${formatRoundedMs(ms)}。`,
  'outcome.gap-over': (regions, ms) =>
    `${countOfRegions(regions) === 0 ? '写入' : `${regionsNamedZh(regions)} `}服务曾中断，最长 ${formatRoundedMs(ms)}。`,
  'outcome.client-stopped': (ms) => `一个客户端已停止 ${formatRoundedMs(ms)}，不再发送请求。`,
  'outcome.down': (ms) => `写入已不可用 ${formatRoundedMs(ms)}。`,
  'outcome.back': (ms) => `服务在 ${formatRoundedMs(ms)} 后恢复。`,
  'outcome.waiting': (count, oldestMs) =>
    `${formatCount(count)} 次写入在等待，最长已等待 ${formatRoundedMs(oldestMs)}。`,
  'outcome.all-threads-wait': (threads) => `全部 ${threads} 个线程都在等待。`,
  'outcome.blocked': (threads) => `${threads} 个线程阻塞在读取或事务结束阶段。`,
  'outcome.reads-failed': (count) => `${formatCount(count)} 次读失败。`,
  'outcome.reads-stuck': (count) => `${formatCount(count)} 个读请求没有响应。`,
  'outcome.reads-answered': (count) =>
    count === 0 ? '没有读请求返回。' : `${formatCount(count)} 个读请求已返回。`,
  'outcome.readers-silent': (first, readers, ms) =>
    `${readers === 1 ? `读客户端“${first}”未收到响应，已持续` : `${readers} 个读客户端未收到响应，最长已持续`} ${formatRoundedMs(ms)}。`,
  'outcome.read-gap': (reader, fromMs, ms) =>
    `读客户端“${reader}”从 ${formatRoundedMs(fromMs)} 起曾有 ${formatRoundedMs(ms)} 没有得到响应。`,
  'outcome.lost': (count, isTransactions) =>
    `丢失了 ${formatCount(count)} ${isTransactions ? '个已确认的事务' : '次已确认的写入'}。`,

  'outcome.starting': (name) => `${name}还没有收到任何变更。`,
  'outcome.follows': (name, lagMs) => `${name}落后 ${formatRoundedMs(lagMs)}。`,
  'outcome.has-all': (name) => `${name}已同步全部变更。`,
  'outcome.behind': (name, lagMs, lacking, isOnlyProblem) =>
    `${isOnlyProblem ? '写入均已返回，但' : ''}${name}落后 ${formatRoundedMs(lagMs)}${lacking > 0 ? `，缺少 ${formatCount(lacking)} 个 key 的变更` : ''}。`,
  'outcome.in-error': (id, sinceMs, restarts, why) =>
    `changefeed ${id} 从 ${formatRoundedMs(sinceMs)} 起一直出错${restarts > 0 ? `，已重启 ${restarts} 次` : ''}：${why}。`,
  'outcome.stopped': (id, sinceMs, lagMs) =>
    `changefeed ${id} 从 ${formatRoundedMs(sinceMs)} 起暂停，落后 ${formatRoundedMs(lagMs)}。`,
  'outcome.has-failed': (id, sinceMs, why) =>
    `changefeed ${id} 在 ${formatRoundedMs(sinceMs)} 失败：${why}。`,
  'outcome.more-stuck': (count) => `另有 ${count} 个 changefeed 也未正常同步。`,
  'outcome.wrong': (name, keys) => `${name}本应已同步的 key 中，有 ${formatCount(keys)} 个数据不正确。`,
  'outcome.overtaken': (name, keys) =>
    `${name}有 ${formatCount(keys)} 个 key 落后于 checkpoint：扫描跳过了旧版本。`,
  'outcome.views-follow': (count, oldestMs) => `${count} 个视图最多落后 ${formatRoundedMs(oldestMs)}。`,
  'outcome.views-old': (count, oldestMs, changefeedsFollow) =>
    `${changefeedsFollow ? 'changefeed 同步正常，但 ' : ''}${count} 个视图已落后 ${formatRoundedMs(oldestMs)}。`,
  'outcome.views-stopped': (count, why) => `${count} 个视图已停止：${why}。`,
  'outcome.damage': (says) => `损坏：${says}。`,
  'outcome.not-judged': (says) => `未检查：${says}。`,
  'outcome.not-carried-out': (says, why, isWaiting) =>
    `“${says}”${isWaiting ? '尚未' : '没有'}执行：${why}。`,
  'outcome.discouraged': (says, why) => `“${says}”若作为新操作执行，将被拒绝：${why}。`,
};
