import type { CellFormat, CellLocationKind } from '../../../../dump/read/parsed-text.ts';
import { formatNames, formatInteger, formatMib, formatIds } from '../../../../dump/words/format.ts';
import type { inputSentences } from '../../../../dump/words/inputs.ts';

const unreadLineMessage = (what: string, instead: string) => (name: string, line: number) =>
  `${name}：第 ${line} 行：${what}，不予读取；${instead}。`;

const EXPECTED_FORMATS: Readonly<Record<CellFormat, string>> = {
  id: '一个 id',
  count: '整数',
  number: '数字',
  size: '形如 120.5GiB 的大小',
  flag: '布尔值（1、0、true 或 false）',
  state: '状态（Up、Disconnected、Down、Offline 或 Tombstone）',
  'peer-state': '状态（NORMAL、PENDING 或 DOWN）',
  time: '形如 2025-03-04 18:00:00 的时间',
  timestamp: '位数完整的时间戳',
  duration: '形如 1h30m 的时长',
  key: '十六进制数字',
  labels: '由键和值组成的 JSON 列表',
  peers: '给出每个副本所在 store 的列表',
  'one-mark': '能分清小数点与千位分隔符的数字（保存时请不要分组）',
  'all-digits': '完整的数字（科学记数法已将其舍入；请把该列保存为普通数字）',
};

const PLACES: Readonly<Record<CellLocationKind, (place: string) => string>> = {
  line: (place) => `第 ${place} 行：`,
  entry: (place) => `第 ${place} 条：`,
  store: (place) => `store ${place}：`,
  Region: (place) => `Region ${place}：`,
};

