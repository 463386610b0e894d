import type { Strings } from '../../index.ts';
import { formatRoundedMs } from '../../../../model/words/amounts.ts';
import { bytes, formatCount } from '../../format.ts';

export const outcome: Strings['outcome'] = {
  title: '这次运行的结果',
  results: { broken: '违反不变量', degraded: '已降级', unjudged: '未检查' },
  ok: (judged) => `正常 · ${judged} 项检查通过`,
  waiting: {
    'waiter.writes': '写入在等待',
    'waiter.reader': '读取在等待',
    'waiter.changefeed': 'changefeed 在等待',
    'waiter.view': '视图在等待',
    'waiter.command': '命令在等待',
  },
  unavailable: '写入不可用',
  notBegun: '还没有开始运行',
  parts: {
    safety: '安全性',
    service: '服务',
    reads: '读',
    delivery: '同步',
    waiting: '等待',
    notJudged: '未检查',
    commands: '命令',
  },
  held: (judged) => (judged === 0 ? '还没有检查得出结论。' : `${judged} 项检查全部通过。`),
  possibleCause: (time, command) => `可能的原因（${time}）：${command}。`,
  violated: (title) => `未通过：${title}。`,
  unnoticed: '客户端和下游都没有察觉。',
  withoutService: (ms, ofMs) => `${formatRoundedMs(ofMs)} 中有 ${formatRoundedMs(ms)} 写入不可用。`,
  noDelivery: '没有正在运行的 changefeed 或视图。',
  allJudged: '没有遗漏。',
  troubles: {
    broken: '此前已违反了一个不变量。',
    clientStopped: (sinceMs) => `一个客户端从 ${formatRoundedMs(sinceMs)} 起已停止。`,
    stalled: (sinceMs, isAll) => `${isAll ? '写入' : '部分写入'}从 ${formatRoundedMs(sinceMs)} 起中断。`,
    locked: (key, sinceMs) => `有写入从 ${formatRoundedMs(sinceMs)} 起等待“${key}”上的锁。`,
    failed: (writes) => `整个运行中已有 ${formatCount(writes)} 次写入失败或超时。`,
    readers: (first, readers, sinceMs, hasFailed) =>
      `${readers === 1 ? `读客户端“${first}”从 ${formatRoundedMs(sinceMs)} 起没有得到响应` : `${readers} 个读客户端得不到响应，最早的从 ${formatRoundedMs(sinceMs)} 起`}${hasFailed ? '，并且已有读失败' : ''}。`,
    changefeedBehind: (id) => `changefeed ${id} 已经落后。`,
    changefeedFailed: (id) => `changefeed ${id} 已失败。`,
    views: (views) => `${formatCount(views)} 个视图已经落后。`,
  },
  atRest: '已静止：没有未完成的请求或变更。',
  notAtRest: '集群尚未稳定，结果仍可能变化。',
  toChecks: '查看各项检查',
  gap: '写入不可用',
  lockWait: '等待锁',
};

export const difference: Strings['difference'] = {
  withoutService: (ms, otherMs) => `写入不可用 ${formatRoundedMs(ms)}，而不是 ${formatRoundedMs(otherMs)}`,
  failedWrites: (failed, other) => `${formatCount(failed)} 次写入失败，而不是 ${formatCount(other)} 次`,
  medianLatency: (ms, otherMs) =>
    `写入延迟的中位数为 ${formatRoundedMs(ms)}，而不是 ${formatRoundedMs(otherMs)}`,
  usualLatency: (ms, otherMs) =>
    `未被阻塞的写入平均耗时 ${formatRoundedMs(ms)}，而不是 ${formatRoundedMs(otherMs)}`,
  latency: (ms, otherMs) => `写入平均耗时 ${formatRoundedMs(ms)}，而不是 ${formatRoundedMs(otherMs)}`,
  lag: (id, ms, otherMs) => `${id} 最多落后 ${formatRoundedMs(ms)}，而不是 ${formatRoundedMs(otherMs)}`,
  lagAfterStart: (id, ms, otherMs) =>
    `${id} 启动后最多落后 ${formatRoundedMs(ms)}，而不是 ${formatRoundedMs(otherMs)}`,
  lost: (lost, other) => `丢失 ${formatCount(lost)} 个已确认的变更，而不是 ${formatCount(other)} 个`,
  violation: (check, many, other) => {
    if (many === 0) return `${check} 不再被违反`;
    return `${check} 被违反 ${formatCount(many)} 次${other === 0 ? '' : `，而不是 ${formatCount(other)} 次`}`;
  },
  crossZoneBytes: (size, other) => `每次写入的跨可用区流量为 ${bytes(size)}，而不是 ${bytes(other)}`,
  viewsRestarted: (stream, views, other) =>
    `${stream} 重启了 ${formatCount(views)} 个视图，而不是 ${formatCount(other)} 个`,
  more: (many) => `另有 ${many} 项`,
  list: (clauses) => clauses.join('；'),
  who: { variant: '变体', edit: '从修改处起，结果' },
  verdict: (who, isWorse, pairs, clauses) =>
    `${who}${pairs === null ? '' : `在 ${pairs} 对运行中都`}${isWorse ? '更差' : '更好'}：${clauses}。`,
  mixed: (who, pairs, gain, price) =>
    `${who}${pairs === null ? '' : `在 ${pairs} 对运行中都`}有得有失。收益：${gain}。代价：${price}。`,
  none: '服务、写入延迟、同步延迟、视图重启和跨可用区流量的差异都在随机波动范围内。',
  tooSoon: '还无法判断：修改的影响尚未显现，运行就结束了。请延长运行时间。',
  pending: '正在重复两次运行，以排除随机波动 …',
};
