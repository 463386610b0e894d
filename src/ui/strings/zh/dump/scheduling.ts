import {
  formatBytes,
  formatInteger,
  formatShare,
  formatMib,
  formatIds,
  formatDurationMs,
} from '../../../../dump/words/format.ts';
import type { schedulingSentences } from '../../../../dump/words/scheduling.ts';
import { trafficKindZh, formatRegionIdsZh } from './grammar.ts';

export const schedulingZh: typeof schedulingSentences = {
  'leaders.evicted': (ids) => `\`evict-leader-scheduler\` 正在驱逐 store ${formatIds(ids)} 上的 leader。`,
  'leaders.remove': (id) =>
    `该调度器常在重启或升级后残留。如确属残留，请执行 \`scheduler remove evict-leader-scheduler-${id}\`。`,
  'leaders.no-heir':
    '若某个 Region 的 voter 全在这些 store 上，其 leader 将无法迁出，等待 leader 迁出的升级流程会卡住。',
  'leaders.evicted-where':
    '`evict-leader-scheduler` 正在运行。如需确认涉及哪些 store，请粘贴 `scheduler config evict-leader-scheduler`。',
  'leaders.granted': (ids) => `\`grant-leader-scheduler\` 把 leader 集中到 store ${formatIds(ids)}。`,
  'leaders.no-scheduler': (name) => `\`${name}\` 未运行，可用 \`scheduler add ${name}\` 添加。`,
  'leaders.paused': (name) => `\`${name}\` 已暂停或停用。`,
  'leaders.no-limit': 'PD 不迁移 leader：`leader-schedule-limit` 为 0。',
  'leaders.schedulers': '均衡调度器正在运行，且没有针对任何 store 的 leader 驱逐调度。',
  'leaders.unreported': 'PD 已知的 leader 太少，无法判断分布是否均衡。',
  'leaders.rests': (most, count, least, others) =>
    `PD 不会迁移 leader：store ${most} 有 ${formatInteger(count)} 个，store ${least} 有 ${formatInteger(others)} 个。`,
  'leaders.uneven': (most, count, least, others) =>
    `leader 分布不均，已超出 PD 的容忍范围：store ${most} 有 ${formatInteger(count)} 个，store ${least} 有 ${formatInteger(others)} 个。`,
  'leaders.by-count': (difference, tolerance) =>
    `差值为 ${formatInteger(difference)}，超过 ${formatInteger(tolerance)} 时 PD 才会调度。`,
  'leaders.by-size': (difference, tolerance) =>
    `当前 PD 按 leader 的数据量进行均衡。差值为 ${formatMib(difference)}，超过 ${formatMib(tolerance)} 时才会调度。`,
  'leaders.weights': '各数值先除以该 store 的 `leader_weight`。',
  'leaders.young': (id, ms) => `store ${id} 在 ${formatDurationMs(ms)} 前才启动：PD 会自行均衡。`,
  'leaders.kept-away': (id) =>
    `若持续如此，说明有配置阻止 leader 迁入 store ${id}。先在 \`scheduler show\` 中查找 \`evict-leader-scheduler\`，再查放置规则和 \`reject-leader\`。`,
  'leaders.data': (id, mib, all) =>
    `store ${id} 上 leader 的数据量为 ${formatMib(mib)}（总计 ${formatMib(all)}），集中在少数大 Region。迁移 leader 无法解决，需要分裂这些 Region。`,
  'hot.store': (id, of, rate, all) =>
    `store ${id} 承担所列${trafficKindZh(of)}的 ${formatShare(rate, all)}：${formatBytes(rate)}/s，总计 ${formatBytes(all)}/s。`,
  'hot.several': (ids) =>
    `其上的 ${formatRegionIdsZh(ids)} 是热点。迁走一部分即可均衡，这由 \`balance-hot-region-scheduler\` 负责。`,
  'hot.one': (region, id, of, rate, all) =>
    `仅 Region ${region} 就占 store ${id} ${trafficKindZh(of)}的 ${formatShare(rate, all)}：${formatBytes(rate)}/s。`,
  'hot.split': '迁移该 Region 只会转移热点。分裂可以缓解，但负载集中在单个 key 上时无效。',
  'hot.no-limit': 'PD 不调度热点 Region：`hot-region-schedule-limit` 为 0。',
  'operator.none': 'PD 没有进行中的 operator。',
  'operator.timeout': (name, ids, step) =>
    `${formatRegionIdsZh(ids)} 的 \`${name}\` 超时，停在步骤 \`${step}\`。`,
  'operator.given-up': (name, ids, step) =>
    `${formatRegionIdsZh(ids)} 的 \`${name}\` 已被放弃，停在步骤 \`${step}\`。`,
  'operator.running': (name, ids, step) =>
    `${formatRegionIdsZh(ids)} 的 \`${name}\` 正在进行，处于步骤 \`${step}\`。`,
  'operator.finished': (name, ids, step) =>
    `${formatRegionIdsZh(ids)} 的 \`${name}\` 已完成，最后一步是 \`${step}\`。`,
  'operator.took': (ms, count) => `${count === 1 ? '' : '最慢的'}耗时 ${formatDurationMs(ms)}。`,
  'operator.snapshot': (id) => `store ${id} 未收到快照。请检查其磁盘、快照和 \`store limit\`。`,
  'operator.keeps': (id) => `store ${id} 因此停在 Offline。`,
  'operator.transfer': (id) => `leader 迁移只需几毫秒。若几秒后列表不变，说明 store ${id} 无响应。`,
  'merge.operator': (source, target, moves) =>
    `PD 正把 Region ${source} 并入 Region ${target}${moves === 0 ? '' : `，并先把 ${moves} 个副本迁到目标所在的 store`}。`,
  'merge.source-ended': (source, target) =>
    `PD 取消了将 Region ${source} 并入 Region ${target} 的 operator，但合并成功时也会如此。请粘贴 Region ${target} 的日志以确认结果。`,
  'merge.log-gap': (region) => `TiKV 推迟了 Region ${region} 的合并：有副本落后太多。追上之后合并会继续。`,
  'merge.matched': (matched, last) => `该副本已确认的日志索引为 ${matched}，最新索引为 ${last}。`,
  'merge.off': (setting) => `PD 不做合并：\`${setting}\` 为 0。`,
  'merge.settings': (mib, keys, crossTable) =>
    `配置允许合并不超过 ${formatMib(mib)} 和 ${formatInteger(keys)} 个 key 的 Region，${crossTable ? '也允许跨表' : '但不允许跨表'}。`,
  'merge.interval': (ms) =>
    `PD 在分裂后及自身启动后等待 ${formatDurationMs(ms)}（\`split-merge-interval\`），且不合并热点 Region。`,
  'all.empty': (empty, small, all) =>
    `${formatInteger(all)} 个 Region 中 ${formatInteger(empty)} 个为空，另有 ${formatInteger(small)} 个小 Region 达到合并的大小条件。`,
  'merge.stays': (ids, empty) => `${formatRegionIdsZh(ids)} ${empty ? '为空' : '很小'}，但未被合并。`,
  'merge.may': (ids) => `PD 可以合并 ${formatRegionIdsZh(ids)}。`,
  'merge.into': (source, target) => `Region ${source} 将并入 Region ${target}。`,
  'merge.neighbour': '原因在于相邻的 Region。',
  'why.no-leader': 'PD 中没有 leader 记录。',
  'why.too-large': 'key 数量超过 `max-merge-region-keys`。',
  'why.joint-state': 'voter 变更正在进行。',
  'why.unhealthy': '有副本失联或落后。',
  'why.replicas': '副本缺失、位置不对或多余。',
  'why.hot': '已被 PD 判定为热点。',
  'why.no-neighbour': '没有可并入的相邻 Region。',
  'why.other-table': '两个 Region 属于不同的表，而 `enable-cross-table-merge` 已关闭。',
  'why.offline-peer': '有副本位于正在下线的 store 上。',
  'why.target-too-large': '相邻的 Region 太大，不能并入。',
  'why.split-again': '合并后会立即被 TiKV 分裂，并再次产生小 Region。',
  'why.whole-table':
    '覆盖整张表的 Region 只有开启 `enable-cross-table-merge` 才能合并。v3.0 及以前没有此项，v4.0 及以前默认关闭。',
  'why.unknown': '文本中缺少相邻 Region 的信息，无法判断原因。',
};
