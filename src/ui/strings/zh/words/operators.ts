import type {
  CancelReasonSentences,
  OperatorSentences,
  RecoverySentences,
} from '../../../../model/words/operators.ts';
import type { TranslationsFor } from '../../../../model/words/statement.ts';

/** Chinese text for what PD's operators do, and for why they are cancelled. */
export const operatorsZh: TranslationsFor<OperatorSentences & CancelReasonSentences & RecoverySentences> = {
  'recovery.begun': (stores) => `已开始：放弃 store ${stores}，其余 store 上报各自的副本`,
  'recovery.forced': (regions) => `Region ${regions} 已失去多数派：强制日志最新的幸存副本成为 leader`,
  'recovery.destroyed': (regions) => `销毁 Region ${regions} 已过时的副本`,
  'recovery.tiflash-destroyed': (regions) =>
    `Region ${regions} 的最新日志在 TiFlash 上，但 TiFlash 不能成为 leader，销毁这些副本`,
  'recovery.created': (ranges) => `${ranges} 已没有任何副本，用空 Region 填补`,
  'recovery.finished': '完成：所有 key 所在的 Region 都已恢复多数派',
  'recovery.no-store': '失败：没有幸存的 store',
  'recovery.only-tiflash': '失败：只剩下 TiFlash store，无法在其上创建空 Region',
  'recovery.store-alive': (store) => `失败：store ${store} 已被放弃，却仍在发送心跳`,
  'recovery.no-report': (stores) => `失败：没有收到 store ${stores} 的报告`,
  'recovery.timed-out': '失败：已超时，仍有 Region 未恢复多数派',

  'operator.balance-leaders': (region, from, to) =>
    `均衡 leader：Region ${region} 从 store ${from} 到 store ${to}`,
  'operator.balance-replicas': (region, from, to) =>
    `均衡副本：Region ${region} 从 store ${from} 到 store ${to}`,
  'operator.hot-region': (region, from, to) =>
    `热点 Region ${region}：把 leader 从 store ${from} 迁移到 store ${to}`,
  'operator.promote-learner': (region, store) => `提升 Region ${region} 在 store ${store} 上的 learner`,
  'operator.remove-orphaned-learner': (region, store) =>
    `移除 Region ${region} 在 store ${store} 上遗留的 learner`,
  'operator.remove-down-replica': (region, store) =>
    `移除 Region ${region} 在 store ${store} 上的副本，该 store 已宕机`,
  'operator.replace-down-replica': (region, from, to) =>
    `用 store ${to} 上的副本替换 Region ${region} 在宕机的 store ${from} 上的副本`,
  'operator.remove-offline-replica': (region, store) =>
    `移除 Region ${region} 在 store ${store} 上的副本，该 store 正在下线`,
  'operator.replace-offline-replica': (region, from, to) =>
    `用 store ${to} 上的副本替换 Region ${region} 在正在下线的 store ${from} 上的副本`,
  'operator.evict-leader': (region, from) => `把 Region ${region} 的 leader 从 store ${from} 驱逐`,
  'operator.leader-by-rule': (region, from, to) =>
    `按放置规则把 Region ${region} 的 leader 从 store ${from} 迁移到 store ${to}`,
  'operator.add-missing-replica': (region, store) => `在 store ${store} 上补齐 Region ${region} 缺少的副本`,
  'operator.remove-extra-replica': (region, store) => `移除 Region ${region} 在 store ${store} 上多余的副本`,
  'operator.isolate-replica': (region, from, fromZone, to, toZone) => (n) =>
    `把 Region ${region} 的副本从 store ${from}（${n.bareZone(fromZone)}）迁移到 store ${to}（${n.bareZone(toZone)}），以提高隔离级别`,
  'operator.demote-voter': (region, store) =>
    `按放置规则把 Region ${region} 在 store ${store} 上的 voter 降为 learner`,
  'operator.make-room': (region, from, to, rule) =>
    `把 Region ${region} 的副本从 store ${from} 迁移到 store ${to}，为规则 ${rule} 腾出位置`,
  'operator.split-by-rule': (region) => `在放置规则的边界处分裂 Region ${region}`,
  'operator.merge-small-region': (region, target) => `把小 Region ${region} 并入 Region ${target}`,
  'operator.change-peers': (region) => `变更 Region ${region} 的 peer`,
  'operator.leave-joint-state': (region) => `让 Region ${region} 退出 Joint Consensus 状态`,

  'cancel.removed-by-hand': '手动移除',
  'cancel.replaced': (operator) => `被优先级更高的 operator ${operator} 取代`,
  'cancel.timed-out': '超时',
  'cancel.scheduling-halted': 'unsafe recovery 期间 PD 不允许分裂',
  'cancel.no-peer-id': '还没有可用的 peer id',
  'cancel.no-heir': '变更后没有副本能成为 leader',
  'cancel.region-gone': (region) => `Region ${region} 已不存在`,
  'cancel.region-changed': (region) => `Region ${region} 在此期间已变更`,
  'cancel.peer-replaced': '已被另一个 peer 取代',
  'cancel.merge-rolled-back': '合并已回滚',

  'cancel.not-leader': '该 store 不是该 Region 的 leader',
  'cancel.merging': '该 Region 正在合并',
  'cancel.not-adjacent': '两个 Region 不相邻',
  'cancel.different-stores': '两个 Region 在不同的 store 上',
  'cancel.target-changed': '目标 Region 已变更',
  'cancel.target-merging': '目标 Region 也在合并',
  'cancel.transferring': '正在迁移 leader',
  'cancel.peers-changing': '较早的 peer 变更尚未 apply',
  'cancel.follower-silent': 'leader 没有收到某个 follower 的消息',
  'cancel.follower-behind': (entries) => `某个 follower 落后 ${entries} 条日志`,
  'cancel.admin-in-gap': '某个 follower 尚未确认之前的 admin 命令已提交',
  'cancel.joint-state': '该 Region 处于 Joint Consensus 状态',
  'cancel.no-joint-state': '该 Region 不处于 Joint Consensus 状态',
  'cancel.leader-demoted': 'leader 正被降级，请先迁移 leader',
  'cancel.leader-removed': 'leader 不能移除自己，请先迁移 leader',
  'cancel.peer-exists': (store) => `store ${store} 已有该 Region 的 peer`,
  'cancel.no-peer': (peer) => `该 Region 没有 peer ${peer}`,
  'cancel.already-voter': (peer) => `peer ${peer} 已是 voter`,
  'cancel.no-voter': (peer) => `peer ${peer} 不是 voter`,
  'cancel.no-voter-left': '变更后将没有 voter',
  'cancel.voters-silent': '不安全：变更后的多数 voter 没有响应',
  'cancel.voters-need-snapshot': '不安全：变更后的多数 voter 在等快照',
  'cancel.not-caught-up': (peer) => `peer ${peer} 尚未追平日志`,
  'cancel.no-voter-on-store': (store) => `store ${store} 上没有该 Region 的 voter`,
  'cancel.store-behind': (store, entries) => `store ${store} 落后 ${entries} 条日志`,
  'cancel.too-little-data': '该 Region 的数据太少，无法分裂',
  'cancel.key-outside': '分裂 key 不在该 Region 范围内',
  'cancel.proposal-dropped': '提议被丢弃',
};
