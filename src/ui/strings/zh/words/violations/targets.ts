import { formatTimeToMs } from '../../../../../model/time.ts';
import type { TranslationsFor } from '../../../../../model/words/statement.ts';
import type { TargetSentences } from '../../../../../model/words/violations/targets.ts';

export const targetsZh: TranslationsFor<TargetSentences> = {
  'target-contents.unreadable': (changefeed, server) => (n) =>
    `Changefeed ${changefeed} 向 ${n.process(server)} 写入了消费者无法读取的内容`,
  'target-contents.untrue': (changefeed, type, key, server, mistake) => (n) =>
    `Changefeed ${changefeed} 向 ${n.process(server)} 写入了 ${type} ${key}，但${mistake}`,
  'target-contents.lacks': (changefeed, server, changes, checkpoint, key, culprit) => (n) =>
    `${n.process(server)} 缺少 changefeed ${changefeed} 在 checkpoint ${n.ts(checkpoint)} 之前应写入的 ${changes} 个变更，例如 ${key} 的一个变更${culprit}`,
  'target-contents.differs': (changefeed, server, wrong, rows, balances, upstream, key, culprit) => (n) =>
    `Changefeed ${changefeed} 写入 ${n.process(server)} 的 ${rows} 行中有 ${wrong} 行与上游不同：下游余额合计 ${balances}，上游合计 ${upstream}。其中一行是 ${key}${culprit}`,
  'mistake.value': '上游没有这样的变更',
  'mistake.type': (type) => `上游的变更类型是 ${type}`,
  'mistake.old-value': '旧值与上游变更前的数据不符',
  'culprit.none': '：不是迟到或覆盖的写入造成的',
  'culprit.format': '：该 sink 的格式只能承载表数据',
  'culprit.other-changefeed': (changefeed) => `：最后写入它的是 changefeed ${changefeed}`,
  'culprit.truncated': '：写入后被 TRUNCATE 清除',
  'culprit.former-writer': (process, at) => (n) =>
    `：来自 ${n.process(process)} 的语句在 ${formatTimeToMs(at)} 到达，那时另一个 capture 已经接管`,
  'culprit.overwritten': (process, path, at) => (n) =>
    `：${n.process(process)} 在 ${formatTimeToMs(at)} 覆盖了 ${path}`,
};
