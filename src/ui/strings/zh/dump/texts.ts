import { formatUtc } from '../../../../dump/time.ts';
import { formatInteger, formatMib, formatIds } from '../../../../dump/words/format.ts';
import type { importSentences } from '../../../../dump/words/texts.ts';
import { formatRegionIdsZh } from './grammar.ts';

export const textsZh: typeof importSentences = {
  'topic.broken': '当前状况',
  'topic.offline': '正在下线的 store',
  'topic.loss': '宕机影响',
  'topic.lag': 'checkpoint 受阻原因',
  'topic.gc': 'GC 受阻原因',
  'topic.barrier': 'barrier 受阻原因',
  'topic.slow': '慢 store',
  'topic.restart': '重启后的延迟',
  'topic.leaders': 'leader 分布',
  'topic.hot': '热点',
  'topic.operators': 'PD 当前的调度',
  'topic.merges': '空 Region 与合并',
  'topic.traffic': '跨可用区流量',
  'topic.missing': '现有文本无法确定的事项',
  'story.title': '从 PD 导入',
  'story.shows': (storeCount, regionCount) =>
    `PD 所报告的 ${storeCount} 个 store 和 ${regionCount} 个 Region。`,
  'story.start': '你的集群：副本和 leader 的初始位置与 PD 报告的一致。',
  'story.reduced': (each) => `缩减后的集群：这里的一个 Region 代表至多 ${each} 个真实的 Region。`,
  'story.survives': '所有 Region 都仍有多数派，失去 leader 的 Region 会重新选举。',
  'story.stops': (stopped, all, first) =>
    `这次宕机使 ${all} 个 Region 中的 ${stopped} 个失去多数派。第一个是 Region ${first}。`,
  more: (count) => `同类情况还有 ${formatInteger(count)} 条。`,
  'read.version': (version) => `v${version}`,
  'read.time': (ms) => `截至 ${formatUtc(ms)}`,
  'read.stores': (count, whole) => `${formatInteger(count)} 个 store${whole ? '' : '（可能不全）'}`,
  'read.zones': (count, label) => `按标签 \`${label}\` 分为 ${count} 个可用区`,
  'read.regions': (count, whole) => `${formatInteger(count)} 个 Region${whole ? '' : '（集群的一部分）'}`,
  'read.nothing': (name) =>
    `${name}：未能识别；应为 pd-ctl、tiup、cdc cli 或 SQL 的输出，拓扑文件、日志行或 await-tree。可先粘贴 \`pd-ctl store\`。`,
  'read.unreached': (name) => `${name}：命令没有连上服务器，因此没有数据；请换一个 PD 地址。`,
  'read.failed': (name) => `${name}：命令输出的是错误而不是数据。`,
  'read.cut': (name, line) => `${name}：第 ${line} 行被截断或损坏；只读取完整的条目。`,
  'read.uneven': (name, line, cells, columns) =>
    `${name}：第 ${line} 行被截断或损坏，该行有 ${cells} 个单元格，而表头有 ${columns} 个；只读取完整的行。`,
  'read.no-rows': (name, line) => `${name}：第 ${line} 行：只有表头，没有数据行。`,
  'read.empty': (name) => `${name}：空列表；其含义取决于它上方的命令。`,
  'read.some-regions': (name, read, count) =>
    `${name}：读到 ${formatInteger(count)} 个 Region 中的 ${formatInteger(read)} 个。`,
  'read.some-stores': (name, read, count) =>
    `${name}：读到 ${formatInteger(count)} 个 store 中的 ${formatInteger(read)} 个。`,
  'read.expected': (name, path, expected, got) => `${name}：${path}：应为 ${expected}，实为 ${got}`,
  'read.too-large': (name, mib) => `${name}：内容过大；最多读取 ${formatMib(mib)}。`,
  'read.unreadable': (name) => `${name}：无法读取；应为文本文件。`,
  'missing.answer':
    '现有文本还不足以得出任何结论。请粘贴完整的输出，或 `slow region`、`slow table`、`operator timeout` 之类的日志行。',
  'missing.store': '如需确认各 store 的存活状态和所在可用区，请粘贴完整的 `pd-ctl store`。',
  'missing.region': '如需逐个分析整个集群的 Region，请粘贴完整的 `pd-ctl region`。',
  'missing.config': (replicas, mib) =>
    `缺少 PD 配置，请粘贴 \`config show\`。目前暂按${replicas === 0 ? '' : ` ${replicas} 副本、`}合并上限 ${formatMib(mib)} 计算。`,
  'missing.scheduler': '如需确认正在运行的调度器，请粘贴完整的 `scheduler show`。',
  'missing.zones': (labels) =>
    `无法确定 store 的位置：${labels === '' ? 'store 未配置标签' : `请选择表示可用区的标签（${labels}）`}。`,
  'missing.label': (ids, label) =>
    `store ${formatIds(ids)} 缺少标签 \`${label}\`，无法确定所在可用区，分析可用区宕机时不会计入。`,
  'missing.time':
    '输出中没有当前时间，无法计算 changefeed 的同步延迟。请补充同一时刻的日志行或 `pd-ctl store`。',
  'missing.rules': (hasRules, hasMembers) =>
    `以下信息未知：${hasRules ? '' : '放置规则（请粘贴 `config placement-rules show`）、'}\`merge_option=deny\`，以及${hasMembers ? '' : ' PD 成员（请粘贴 `tiup cluster display`）和'}客户端的位置。`,
  'run.needs-stores': '模拟需要全部 store：请提供 `pd-ctl store` 的输出，不带编号。',
  'run.needs-regions':
    '模拟需要完整的 key 空间：请提供 `pd-ctl region` 的输出，不带编号或 `topwrite` 之类的子命令。',
  'run.needs-keys': (region) =>
    `Region ${region} 没有 start_key：可能粘贴的是 \`region check\` 的输出；请提供 \`pd-ctl region\` 的输出。`,
  'run.other-cluster': '所列的 store 上没有任何 voter：store 与 Region 应来自同一个集群。',
  'run.too-many-stores': (count, max) => `最多模拟 ${max} 个 store，实有 ${count} 个。`,
  'run.id-too-high': (kind, id, limit) => `${kind} ${id} 的 ID 过大，无法模拟；ID 应小于 ${limit}。`,
  'run.invalid': (why) => `无法模拟此集群：${why}`,
  'run.renamed': (pairs) => `可用区改名：${pairs}。`,
  'run.one-zone': (count, max) =>
    `地图最多显示 ${max} 个可用区，而实际有 ${count} 个，因此所有 store 都放在同一个可用区。`,
  'run.left-out': (tombstones) => `未包含：${tombstones} 个 Tombstone。`,
  'run.dead': (ids) => `与导出数据一致，store ${formatIds(ids)} 在模拟开始时即处于宕机状态。`,
  'run.removed': (ids) =>
    `PD 已移除的 store ${formatIds(ids)} 上仍留有 voter。计算多数派时仍包含这些 voter，但不会有任何响应。`,
  'run.offline': (ids) => `PD 会继续迁出 store ${formatIds(ids)} 上的副本。`,
  'run.recovers': (ids) =>
    `${formatRegionIdsZh(ids)} 在模拟中会自行恢复：导出数据中不包含 leader 缺失、副本落后或变更卡住的原因。`,
  'run.reduced': (all, kept, alone, each) =>
    `${formatInteger(all)} 个 Region 缩减为 ${formatInteger(kept)} 个。${alone === 0 ? '' : `有风险或负载高的 ${alone} 个单独保留，其余`}相邻 Region 最多 ${each} 个合为一个，各 store 的 leader、副本与负载占比保持不变。PD 不再合并这些 Region，只在演练计划时做均衡。`,
  'run.keys-replaced': 'key 已替换为编号，顺序与表的边界保持不变。',
  'run.even-load': '导出数据中没有流量信息，负载均匀分配到各 Region。',
  'run.assumed': (isPdKnown) =>
    `PD 成员${isPdKnown ? '以其真实的可用区和状态开始' : '分散在各可用区'}。选举与心跳比生产环境快十倍。除非计划另有说明，store limit 和 snapshot 按实际速率运行。`,
};
