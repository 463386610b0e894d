import type { BugStrings } from '../en/bugs.ts';

export const bugsZh: BugStrings = {
  basedOn: '源自',
  next: '下一个缺陷',
  playFixed: '播放修复后的运行',
  playOwnFix: '播放 Raftide 的自创修复',
  noBrokenRun: (why) => `这个缺陷在这里没有反例：${why}`,
  noRule: {
    'stuck-quorum': '问题尚未解决，没有可关闭的修复，场景本身就展示了这个缺陷。',
    'target-says-no': '它的修复（重试失败的表结构变更）是内置的，没有可关闭的规则。',
    'slow-disk-evicted': '它的修复是 PD 的一个调度器，而不是可关闭的规则。',
    'majority-lost': '缓解措施是运维人员的一条命令，而不是可关闭的规则。',
  },
};
