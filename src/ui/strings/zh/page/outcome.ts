import { span } from '../../../../model/words/amounts.ts';
import type { outcome as english } from '../../en/outcome.ts';
import { bytes, count } from '../../format.ts';
import type { Said } from '../../said.ts';

export const outcome: Said<typeof english> = {
  outcome: {
    title: '这次运行的结果',
    results: { broken: '保证被打破', degraded: '已降级', unjudged: '未判断' },
    ok: (judged) => `正常 · ${judged} 项检查成立`,
    waiting: {
      'waiter.writes': '写入在等待',
      'waiter.reader': '读取在等待',
      'waiter.changefeed': 'changefeed 在等待',
      'waiter.view': '视图在等待',
      'waiter.command': '命令在等待',
    },
    notBegun: '还没有开始运行',
    parts: {
      safety: '安全性',
      service: '服务',
      reads: '读',
      delivery: '投递',
      waiting: '等待',
      notJudged: '未判断',
      commands: '命令',
    },
    held: (judged) => (judged === 0 ? '还没有任何检查作出判断。' : `${judged} 项检查作出了判断，全部成立。`),
    violated: (title) => `被违反：${title}。`,
    unnoticed: '客户端和目标都没有察觉。',
    withoutService: (ms, ofMs) => `${span(ofMs)} 中有 ${span(ms)} 没有服务。`,
    noDelivery: '没有正在运行的 changefeed 或视图。',
    allJudged: '没有遗漏。',
    troubles: {
      broken: '已有保证被打破。',
      clientStopped: (sinceMs) => `一个客户端从 ${span(sinceMs)} 起已停止。`,
      stalled: (sinceMs, isAll) => `${isAll ? '写入' : '部分写入'}从 ${span(sinceMs)} 起没有服务。`,
      locked: (key, sinceMs) => `有写入从 ${span(sinceMs)} 起等待“${key}”上的锁。`,
      failed: (writes) => `整个运行中已有 ${count(writes)} 次写失败或超时。`,
      readers: (first, readers, sinceMs, hasFailed) =>
        `${readers === 1 ? `读者“${first}”从 ${span(sinceMs)} 起没有得到答复` : `${readers} 个读者得不到答复，最早的从 ${span(sinceMs)} 起`}${hasFailed ? '，并且已有读失败' : ''}。`,
      changefeedBehind: (id) => `changefeed ${id} 已经落后。`,
      changefeedFailed: (id) => `changefeed ${id} 已失败。`,
      views: (views) => `${count(views)} 个视图已经落后。`,
    },
    atRest: '已静止：没有任何东西在途中。',
    notAtRest: '尚未静止：结果还可能改变。',
    toChecks: '查看各项检查',
    gap: '没有服务',
    lockWait: '等待锁',
  },
  difference: {
    withoutService: (ms, otherMs) => `${span(ms)} 没有服务，而不是 ${span(otherMs)}`,
    failedWrites: (failed, other) => `${count(failed)} 次写入失败，而不是 ${count(other)} 次`,
    latency: (ms, otherMs) => `写入平均耗时 ${span(ms)}，而不是 ${span(otherMs)}`,
    lag: (id, ms, otherMs) => `${id} 最多落后 ${span(ms)}，而不是 ${span(otherMs)}`,
    lost: (lost, other) => `丢失 ${count(lost)} 个已确认的变更，而不是 ${count(other)} 个`,
    violation: (check, many, other) => {
      if (many === 0) return `${check} 不再被违反`;
      return `${check} 被违反 ${count(many)} 次${other === 0 ? '' : `，而不是 ${count(other)} 次`}`;
    },
    crossZoneBytes: (size, other) => `每次写入的跨可用区流量为 ${bytes(size)}，而不是 ${bytes(other)}`,
    viewsRestarted: (stream, views, other) =>
      `${stream} 重启了 ${count(views)} 个视图，而不是 ${count(other)} 个`,
    more: (many) => `另有 ${many} 项`,
    list: (clauses) => clauses.join('；'),
    who: { variant: '变体', edit: '从修改处起，结果' },
    verdict: (who, isWorse, pairs, clauses, better) =>
      `${who}${pairs === null ? '' : `在 ${pairs} 对运行中都`}${isWorse ? '更差' : '更好'}：${clauses}${better === null ? '' : `（但 ${better}）`}。`,
    none: '服务、延迟、同步滞后、视图重启和跨可用区流量都没有超出偶然的差别。',
    tooSoon: '还无法判断：修改的影响尚未显现，运行就结束了。请延长运行时间。',
    pending: '正在重复两次运行，以排除偶然 …',
  },
};
