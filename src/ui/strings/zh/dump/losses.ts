import { formatInteger, formatMib, formatIds } from '../../../../dump/words/format.ts';
import type { lossSentences } from '../../../../dump/words/losses.ts';

function outcome(least: number, most: number): string {
  if (least > 0) return '所有 Region 都停止服务';
  return most > 0 ? '可能有 Region 停止服务' : '各 Region 仍保有多数派';
}

const ifStoresFail = (count: number): string => `若${count === 1 ? '一' : '两'}个 store 宕机`;

export const lossesZh: typeof lossSentences = {
  'all.any-machine': '有 store 共用机器，但任意一台机器宕机都不会让 Region 停止服务。',
  'loss.machine': (machine, ids, stop, isAll) =>
    `机器 ${machine} 上有 store ${formatIds(ids)}。若该机器宕机，${isAll ? '' : '至少 '}${formatInteger(stop)} 个 Region 停止服务。`,
  'loss.machine-bounds': (machine, ids, isSure, isAll) => {
    const quantifier = isSure ? '部分' : '可能有';
    return `机器 ${machine} 上有 store ${formatIds(ids)}。若该机器宕机，${isAll ? '所有' : quantifier} Region 停止服务。`;
  },
  'loss.host-label':
    '缺少标签，PD 无法识别这些 store 位于同一台机器。请设置相同的 `host` 标签，并将其加入 `location-labels`。',
  'loss.any-bounds': (count, least, most, all) =>
    most === 0
      ? `${ifStoresFail(count)}，各 Region 仍保有多数派。`
      : `${ifStoresFail(count)}，约 ${formatInteger(all)} 个 Region 中有 ${least === most ? '' : `${formatInteger(least)} 到 `}${formatInteger(most)} 个停止服务${least === all ? '' : '（按副本最多的 store 计算）'}。`,
  'loss.any-uncounted': (count, least, most) => `${ifStoresFail(count)}，${outcome(least, most)}。`,
  'loss.zone-uncounted': (zone, least, most) => `若 ${zone} 宕机，${outcome(least, most)}。`,
  'loss.stores-uncounted': (ids, least, most) =>
    `若 store ${formatIds(ids)} 也宕机，${outcome(least, most)}。`,
  'loss.assumed': (replicas) => `按 store 的数量推断，每个 Region ${replicas} 个副本。`,
  'pd.up': (count) => `所有 PD 成员均有响应（已检查 ${count} 个）。`,
  'pd.down': (addresses, dead, all) => `PD 的 ${all} 个成员中有 ${dead} 个无响应：${addresses}。`,
  'pd.lost': 'PD 已失去多数派。',
  'pd.needed': 'PD 不可用时无法获取时间戳，事务无法开始或提交。',
  'pd.loses': (place, there, all) =>
    `若 ${place} 宕机，PD 失去多数派：${all === 1 ? '唯一的成员' : `${all} 个成员中有 ${there} 个`}部署在该处。`,
  'pd.too': '但 PD 会停止服务，整个集群随之停止。',
  'pd.unplaced': (addresses) =>
    `无法判断 PD 能否容忍单个可用区故障：没有 store 与 ${addresses} 同机，因此其可用区未知。在拓扑文件中，可在各成员的 \`config\` 里设置 \`labels\`。`,
  'pd.survives': (zones) => `任意${zones ? '一个可用区或' : ''}一台机器宕机，PD 都能保持多数派。`,
  'region.lies': (id, voters, learners) =>
    `Region ${id} 的 voter 位于 store ${formatIds(voters)}${learners.length === 0 ? '' : `，learner 位于 store ${formatIds(learners)}`}。`,
  'region.size': (mib, keys) =>
    mib === 1 && keys === 0
      ? '该 Region 为空。'
      : `该 Region 约有 ${formatMib(mib)}${keys === 0 ? '' : `、${formatInteger(keys)} 个 key`}。`,
  'region.large': (mib) =>
    `远超常规的 ${formatMib(mib)}。若未调大过 \`region-split-size\`，说明该 Region 未能分裂，可能是某个 key 的版本过多。`,
  'region.table': (name) => `该 Region 属于 \`${name}\`。`,
  'region.table-id': (table, isWithin) => `该 Region ${isWithin ? '位于' : '始于'} id 为 ${table} 的表。`,
};
