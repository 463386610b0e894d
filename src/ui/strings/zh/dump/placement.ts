import {
  formatInteger,
  formatIds,
  formatDurationMs,
  formatOneDecimal,
} from '../../../../dump/words/format.ts';
import type { placementSentences } from '../../../../dump/words/placement.ts';
import { formatRegionIdsZh } from './grammar.ts';

const PASTE_RULES_HINT = '请粘贴 `pd-ctl config placement-rules show`。';
const andOthers = (target: string, others: number): string =>
  `\`${target}\`${others === 0 ? '' : ` 及另外 ${formatInteger(others)} 项`}`;

export const placementZh: typeof placementSentences = {
  'topic.placement': '放置规则与复制模式',
  'rules.withheld': '从文本看，集群配置了放置规则，但缺少规则内容。依赖这些规则的结论暂不给出。',
  'doubt.groups': (names) =>
    `仅凭规则列表无法判断分组（${names}）是否覆盖其他分组。请粘贴 \`pd-ctl config placement-rules rule-group show\`。`,
  'doubt.part': `只读到了部分规则。${PASTE_RULES_HINT}`,
  'doubt.policies': `放置策略中只有表名，没有 key 范围。${PASTE_RULES_HINT}`,
  'doubt.dr': `DR auto-sync 按规则放置副本。${PASTE_RULES_HINT}`,
  'doubt.voters': (ids, wanted) => `${formatRegionIdsZh(ids)} 的 voter 数不是 ${wanted}。${PASTE_RULES_HINT}`,
  'doubt.learners': (ids) => `${formatRegionIdsZh(ids)} 在 TiKV store 上有 learner。${PASTE_RULES_HINT}`,
  'doubt.counts': (each, wanted) =>
    `按各 store 的计数，每个 leader 对应 ${formatOneDecimal(each)} 个副本，而不是 ${wanted} 个。${PASTE_RULES_HINT}`,
  'doubt.reserved': (ids) =>
    `store ${formatIds(ids)} 带有专用标签，只供指明该标签的规则使用。${PASTE_RULES_HINT}`,
  'doubt.leaders': (zone) =>
    `${zone} 的 store 都没有 leader，可能有规则限定该可用区只放置 follower。${PASTE_RULES_HINT}`,
  'doubt.tiflash': `这取决于各表的 TiFlash 副本数。${PASTE_RULES_HINT}`,
  'rules.off': '`enable-placement-rules` 已关闭，所粘贴的规则不会生效。',
  'rules.read': (count, overridden, isAll) =>
    `${isAll ? '生效的' : '读到的'}放置规则有 ${formatInteger(count)} 条${overridden === 0 ? '' : `，另有 ${formatInteger(overridden)} 条被覆盖`}。`,
  'rules.asks': (name, others, count, role, where, level, isEverywhere) =>
    `${andOthers(name, others)}：${isEverywhere ? '全部 key 范围' : '部分 key 范围'}需要 ${count} 个 ${role}${where === '' ? '' : `，位于满足 \`${where}\` 的 store`}${level === '' ? '' : `，每个 ${level} 至多一个`}。`,
  'rules.unmet': (name, count, room) =>
    `规则 \`${name}\` 无法满足：要求 ${count} 个副本，而剩余的 store 只能容纳 ${room} 个。`,
  'rules.needs': '请添加满足其约束和隔离级别的 store，或修改规则。',
  'rules.missing': (ids, count, role) =>
    `${formatRegionIdsZh(ids)} 在符合规则的 store 上的 ${role} 不足，规则要求 ${count} 个。`,
  'rules.role': (ids, count, role) =>
    `${formatRegionIdsZh(ids)} 有副本角色不符：规则要求 ${count} 个 ${role}。`,
  'rules.repair': '若有 store 可接收副本，PD 会自行修复。',
  'rules.extra': (ids) => `${formatRegionIdsZh(ids)} 的副本多于要求。迁移期间这很常见，PD 会移除多余的副本。`,
  'all.fit': (count) => `每个 Region 都满足其放置规则（已检查 ${formatInteger(count)} 个）。`,
  'policy.PENDING': (target, others) =>
    `PD 没有按策略调度 ${andOthers(target, others)}。若持续如此，请对照 \`SHOW PLACEMENT LABELS\` 检查策略：符合条件的 store 可能不够。`,
  'policy.INPROGRESS': (target, others) => `PD 正在按策略调度 ${andOthers(target, others)}。`,
  'policy.SCHEDULED': (target, others) => `PD 已按策略放置 ${andOthers(target, others)}。`,
  'limits.read': (least, most) =>
    `store limit 允许每个 store 每分钟接收 ${least === most ? '' : `${formatInteger(least)} 到 `}${formatInteger(most)} 个副本。补充 \`pd-ctl store\` 后可估算迁移所需时间。`,
  'dr.mode': (primary, dr) => `DR auto-sync 已开启：写入需要 ${primary} 和 ${dr} 各有一个 voter 确认。`,
  'dr.waits': (ms) =>
    `若失去一个站点的 voter，写入会等待 ${formatDurationMs(ms)}（\`wait-store-timeout\`）。`,
  'dr.sites': 'DR auto-sync 已开启。如需分析站点和超时配置，请粘贴 `pd-ctl config show replication-mode`。',
  'dr.behind': (state) => `DR auto-sync 处于 \`${state}\` 而非 \`sync\`：容灾站点可能缺少已确认的写入。`,
  'dr.zone': (zone, ms) => `若 ${zone} 宕机，写入至少等待 ${formatDurationMs(ms)}。`,
  'dr.stores': (ids, ms) => `若失去 store ${formatIds(ids)}，写入至少等待 ${formatDurationMs(ms)}。`,
  'dr.then':
    '多数派仍在，但 DR auto-sync 要求每个站点各有一个 voter。超过 `wait-store-timeout` 后，PD 会切换为异步复制。',
  'dr.maybe': '在 DR auto-sync 下，Region 失去一个站点的全部 voter 时写入会等待。请粘贴 `pd-ctl region`。',
  'dr.unknown':
    '在 DR auto-sync 下，即使多数派仍在，写入也可能等待。请粘贴 `pd-ctl config show replication-mode`。',
  'offline.rule': (id, name, count, room) =>
    `store ${id} 停在 Offline：规则 \`${name}\` 要求 ${count} 个副本，其余 store 只能容纳 ${room} 个。`,
  'offline.isolation': (id, level) =>
    `store ${id} 停在 Offline：\`isolation-level\` 只允许每个 ${level} 放一个副本，下线该 store 后数量不够。`,
  'offline.tiflash': (id) =>
    `store ${id} 停在 Offline：没有其他 TiFlash store 能接收其副本。请添加一个，或用 \`ALTER TABLE … SET TIFLASH REPLICA\` 减少表的副本数。`,
  'offline.full': (id) => `store ${id} 停在 Offline：能接收其副本的 store 都已满。`,
  'offline.unknown': (id) => `store ${id} 处于 Offline。无法从文本判断其他 store 能否接收其副本。`,
  'offline.least': (ms, ids, perMinute) =>
    `至少需要 ${formatDurationMs(ms)}：\`store limit\` 允许 store ${formatIds(ids)} 每分钟共接收 ${formatInteger(perMinute)} 个副本。`,
  'offline.own-limit': (ms, id, perMinute) =>
    `至少需要 ${formatDurationMs(ms)}：该 store 的 \`remove-peer\` 限制为每分钟 ${formatInteger(perMinute)} 个。可用 \`store limit ${id} N remove-peer\` 调高。`,
  'offline.usual-limit': '这里按默认限制计算。如需按实际配置计算，请粘贴 `pd-ctl store limit`。',
  'offline.by-count': '若小 Region 较多，耗时会更短：不超过 20 MiB 的 Region 按五分之一个计算。',
  'leaders.by-rule': (ids) => `放置规则不允许 leader 位于 store ${formatIds(ids)}。`,
  'leaders.unknown': (most, count, least, others) =>
    `leader 分布不均，可能是规则所致：store ${most} 有 ${formatInteger(count)} 个，store ${least} 有 ${formatInteger(others)} 个。`,
  'loss.unknown': '仅凭各 store 的计数无法判断宕机时哪些 Region 停止服务。请粘贴 `pd-ctl region`。',
  'region.counted': (ids) => `${formatRegionIdsZh(ids)} 的 voter 可能不足。`,
  'why.other-rule': '两个 Region 之间存在放置规则的边界，例如每张有 TiFlash 副本的表都有单独的规则。',
  'why.rules': '文本中缺少相关的放置规则，无法判断原因。',
};