export const inputsZh: typeof inputSentences = {
  'topic.layout': '部署拓扑',
  'topic.listed': '文本中的 Region',
  'unread.toml': unreadLineMessage(
    '这是 TOML 配置',
    'PD 的配置请用 `pd-ctl config show`，changefeed 请用 `cdc cli changefeed query`',
  ),
  'unread.metrics': unreadLineMessage('这是 `/metrics` 的输出', '请改用 `pd-ctl store`'),
  'unread.sql-error': (name, line) =>
    `${name}：第 ${line} 行：这是 SQL 错误而不是结果；请以 PROCESS 权限执行 \`SELECT * FROM information_schema.TIKV_STORE_STATUS\`。`,
  'unread.table': unreadLineMessage(
    '该表格缺少可识别的表头',
    '请执行 `SELECT * FROM information_schema.TIKV_STORE_STATUS` 并连同表头一起复制',
  ),
  'unread.kubectl': unreadLineMessage('这是 kubectl 的列表', '请改用 `kubectl get tidbcluster NAME -o yaml`'),
  'unread.captures': unreadLineMessage('这是 TiCDC 的 capture 列表', '请改用 `cdc cli changefeed list`'),
  'unread.json': unreadLineMessage(
    '这是无法识别的 JSON',
    'store 请用 `pd-ctl store`，Region 请用 `pd-ctl region`',
  ),
  'unread.yaml': unreadLineMessage(
    '这份 YAML 没有列出 PD 或 TiKV 节点',
    '请改用 `tiup cluster show-config NAME`',
  ),
  'unread.excerpt': unreadLineMessage(
    '这是 jq 或 grep 的输出，缺少所需的字段名或 id',
    '请去掉过滤后重新执行命令',
  ),
  'unread.inventory': unreadLineMessage('这是 Ansible 的 inventory', '请改用 `pd-ctl store`'),
  'unread.html': unreadLineMessage('这是网页', '请改用 `pd-ctl store`'),
  'unread.scenario': unreadLineMessage('这是场景文档', '请用 `raftide run` 打开，或将它单独拖入页面'),
  'read.packed': (name, packing) =>
    packing === 'binary'
      ? `${name}：二进制文件；请改为粘贴 \`pd-ctl store\` 的文本。`
      : `${name}：${packing} 压缩文件；请先用 \`${packing === 'gzip' ? 'gunzip' : 'unzip'}\` 解压。`,
  'read.skipped': (name, line, words, others) =>
    `${name}：无法解析第 ${line} 行（“${words}”）${others === 0 ? '' : `及其后的 ${formatInteger(others)} 行`}。`,
  'read.some-peers': (name) =>
    `${name}：每个 Region 只有部分副本；要判断多数派，请执行 \`SELECT * FROM information_schema.TIKV_REGION_PEERS\`。`,
  'read.last-region': (name, id) => `${name}：内容在 Region ${id} 处被截断，该 Region 不计入。`,
  'read.cell': (name, unit, places, field, form, got) =>
    `${name}：${places.length === 0 ? '' : PLACES[unit](formatIds(places))}\`${field}\`：应为${EXPECTED_FORMATS[form]}，${places.length > 1 ? `共 ${formatInteger(places.length)} 处，第一处` : ''}实为 ${got}。`,
  'read.some-rows': (name, read, count) =>
    `${name}：tiup 统计有 ${formatInteger(count)} 行，文本中只有 ${formatInteger(read)} 行。`,
  'read.no-anchor': (name, line, alias) =>
    `${name}：第 ${line} 行：别名 \`*${alias}\` 没有锚点；其上方应有 \`&${alias}\`。`,
  'read.aliases': (name, line, alias) =>
    `${name}：第 ${line} 行：\`*${alias}\` 等别名会展开成数千份重复内容，因此不读取这份 YAML；请改用 \`tiup cluster show-config NAME\`。`,
  'tiup.status': (role, status, addresses, count, all) =>
    `tiup 显示 ${all} 个 \`${role}\` 节点中有 ${count} 个为 ${status}：${addresses}。`,
  'tiup.unasked': 'tiup 通过 PD 查询 store 状态，而 PD 无响应，因此这些 store 的状态未知。',
  'tiup.unregistered': 'PD 中没有该地址的 store：该节点从未启动，或已被移除。',
  'unproven.stores': (ids) =>
    `该结论的前提是 store ${formatIds(ids)} 为 Up，但现有文本无法确认。请补充 \`pd-ctl store\`。`,
  'unproven.rows': (addresses) => `该结论未考虑 tiup 显示的 ${addresses} 的状态。请补充 \`pd-ctl store\`。`,
  'unproven.members': '该结论的前提是所有 PD 成员均有响应，但现有文本无法确认。请补充 `pd-ctl health`。',
  'unproven.cells': (fields) => `该结论未考虑 ${formatNames(fields)} 中无法读取的内容。`,
  'read.members': (count) => `${count} 个 PD 成员`,
  'read.invented': (count) => `${formatInteger(count)} 个虚构的 Region`,
  'missing.labels': '文本中没有标签，无法确定 store 的位置。请补充 `pd-ctl store`。',
  'assumed.all-stores': '无法从文本确认 store 列表是否完整，暂按完整处理。可用 `pd-ctl store` 确认。',
  'assumed.all-regions': '缺少各 store 的计数，无法核对 Region 列表是否完整，暂按完整处理。',
  'assumed.numbers': 'store id 未知，暂按文本中的顺序编号。补充 `pd-ctl store` 后会按地址关联。',
  'assumed.up': '文本中未给出状态的 store 无法确认是否存活，暂按 Up 处理。',
  'assumed.voters': '无法区分哪些副本是 learner。除已知 TiFlash store 上的副本外，均按 voter 计算。',
  'assumed.healthy': (leaders) =>
    `文本未标明哪些副本${leaders ? '是 leader、哪些' : ''}落后或失联，可通过 \`pd-ctl region\` 获取。`,
  'assumed.unmatched': (address, others) =>
    `文本中没有 ${address}${others === 0 ? ' ' : ` 及另外 ${formatInteger(others)} 个节点`}对应的 store id，无法确定其上的数据，各项结论均未计入。`,
  'assumed.scale-out':
    '集群其余部分的信息缺失：不含 `pd_servers` 或 `tikv_servers` 的拓扑文件是扩容文件。请补充 `tiup cluster show-config NAME`。',
  'assumed.pods': (zones, isGuessed) =>
    `Pod 在 Kubernetes 中的实际位置未知，暂按均匀分布在 ${zones} 个可用区${isGuessed ? '（文件未指明可用区）' : ''}、每个 Pod 独占一个节点处理。`,
  'assumed.any-node':
    'Pod 在 Kubernetes 中的实际位置未知。文件未要求 TiKV 跨可用区分布，所有 Pod 可能被调度到同一个可用区。可用 `topologySpreadConstraints` 打散。',
  'story.layout': '你的部署拓扑',
  'story.invented': (storeCount, regionCount) =>
    `你的拓扑：${storeCount} 个 store，以及 ${formatInteger(regionCount)} 个虚构的 Region。`,
  'story.invented-stop': (stopped, all) => `这次宕机使 ${all} 个虚构 Region 中的 ${stopped} 个失去多数派。`,
  'run.keyless':
    '文本中没有 key，因此 Region 按 id 排列，并统一套用第一个 key 的规则。key 和大小可从 `TIKV_REGION_STATUS` 获取。',
  'store.address': (id, address) => `store ${id} 即 ${address}。`,
  'layout.invented': (count) =>
    `文件中没有 Region，因此虚构了 ${formatInteger(count)} 个，并按 PD 的方式放置。数量只表示比例；大小和负载并非你的真实数据。`,
  'layout.few': (wanted, voters) =>
    `PD 要求每个 Region 有 ${wanted} 个副本，但只能放置 ${voters} 个：store 太少，或满足 \`isolation-level\` 的位置太少。`,
  'layout.unused': (label) =>
    `\`replication.location-labels\` 中未配置标签 \`${label}\`，PD 会忽略该标签，可能把多个副本放在同一位置。`,
  'layout.unlabelled': (labels) =>
    `\`location-labels\` 中的以下标签未在文件中的任何 store 上配置：${labels}。`,
  'listed.stores': (count) => `文本中的 ${formatInteger(count)} 个 store 均为 Up。`,
  'listed.some': (count) => `文本列出了 ${formatInteger(count)} 个 Region，可能不全。`,
  'listed.regions': (count) => `文本列出了 ${formatInteger(count)} 个 Region，但没有给出其全部副本。`,
  'listed.sizes': (mib, empty, id, most) =>
    `这些 Region 共 ${formatMib(mib)}，其中 ${formatInteger(empty)} 个为空。最大的是 Region ${id}，有 ${formatMib(most)}。`,
  'listed.leaders': (store, count) => `store ${store} 上的 leader 最多：${formatInteger(count)} 个。`,
  'listed.replicas': '如需分析副本分布，请补充完整的 `TIKV_REGION_PEERS` 和 `TIKV_STORE_STATUS`。',
};
