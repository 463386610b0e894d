import type { ClusterName } from '../../../../../model/ids.ts';
import type { TranslationsFor } from '../../../../../model/words/statement.ts';
import type { EpochRules, RegionViolations } from '../../../../../model/words/violations/regions.ts';

export const regionsZh: TranslationsFor<RegionViolations & EpochRules> = {
  'range-partition.two-ranges': (region, version, keys, store, otherKeys, other) =>
    `版本 ${version} 的 Region ${region} 在 store ${store} 上是 ${keys}，在 store ${other} 上却是 ${otherKeys}`,
  'range-partition.gap': (cluster, keys) => `${nameOf(cluster)}集群没有 Region 包含 key ${keys}`,
  'range-partition.overlap': (cluster, region, keys, other, otherKeys) =>
    `${nameOf(cluster)}集群的 Region ${region} ${keys} 与 Region ${other} ${otherKeys} 重叠`,
  'range-partition.overlap-on-store': (store, region, keys, other, otherKeys) =>
    `Store ${store} 持有 Region ${region} ${keys} 和 Region ${other} ${otherKeys}，二者重叠`,

  'epoch-arithmetic.first': (region, store, change, entry, epoch, rule) =>
    `store ${store} 上的 Region ${region}：第 ${entry} 条的 ${change} 使 epoch 成为 ${epoch}（version/confVer）：${rule}`,
  'epoch-arithmetic.step': (region, store, change, entry, before, epoch, rule) =>
    `store ${store} 上的 Region ${region}：第 ${entry} 条的 ${change} 使 epoch 从 ${before} 变为 ${epoch}（version/confVer）：${rule}`,
  'epoch.split': '分裂只提高 version',
  'epoch.change-of-peers': 'peer 变更使 confVer 增加所涉及的 peer 数',
  'epoch.prepare-merge': 'PrepareMerge 使二者各加一',
  'epoch.rollback': '回滚使 version 加一',
  'epoch.commit-merge': (version) => `CommitMerge 使 version 成为 ${version}，比两者中较高的大一`,
  'epoch.restart': '重启不改变 epoch',
  'epoch.never-falls': 'epoch 不得减小',
  'epoch.same-everywhere': (other) => `另一个 store 在同一条日志之后的 epoch 是 ${other}`,

  'split-keys.no-user-key': (region, store, bytes) =>
    `store ${store} 上的 Region ${region}：${bytes} 字节的边界不是完整的用户 key`,

  'merge-completeness.late-write': (region, key, store, entry, prepared) =>
    `Region ${region}：经 store ${store} 对 key ${key} 的写入在第 ${entry} 条生效，晚于第 ${prepared} 条的 PrepareMerge`,
  'merge-completeness.source-gone': (store, region, source, entry) =>
    `store ${store}：Region ${region} 合并了 Region ${source}（截至第 ${entry} 条日志），但该 store 上 Region ${source} 的 peer 此前已销毁`,
  'merge-completeness.source-behind': (store, region, source, entry, applied) =>
    `store ${store}：Region ${region} 合并了 Region ${source}（截至第 ${entry} 条日志），但该 store 上 Region ${source} 的 peer 只 apply 到第 ${applied} 条`,

  'merge-rollback.both': (region, entry, committed, rolledBack) =>
    `Region ${region}：在第 ${entry} 条准备的合并在 store ${committed} 上提交，在 store ${rolledBack} 上回滚`,
};

function nameOf(cluster: ClusterName): string {
  return cluster === 'recovery' ? '下游' : '上游';
}
