import { formatRoundedMs } from '../../../model/words/amounts.ts';
import type { WriteUpWords } from '../../../model/words/write-up.ts';

export const writeUpZh: WriteUpWords = {
  title: (incident) => `故障：${incident}`,
  noIncident: '没有故障',
  ruleOff: (rule) => `关闭 ${rule}`,
  headings: {
    cluster: '拓扑',
    timeline: '时间线（不做任何处理）',
    impact: '影响',
    remedies: '缓解措施',
    limits: '模型的局限',
  },
  service: (withoutMs, failed) => {
    const failures = failed === 0 ? '没有写入失败' : `${failed} 次写入失败`;
    if (withoutMs > 0) return `部分 key 不可用 ${formatRoundedMs(withoutMs)}，${failures}。`;
    return failed === 0 ? `所有 key 始终可用，${failures}。` : `${failures}。`;
  },
  noWrites: '这次运行中没有客户端写入，因此无法判断写入是否可用。',
  staysShort: (ms) => `${formatRoundedMs(ms)} 后仍有 Region 缺少副本。`,
  timesCount: '所有时间都从第一个故障算起。',
  cluster: (counts) =>
    [
      `集群有 ${counts.stores} 个 store，分布在 ${counts.zones} 个可用区；${counts.regions} 个 Region 各有 ${counts.replicas} 个副本。`,
      counts.changefeeds > 0 && `${counts.captures} 个 capture 运行 ${counts.changefeeds} 个 changefeed。`,
      `模拟使用种子 ${counts.seed} 和${counts.isProduction ? '生产环境的超时' : '缩短的超时，约为生产环境的十分之一'}。`,
      counts.hasAffected && '红色的服务器已宕机，或受故障影响。',
    ]
      .filter(Boolean)
      .join(''),
  timelineHeads: ['时间', '事件'],
  moreCommands: (count) => `此后另有 ${count} 条命令`,
  servedAgain: '所有 key 恢复可用。',
  wholeAgain: '所有 Region 补齐副本。',
  usualAgain: '集群恢复正常。',
  endsInTrouble: '模拟结束，集群仍未恢复。',
  endsUnconfirmed: '模拟结束得太早，无法判断恢复是否持久。',
  impactHeads: (beforeMs, afterMs) => [
    `从故障前 ${formatRoundedMs(beforeMs)} 到故障后 ${formatRoundedMs(afterMs)}`,
    '最差',
  ],
  curves: (plotted) => `曲线表示：${plotted}。`,
  slowestWrite: '写入延迟',
  lagOf: (id) => `${id} 的同步延迟`,
  remediesBegin: (ms) =>
    `各项缓解措施都从故障后 ${formatRoundedMs(ms)} 开始。表中的同步延迟、不可用时长和失败的写入都从那时算起。`,
  limits: [
    '这些数字来自 Raftide，一个类 TiKV 系统的模拟器，并非在真实集群上测得。',
    '模拟的集群数据量很小，因此时间主要反映超时和限速。真实的扫描或快照耗时更长。',
    '每项缓解措施是一个种子下的一次运行。可能源于随机选举超时的领先，只有再次出现才算数。',
    '同步延迟、写入延迟和写入速率都接近没有故障时的同一次运行，并保持三个选举超时，才算集群恢复正常。',
  ],
  open: '在 Raftide 中打开这起故障',
};
