import {
  formatDollars,
  formatInteger,
  formatPercent,
  formatMib,
  formatIds,
  formatDurationMs,
} from '../../../../dump/words/format.ts';
import type { planSentences } from '../../../../dump/words/plan.ts';
import { formatRegionIdsZh } from './grammar.ts';

const describeGrowth = (before: number, after: number, isBound: boolean): string =>
  `从 ${formatPercent(before)} ${isBound ? '最多' : ''}升到 ${formatPercent(after)}`;

function demanded(key: string, op: string, values: string): string {
  if (op === 'in' || op === 'notIn') return ` \`${key}${op === 'in' ? '=' : '!='}${values}\``;
  return `${op === 'exists' ? '带有' : '不带'} label \`${key}\``;
}

export const planZh: typeof planSentences = {
  'topic.plan': '计划中的变更',

  'plan.no-step': (got) =>
    `应为 \`remove 1 4; add 2 zone=east; replicas 5; limit 60\` 这样的步骤，或 \`restart 30s\`，实际为 ${JSON.stringify(got)}`,
  'plan.no-store': (got, ids) =>
    `remove：应为 store 的 id 或地址（${formatIds(ids)}），或 \`zone=east\` 这样的 label，实际为 ${JSON.stringify(got)}`,
  'plan.bad-addition': (got) =>
    `add：应为数量、\`zone=east\` 这样的 label 或 \`capacity=2TiB\`，实际为 ${JSON.stringify(got)}`,
  'plan.no-zones': 'add：没有表示可用区的 label；请选择可用区 label，或不指定可用区',
  'plan.bad-number': (verb, min, max, got) =>
    `${verb}：应为 ${min} 到 ${formatInteger(max)} 的整数，实际为 ${JSON.stringify(got)}`,
  'plan.bad-restart': (got) =>
    `restart：应为每个 store 的停机时长（\`1s\` 到 \`1h\`），实际为 ${JSON.stringify(got)}`,
  'plan.restart-alone': 'restart：滚动重启需要单独计划，不能与其他步骤同时给出',
  'plan.no-default-rule':
    'replicas：placement rules 中没有覆盖全部 key 的 `pd/default`，`max-replicas` 不起作用；请改为粘贴修改后的规则',
  'plan.unreported':
    '制定计划需要各 Region 的 leader 和大小，但 PD 缺少大量记录。PD 可能刚重启，请一分钟后重新粘贴。',
  'plan.needs-all': '计划需要全部 store 和全部 Region：请粘贴 `pd-ctl store` 和 `pd-ctl region`。',

  'plan.refused': (ids) =>
    `PD 会拒绝：对 store ${formatIds(ids)} 执行 \`store delete\` 会失败，相应 store 仍会继续提供服务。`,
  'plan.too-few': (left, replicas) =>
    `届时只剩 ${formatInteger(left)} 个 store，而 \`max-replicas\` 为 ${replicas}。请先添加 store。`,
  'plan.all-evicted': '其余所有 store 都在驱逐 leader。',
  'plan.stays': (ids, stuck) =>
    `无法完成：store ${formatIds(ids)} 上仍会留有 ${formatRegionIdsZh(stuck)}的副本。`,
  'plan.unmet': (stuck) => `无法完成：PD 无法为 ${formatRegionIdsZh(stuck)}配齐所要求的副本。`,
  'plan.no-limit': '`replica-schedule-limit` 为 0，PD 不会修复任何副本。',
  'plan.switched-off': (name, value) => `\`${name}\` 为 ${value}，PD 不会做这项修复。`,
  'plan.halted': '`halt-scheduling` 为 true，PD 不会把副本均衡到新 store。',
  'plan.reserved': (ids) => `store ${formatIds(ids)} 带有 \`specialUse\` 标签，不接收副本。`,
  'plan.few-stores': (up, replicas, isConstrained) =>
    `某条规则要求 ${replicas} 个副本，各占一个 store，而届时${isConstrained ? '带有所需 label 且' : ''}处于 Up 的只有 ${formatInteger(up)} 个。`,
  'plan.full': (ids) => `store ${formatIds(ids)} 没有剩余空间。`,
  'plan.isolation-level': (level, replicas) =>
    `\`isolation-level\` 为 ${level} 时，${replicas} 个副本各需一个单独的 ${level}，而届时数量不够。`,
  'plan.no-majority': (region) => `Region ${region} 已失去多数派，无法执行成员变更。`,
  'plan.no-leader': (region) => `Region ${region} 没有 leader，而 PD 只能通过 leader 迁移副本。`,
  'plan.silent-replica': (region, ids) =>
    `Region ${region} 在 store ${formatIds(ids)} 上的副本没有响应，PD 会等待该副本恢复。`,
  'plan.no-store-fits': (region) => `符合规则的 store 上都已有 Region ${region} 的其他副本。`,

  'plan.order': (steps) =>
    `各步骤算作一次变更，顺序为：先 ${steps
      .split(' ')
      .map((step) => `\`${step}\``)
      .join('、')}，最后才是 \`remove\`。`,
  'plan.limit-first':
    '`store delete` 会解除该 store 的 `remove-peer` 限制，之后再执行 `store limit all` 会使该限制重新生效。',
  'plan.moves-open': (fewest, most) =>
    `需迁移的副本数取决于副本实际占用的磁盘空间，范围为 ${formatInteger(fewest)} 到 ${formatInteger(most)} 个。`,
  'plan.moves': (replicas, mib, varies) =>
    replicas === 0
      ? '没有副本需要迁移。'
      : `${varies ? '约' : ''}迁移 ${formatInteger(replicas)} 个副本，共 ${formatMib(mib)}。`,
  'plan.drops': (count) => `移除 ${formatInteger(count)} 个多余的副本。`,
  'plan.to': (ids, fewest, most) =>
    ids.length === 1
      ? `全部迁往 store ${formatIds(ids)}。`
      : `迁往 store ${formatIds(ids)}，每个 ${fewest === most ? formatInteger(most) : `${formatInteger(fewest)} 到 ${formatInteger(most)}`} 个。`,
  'plan.why.leaving': (count) => `来自下线的 store：${formatInteger(count)}。`,
  'plan.why.down': (count) => `替换宕机 store 上的副本：${formatInteger(count)}。`,
  'plan.why.missing': (count) => `新增副本：${formatInteger(count)}。`,
  'plan.why.isolation': (count) => `为提高隔离性：${formatInteger(count)}。`,
  'plan.why.balance': (count) => `为均衡各 store：${formatInteger(count)}。`,
  'plan.range': (fewest, most) =>
    `PD 随机挑选 Region；多次试算的结果为 ${formatInteger(fewest)} 到 ${formatInteger(most)} 次迁移。`,
  'plan.no-balancing': (isListed) =>
    `PD 不会把副本均衡到新 store：${isListed ? '`region-schedule-limit` 为 0' : '`balance-region-scheduler` 未运行'}。`,

  'plan.stay-empty': (ids) => `新的 store ${formatIds(ids)} 不会分配到任何副本。`,
  'plan.lack-label': (key, op, values) =>
    `放置规则要求${demanded(key, op, values)}；请在 \`add\` 中以 \`${key}=VALUE\` 给出 label。`,
  'plan.no-rule': '带这些 label 的 store 不符合任何放置规则。',
  'plan.no-gain': '在不降低隔离性的前提下，可迁移的 store 之间 score 的差距都在 PD 的容忍范围内。',
  'plan.unsettled': (ids) =>
    `store ${formatIds(ids)} 的剩余空间太少，PD 只按剩余空间进行均衡。实际迁移量可能远超此处的估算，且可能一直无法收敛。`,
  'plan.awaits': (ids) => `PD 必须等待处于 Disconnected 的 store ${formatIds(ids)}。`,

  'plan.no-disks': (ids) => `文本中缺少 store ${formatIds(ids)} 的磁盘容量，无法判断空间是否足够。`,
  'plan.room-assumed': '其余数据均按空间足够估算。请粘贴 `pd-ctl store`。',
  'plan.no-used': (ids) =>
    `结果取决于副本占用的磁盘空间，而文本中缺少 store ${formatIds(ids)} 的 \`used_size\`。请粘贴 \`pd-ctl store\`。`,
  'plan.may-fill': (ids) => `如果磁盘上的文件都属于 store 本身，store ${formatIds(ids)} 将没有剩余空间。`,
  'plan.fits': (id, before, after, isBound) =>
    `空间足够。用量增加的 store 中，store ${id} 的磁盘使用率最高，${describeGrowth(before, after, isBound)}。`,
  'plan.fullest': (id, before, after, isBound) =>
    `用量增加的 store 中，store ${id} 的磁盘使用率最高，${describeGrowth(before, after, isBound)}。`,
  'plan.fills': (id, before, after, isBound) =>
    `store ${id} 会被写满：磁盘使用率${describeGrowth(before, after, isBound)}。`,
  'plan.fill-too': (ids) => `store ${formatIds(ids)} 也是如此。`,
  'plan.few-replicas': (count) => `副本少于 ${count} 个且剩余空间超过 8 GiB 时，PD 不认为 store 已满。`,
  'plan.low-space': (ratio) =>
    `达到 ${formatPercent(ratio)} 后，PD 不再向该 store 发送副本；规则允许时会改用隔离性较差的 store。`,

  'plan.least': (ms) => `至少需要 ${formatDurationMs(ms)}。`,
  'plan.at-once': '不受 PD 任何限速的制约。',
  'plan.store-limit': (limit, ids, perMinute) =>
    `取决于 store limit（\`${limit}\`）：store ${formatIds(ids)} 合计每分钟 ${formatInteger(perMinute)} 个副本。在计划中加上 \`limit N\` 可以试其他值。`,
  'plan.own-limit': (id, perMinute, isDown) =>
    `取决于 store ${id} 的 \`remove-peer\` 限制：每分钟 ${formatInteger(perMinute)} 个${isDown ? '，Down 的 store 上每个副本按五分之一计' : ''}。`,
  'plan.lift-by-delete': (id) => `\`store delete\` 会解除该限制；在计划中加上 \`remove ${id}\` 可以试算。`,
  'plan.lift-again': (id) =>
    `\`store delete\` 曾解除该限制，\`store limit all\` 会使其重新生效。可用 \`store limit ${id} N remove-peer\` 调高。`,
  'plan.schedule-limit': (count) =>
    `取决于 \`replica-schedule-limit\`：同时最多 ${formatInteger(count)} 次迁移。`,
  'plan.snapshot-rate': (mib) =>
    `取决于 TiKV 的 snapshot 速率：默认每个 store 每秒 ${formatMib(mib)}（\`snap-io-max-bytes-per-sec\`）。`,

  'plan.receivers': (ids) => `接收方（store ${formatIds(ids)}）同样受此限制，因此调高 store limit 无法提速。`,
  'plan.maybe-snapshots': (ms) =>
    `如果数据压缩率低，则改由 snapshot 速率决定，至少需要 ${formatDurationMs(ms)}。可根据 \`pd-ctl store\` 中的 \`used_size\` 确认。`,
  'plan.time-open': (ms) =>
    `耗时取决于 snapshot 的大小；不压缩时需要 ${formatDurationMs(ms)}。请粘贴带有 \`used_size\` 的 \`pd-ctl store\`。`,

  'plan.traffic': (mib, usd, price) =>
    `最多 ${formatMib(mib)} 跨可用区传输，按每 GB $${price} 计最多 ${formatDollars(usd)}。`,
  'plan.traffic-likely': (mib, usd) => `如果 leader 不变，则为 ${formatMib(mib)}，${formatDollars(usd)}。`,
  'plan.traffic-about': (mib, usd, price) =>
    `约 ${formatMib(mib)} 跨可用区传输，按每 GB $${price} 计约 ${formatDollars(usd)}。`,
  'plan.from-leaders':
    '每个 snapshot 都由该 Region 的 leader 发出。PD 统计的是压缩前的大小，实际传输可能更少。',

  'plan.zones-safe': '无论变更之前、期间还是之后，任何一个可用区故障都不会使 Region 停止服务。',
  'plan.zones-as-today': '变更不会加重可用区故障的影响，但即使在当前状态下，可用区故障也可能影响服务。',
  'plan.zone-open': (zone, before) =>
    `如果 ${zone} 故障，当前会有 ${formatInteger(before)} 个 Region 停止服务。变更期间和之后的情况取决于磁盘空间是否足够。`,
  'plan.zone': (zone, before, meanwhile, after) =>
    `如果 ${zone} 故障，当前会有 ${formatInteger(before)} 个 Region 停止服务，变更期间最多 ${formatInteger(meanwhile)} 个，变更之后 ${formatInteger(after)} 个。`,
  'plan.passing': '副本是逐个增删的，其间某个 Region 会短暂地有一半 voter 位于该可用区。',
  'plan.less-isolated': '变更之后 voter 的隔离性比现在差。',

  'plan.restart-stops': (ids, vital) =>
    `重启会使 ${formatRegionIdsZh(ids)}停止服务：其多数派依赖 store ${formatIds(vital)}。`,
  'plan.restart-stopped': (ids) =>
    `${formatRegionIdsZh(ids)}现在就没有 leader 或多数派，重启不能解决这个问题。`,
  'plan.restart-waits': (ids) =>
    `重启期间，${formatRegionIdsZh(ids)}的写入要等落后的副本追上。建议待副本追上后再重启。`,
  'plan.restart-safe': '任何一个 store 停机时，每个 Region 都仍有多数派。',
  'plan.restart-moves': (leaders) => `没有副本需要迁移。${formatInteger(leaders)} 个 leader 各至少迁移一次。`,
  'plan.restart-too-long': (ms) =>
    `store 的停机时间超过 \`max-store-down-time\`（${formatDurationMs(ms)}），PD 会开始在其他 store 上补副本。`,
  'plan.restart-time': (count, ms) =>
    `取决于重启本身：${formatInteger(count)} 个 store，各自在 leader 迁出后停机 ${formatDurationMs(ms)}。`,
  'plan.restart-assumed': '可以用 `restart 90s` 指定实际时长。',
  'plan.restart-zone': (zone, store, stop) =>
    `最坏情况：store ${store} 重启时 ${zone} 故障，${formatInteger(stop)} 个 Region 停止服务，直到该 store 恢复。`,

  'plan.assumed': '文本未说明的部分，计划作了如下假设。',
  'plan.default-limits': 'store limit 为 PD 的默认值；请粘贴 `pd-ctl store limit`。',
  'plan.default-rule': (count) =>
    `只有一条 ${count} 个 voter 的规则，TiFlash 保持现有的 learner；请粘贴 \`config placement-rules show\`。`,
  'plan.default-isolation': (label) => `副本按 label \`${label}\` 分散；请粘贴 \`config show\`。`,
  'plan.default-size': (count, mib) =>
    `${formatInteger(count)} 个大小未知的 Region 各按 ${formatMib(mib)} 计。`,
  'plan.default-used': '磁盘上的文件全部计为 store 的数据；请粘贴带有 `used_size` 的 `pd-ctl store`。',
  'plan.default-disks': '所有磁盘规格相同，仅按数据量均衡；请粘贴 `pd-ctl store`。',
  'plan.default-weights': '所有 `region_weight` 都是 1；请粘贴 `pd-ctl store`。',
  'plan.disconnected': (ids) => `处于 Disconnected 的 store ${formatIds(ids)} 会恢复。`,
  'plan.catch-up': '落后的副本会追上。',

  'story.rehearsal': (replicas, speedup) =>
    `你计划的变更${replicas === 0 ? '' : `：PD 需要迁移 ${formatInteger(replicas)} 个副本`}。${speedup === 1 ? '模拟时间与实际时间一致。' : `模拟中的 1 秒相当于实际集群中的 ${formatDurationMs(speedup * 1_000)}。`}`,
  'run.clock': (speedup) =>
    speedup === 1
      ? 'store limit 和 snapshot 按实际速率运行，模拟时间与实际时间一致。'
      : `store limit 和 snapshot 加快 ${formatInteger(speedup)} 倍：模拟中的 1 秒相当于实际集群中的 ${formatDurationMs(speedup * 1_000)}。`,
  'run.only-plan': 'PD 只执行计划内的调度：不合并 Region，仅在新增 store 后均衡副本。',
  'run.no-disks': '文本没有给出每个 store 的容量，因此模拟中的磁盘不会写满。',
  'run.no-used-size': (ids) =>
    `文本没有给出 store ${formatIds(ids)} 的 \`used_size\`。模拟中每个副本最多占用 PD 统计的大小，因此实际磁盘可能更早或更晚写满。`,
};
