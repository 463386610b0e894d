import type { ForkStrings } from '../../en/fork/index.ts';
import { eventCardStringsZh } from './events.ts';
import { violationStringsZh } from './violations.ts';
import { raceHistoryStringsZh } from './history.ts';
import { stepWithoutRuleStringsZh } from './lapses.ts';

export const forkZh: ForkStrings = {
  events: eventCardStringsZh,
  harms: violationStringsZh,
  history: raceHistoryStringsZh,
  lapses: stepWithoutRuleStringsZh,
  title: '为什么会出错',
  searching: '正在寻找起作用的那一步和所需的命令……',
  leadUp: '起因',
  without: '没有这条规则',
  asItRan: '发生了什么',
  step: '关键一步',
  open: '在这一时刻打开运行',
  earlier: '上一步',
  further: '下一步',
  onLane: (lane, what) => `${lane}：${what}`,
  fullKey: (name, key) => `key ${name} 即 ${key}。`,
  stretched: '各步之间的时间不按比例。',
  network: '网络',
  transaction: (number) => `事务 T${number}`,
  sentence: (text) => `${text}。`,
  and: '；',
  until: (text, moment) => `${text}，直到 ${moment}`,
  delayed: (from, duration) => `来自 ${from} 的消息延迟了 ${duration}`,
  answered: (by) => `应答来自 ${by}`,
  sentBy: (by) => `它由 ${by} 发出`,
  applied: (moment) => `它在 ${moment} 生效`,
  it: '它',
  plainLapse: (rule) => `跳过了 ${rule}`,
  slow: (duration) => `延迟 ${duration}`,
  via: (process) => `经由 ${process}`,
  messages: { resolved: 'resolved ts', reply: '应答', other: '消息' },
  later: (moment) => `到 ${moment} 为止：`,
  losesDisk: (store) => `${store} 的磁盘丢失`,
  thenCrash: (process, more) => (more === 0 ? `随后 ${process} 崩溃` : `随后 ${more + 1} 个进程崩溃`),
  keysDiffer: (keys) => `两个集群有 ${keys} 个 key 不一致。`,
  sumsDiffer: (upstream, downstream) => `下游各账户之和为 ${downstream}，而不是 ${upstream}。`,
  withRule: (card) => `从第 ${card} 步起有这条规则`,
  withRuleAlways: '从一开始就有这条规则',
  noStep: '没有哪一步被证实是原因。',
  commandAt: (command, moment) => `${command}（${moment}）`,
  needs: (commands, isProved) =>
    `${isProved ? '出错还需要' : '搜索提前结束，尚未排除'}：${commands.join('；')}`,
  moreCommands: (count, isMore) => `${isMore ? '；另有 ' : ''}${count} 条命令`,
  noRule: '没有哪一条规则能单独避免它',
  noRuleFound: '没有找到能避免它的规则',
  together: (rules) => `这些规则已关闭，必须同时打开才能避免：${rules.join('、')}。`,
  tried: (rules, untried) =>
    rules.length === 0
      ? '所有规则都已开启。'
      : `开启以下任意一条，它仍会发生：${rules.join('、')}。${untried === 0 ? '其余规则都已开启。' : `另有 ${untried} 条未尝试。`}`,
  endings: {
    clean: '从那时起直到运行结束，所有检查都成立。',
    spared: '这个损害不会发生，但仍有别的检查失败。',
    later: '这个损害不会在此时发生，但同一项检查稍后仍会失败。',
    harmed: '即使有这条规则，运行也会出错。',
  },
};
