import { formatDuration } from '../../../../model/time.ts';
import type { PdIdleSentences } from '../../../../model/words/pd-idle.ts';
import type { TranslationsFor } from '../../../../model/words/statement.ts';

/** Chinese text for the reasons why a PD scheduler is idle. */
export const pdIdleReasonsZh: TranslationsFor<PdIdleSentences> = {
  'rest.off': (name) => `${name} 已关闭`,
  'rest.busy': (region) => `Region ${region} 有 operator 正在进行`,
  'rest.schedule-limit': (setting, limit) => `正在进行的 operator 已达 ${setting} 的上限 ${limit}`,
  'rest.nothing-wrong': '一切正常',
  'rest.not-prepared': (heard, all) =>
    `PD 刚启动，只收到 ${all} 个 Region 中 ${heard} 个的 leader 信息，正在等待其余 Region`,

  'rest.one-store': '可选的 store 不足两个',
  'rest.leaders-even': (most, count, least, others, tolerance) =>
    `store ${most} 有 ${count} 个 leader，store ${least} 有 ${others} 个：相差超过 ${tolerance} 时 PD 才迁移 leader`,
  'rest.sizes-even': (most, size, least, others, tolerance) =>
    `store ${most} 有 ${size} MiB，store ${least} 有 ${others} MiB：相差超过 ${tolerance} MiB 时 PD 才移动副本`,
  'rest.scores-even': (most, score, least, others) =>
    `store ${most} 的 region score 为 ${score}，store ${least} 为 ${others}：相差太小，PD 不移动副本`,
  'rest.nothing-to-move': (from) => `store ${from} 上没有 Region 可迁往用量更低的 store`,
  'rest.no-hot-region': '没有热点 Region',
  'rest.hot-even': '任何迁移都不会让两个 store 的负载更接近',

  'rest.no-leader': (region) => `PD 尚未收到 Region ${region} 的 leader 心跳，而变更 Region 必须通过 leader`,
  'rest.joint-state': (region) => `Region ${region} 处于 Joint Consensus 状态`,
  'rest.learner-behind': (region, store) => `Region ${region} 在 store ${store} 上的 learner 落后`,
  'rest.store-limit': (region, store) =>
    `Region ${region} 正在等待 store ${store}：该 store 的 store limit 额度已用完`,
  'rest.peer-not-down': (region, store) =>
    `store ${store} 已是 Down 状态，但 Region ${region} 的 leader 尚未将该 store 上的副本上报为 down peer（max-peer-down-duration）`,
  'rest.store-silent': (region, store) =>
    `Region ${region} 正在等待 store ${store}：其隔离级别最高，但已失联`,
  'rest.spare-replica': (region, store) =>
    `Region ${region} 有副本失联或落后，因此保留 store ${store} 上多余的副本`,
  'rest.cannot-lead': (region, store) =>
    `Region ${region} 的 leader 应在 store ${store} 上，但该 store 已失联、落后或正在驱逐 leader`,
  'rest.low-space': (region, store) => `Region ${region} 需要使用 store ${store}，但该 store 磁盘空间不足`,
  'rest.no-store': (region) => `没有 store 能接收 Region ${region} 的副本`,

  'rest.pd-started': (leftUs) => `PD 启动后的 split-merge-interval 内不合并：还剩 ${formatDuration(leftUs)}`,
  'rest.split-lately': (region, leftUs) =>
    `Region ${region} 不久前分裂过：split-merge-interval 还剩 ${formatDuration(leftUs)}`,
  'rest.too-large': (region, size, keys) => `Region ${region} 超过合并阈值：${size} MiB，${keys} 个 key`,
  'rest.unhealthy': (region) => `Region ${region} 有副本宕机或落后`,
  'rest.replicas': (region, replicas, wanted) =>
    `Region ${region} 应有 ${wanted} 个副本，现有 ${replicas} 个`,
  'rest.rules-unmet': (region) => `Region ${region} 不满足其放置规则`,
  'rest.other-rules': (region) => `Region ${region} 位于放置规则的另一个范围`,
  'rest.learner': (region) => `Region ${region} 有 learner，而模拟的 PD 只合并 voter`,
  'rest.hot': (region) => `Region ${region} 是热点`,
  'rest.no-neighbour': '没有相邻的 Region',
  'rest.neighbour': (why) => `无法并入任何相邻的 Region：${why}`,
  'rest.other-table': (region) => `Region ${region} 起于另一张表，而 enable-cross-table-merge 已关闭`,
  'rest.offline-peer': (region, store) => `Region ${region} 有副本在正在下线的 store ${store} 上`,
  'rest.target-too-large': (region, size) => `Region ${region} 太大，不能并入：${size} MiB`,
  'rest.split-again': (region, size) =>
    `与 Region ${region} 合并后有 ${size} MiB，会再次分裂，并产生新的待合并 Region`,

  'rest.no-leaders-left': (store) => `store ${store} 上已没有 leader`,
  'rest.no-heir': (region) => `Region ${region} 没有其他副本能成为 leader`,
  'rest.no-slow-store': '没有慢 store',
  'rest.several-slow-stores': '存在多个慢 store：PD 仅在只有一个慢 store 时才驱逐 leader',
};
