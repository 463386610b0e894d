import type { TranslationsFor } from '../../../../../model/words/statement.ts';
import type { RaftViolations } from '../../../../../model/words/violations/raft.ts';

export const raftZh: TranslationsFor<RaftViolations> = {
  'log-kept': (process, panic) => (n) => `${n.process(process)} panic 退出：“${panic}”`,

  'election-safety.two-leaders': (region, store, other, term) =>
    `Region ${region}：store ${store} 和 store ${other} 在任期 ${term} 都是 leader`,
  'election-safety.other-leader': (region, store, follows, term, elected, on) =>
    `Region ${region}：store ${store} 在任期 ${term} 跟随 peer ${follows}，但当选的是 store ${on} 上的 peer ${elected}`,

  'log-matching.gap': (region, store, entry, before) =>
    `Region ${region}：store ${store} 的日志有缺口：第 ${entry} 条接在第 ${before} 条之后`,
  'log-matching.other-command': (region, store, entry, term) =>
    `Region ${region}，store ${store}：任期 ${term} 的第 ${entry} 条与别处同索引同任期的日志不是同一条命令`,
  'log-matching.other-past': (region, store, entry, term, before, elsewhere) =>
    `Region ${region}，store ${store}：任期 ${term} 的第 ${entry} 条接在任期 ${before} 的日志之后，别处则接在任期 ${elsewhere} 的日志之后，说明此前的日志不一致`,

  'leader-completeness.leader-lacks': (region, store, leaderTerm, entry, term, committedIn) =>
    `Region ${region}：store ${store} 在任期 ${leaderTerm} 成为 leader，却缺少已在任期 ${committedIn} 提交的第 ${entry} 条日志（任期 ${term}）`,
  'leader-completeness.leader-misses': (region, store, entry, term, committedIn, leader, leaderTerm) =>
    `Region ${region}：store ${store} 在任期 ${committedIn} 提交了任期 ${term} 的第 ${entry} 条，但任期 ${leaderTerm} 的 leader（store ${leader}）没有这条日志`,
  'leader-completeness.log-too-short': (region, store, entry, last) =>
    `Region ${region}：store ${store} 提交到第 ${entry} 条，但本地日志只到第 ${last} 条`,
  'leader-completeness.other-entry': (region, store, entry, term, committed) =>
    `Region ${region}：store ${store} 提交任期 ${term} 的第 ${entry} 条，而该位置已提交的是任期 ${committed} 的日志`,

  'state-machine-safety.skipped': (region, store, from, to, applied) =>
    `Region ${region}：store ${store} 跳过了第 ${from === to ? from : `${from} 到 ${to}`} 条：接着 apply 了第 ${applied} 条`,
  'state-machine-safety.out-of-order': (region, store, entry, next) =>
    `Region ${region}：store ${store} 重复或乱序 apply 了第 ${entry} 条，下一条应是第 ${next} 条`,
  'state-machine-safety.restarted-ahead': (region, store, entry, before) =>
    `Region ${region}：store ${store} 重启后已 apply 到第 ${entry} 条，但之前只 apply 到第 ${before} 条`,
  'state-machine-safety.other-than-before': (region, store, entry) =>
    `Region ${region}：store ${store} 在第 ${entry} 条 apply 的命令与重启前不同`,
  'state-machine-safety.other-command': (region, store, entry, term, other, otherTerm) =>
    `Region ${region}：store ${store} 在第 ${entry} 条（任期 ${term}）apply 的命令与 store ${other}（任期 ${otherTerm}）不同`,
  'state-machine-safety.snapshot-goes-back': (region, store, before, entry) =>
    `Region ${region}：快照使 store ${store} 从第 ${before} 条回退到第 ${entry} 条`,
  'state-machine-safety.snapshot-of-other-term': (region, store, entry, term, applied) =>
    `Region ${region}：store ${store} 的快照止于任期 ${term} 的第 ${entry} 条，而该位置已 apply 的是任期 ${applied} 的日志`,

  'commit-order.commit-fell': (region, store, from, to) =>
    `store ${store} 上的 Region ${region}：commit index 从 ${from} 降到 ${to}`,
  'commit-order.out-of-order': (region, store, entry, applied) =>
    `store ${store} 上的 Region ${region}：apply 了第 ${entry} 条，而最后 apply 的是第 ${applied} 条`,
  'commit-order.not-committed': (region, store, entry, committed) =>
    `store ${store} 上的 Region ${region}：apply 了第 ${entry} 条，但 commit index 是 ${committed}`,
  'commit-order.not-persisted': (region, store, entry, persisted) =>
    `store ${store} 上的 Region ${region}：apply 了第 ${entry} 条，但日志只落盘到第 ${persisted} 条`,

  'leader-calm.lonely': (region, store, term, before) =>
    `Region ${region}：store ${store} 在任期 ${term} 及之前的 ${before} 个任期连续发起选举，均无 peer 响应，恢复连接后会迫使 leader 退位`,
  'leader-calm.still-leads': (region, store, elected) =>
    `Region ${region}：store ${elected} 当选很久之后，store ${store} 仍以为自己是 leader，客户端只能空等`,

  'lease-disjoint.merged': (region, store, other, into) =>
    `Region ${region}：store ${store} 凭租约处理了读请求，但在 store ${other} 上该 Region 已并入 Region ${into}`,
  'lease-disjoint.later-term': (region, store, term, other, otherTerm) =>
    `Region ${region}：store ${store} 凭任期 ${term} 的租约处理了读请求，但 store ${other} 已 apply 任期 ${otherTerm} 的日志`,
};
