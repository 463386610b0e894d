import type { RunbookWords } from '../../../model/words/runbook.ts';

export const runbookZh: RunbookWords = {
  headings: { steps: '执行：', check: '验证：', undo: '回滚：' },
  systems: {
    tidb: (hasCdc) =>
      `适用于通过 TiUP 1.17 部署的 TiDB 8.5${hasCdc ? '，以及 TiCDC 老架构（newarch = false）' : ''}。`,
    raw: (hasCdc) =>
      `适用于通过 TiUP 1.17 部署的 TiKV 和 PD 8.5${hasCdc ? '，以及 TiKV-CDC' : ''}。`,
    risingWave: '适用于 meta、compute 和 frontend 节点分开部署的 RisingWave 3.0。',
  },
  placeholders: '请替换尖括号中的内容，并逐行执行。',
  sqlLines: '以分号结尾的行需在 SQL 客户端中执行。',
  dataLoss: (how) => `数据丢失：${how}`,
  loss: {
    unsafeRecovery: '有损恢复可能丢失已提交的写入，并导致索引不一致。仅在这些 store 永远无法启动时使用。',
    transaction: (txn) => `终止 ${txn} 的会话会丢弃其未提交的写入。`,
    view: (view) => `删除 ${view} 会删除其数据和状态。`,
    skipped: (changefeed) =>
      `${changefeed} 的下游永远不会收到原 checkpoint 与更晚的新 checkpoint 之间的变更。`,
    removed: (changefeed) => `删除 ${changefeed} 会删除其 checkpoint，此后 GC 可能清理尚未同步的变更。`,
    otherSink: (changefeed) => `如果 ${changefeed} 的新 URI 指向其他下游，原下游将不再收到变更。`,
  },
  waitUntil: (condition) => `重复执行，直到满足：${condition}。`,
  expected: (condition) => `确认：${condition}。`,
  lacks: (system, action) => `${system} 没有与“${action}”对应的命令。`,
  unknown: (action) => `Raftide 不知道与“${action}”对应的真实命令。`,
  notUnderTiup: (process) => `如果 ${process} 不由 systemd 管理，请使用进程管理器或 Kubernetes 的等效命令。`,
  keepsDown: 'systemd 会重启被强制结束的进程，所以还要停止它。',
  gracefulSince:
    '从 8.5.5 起，TiKV 收到 SIGTERM 时才会迁出 leader。在更早的版本上，请先为该 store 添加 evict-leader-scheduler，并在 store 恢复后将其移除。',
  mayBeOn: (name) => `真实的 PD 可能已在运行 ${name}。此时这一步不会改变任何内容，请跳过其回滚。`,
  recordValue: (name) => `记录 ${name} 的当前值，以便回滚。`,
  recordLimits: '记录每个 store 的 add-peer 和 remove-peer 限制，以便回滚。',
  recordView: '记录视图的定义，以便回滚。',
  recordChangefeed: '记录 changefeed 的 checkpoint 和配置，以便回滚。',
  restoreLimits: '然后对原先限制不同的每个 store 执行：',
  restoreDownTime: '然后恢复该配置。否则任何 store 停机达到这一时长，即使是维护，PD 都会迁走其副本。',
  notPrinted: {
    simulated: (value) => `${value} 是按本次模拟的比例设置的值，不适用于真实集群。`,
    unsafe: (value) => `${value} 超出了真实集群的安全范围。`,
    illegal: (value) => `真实集群不接受 ${value}。`,
  },
  chooseValue: (name, realDefault, min, max) =>
    `${name} 的真实默认值为 ${realDefault}。请在 ${min} 到 ${max} 之间取值。`,
  eachStore: '对每个 store 重复此操作。',
  editConfig: 'TiUP 的 reload 或升级会覆盖此修改。如需保留，还要通过 `tiup cluster edit-config` 设置。',
  editRules: (replicas) =>
    `在 rules.json 中，用以下规则替换这 ${replicas} 个副本的规则（最初为 "default"）。把 location_labels 和 isolation_level 复制到每条规则中，并保留其余规则。`,
  editOwnRules: {
    in: (zone) =>
      `在 rules.json 中，从每个 key 范围的 voter 规则中减去一个副本，再添加一条规则："role": "leader"、"count": 1，标签约束为 "in" ${zone}。`,
    out: (zone) =>
      `在 rules.json 中，为 ${zone} 中的副本设置 "role": "follower" 的规则，并给 voter 和 leader 规则添加标签约束 "notIn" ${zone}。副本总数保持不变。`,
    any: (zone) => `在 rules.json 中，把 ${zone} 的 leader 或 follower 规则的 role 改回 "voter"。`,
  },
  editSpans:
    '复制 changefeed 的配置。在副本的 [scheduler] 一节中设置 enable-table-across-nodes = true，并让 region-threshold 小于该表的 Region 数。',
  storeTopology: (zone) =>
    `在拓扑文件的 tikv_servers 下列出一台新主机。其 server.labels 的键与其他 store 相同，可用区为 ${zone}。`,
  captureTopology: (section, zone) => `在拓扑文件的 ${section} 下列出可用区 ${zone} 中的一台新主机。`,
  cancelWhileOffline: '只有 store 处于 Offline 状态时才能回滚删除，变为 Tombstone 后则不能。',
  allLostStores: '列出所有永久损坏的 store，包括 TiFlash。它们会变为 Tombstone，且无法再加入集群。',
  drainSkips: '仅当所有 changefeed 均为 normal 时才继续。drain 会跳过其他 changefeed，却仍报告 0 张表。',
  pauseBlocksGc:
    '暂停的 changefeed 会阻塞 GC。超过 gc-ttl（默认 24 小时）后 GC 继续推进，该 changefeed 将无法恢复。',
  keepUri: (changefeed) => `请从自己的记录中获取 ${changefeed} 原来的 sink URI，因为 \`query\` 会隐藏密码。`,
  needsSink: '更新时会连接下游，下游不可用时更新会失败。请确认命令显示的改动。',
  beforeGc: '仅在 GC 越过所记录的 checkpoint 之前有效。',
  createView: (view) => `按记录的定义重新创建 ${view}，它会从上游回填数据。`,
  noRollback: {
    unsafeRecovery: '有损恢复无法回滚。请从备份恢复丢失的数据。',
    transaction: (txn) => `终止会话无法回滚。应用必须重新执行 ${txn}。`,
    changes: (changefeed) => `回滚不会补发 ${changefeed} 的下游错过的变更。请用全量备份恢复下游。`,
  },
  nothingToUndo: '无需回滚。',
  expect: {
    noLeaders: 'leader_count 为 0',
    leadersReturn: '该 store 不在列表中，或因已无驱逐而返回 404',
    leadersMove: {
      in: (zone) => `只有 ${zone} 中的 store 有 leader`,
      out: (zone) => `${zone} 中各 store 的 leader_count 为 0`,
      any: (zone) => `${zone} 中各 store 的 leader 数趋于均衡`,
    },
    paused: (isPaused) => `paused 为 ${isPaused}`,
    listed: (name, isListed) => `${name} ${isListed ? '在' : '不在'}列表中`,
    offline: 'state_name 为 Offline 或 Tombstone',
    emptied: 'region_count 降为 0，state_name 变为 Tombstone',
    tombstone: '状态为 Tombstone',
    notOffline: 'state_name 不再是 Offline',
    storeJoined: '新 store 的状态为 Up',
    filled: '新 store 的状态为 Up，标签正确，且 region_count 在增长',
    noDownPeers: 'count 为 0',
    recovered: '最后一个阶段显示有损恢复已完成',
    consistent: '最后一个阶段列出的表均未报错',
    newLeader: '另一个成员成为 leader',
    newOwner: '另一个 capture 成为 owner',
    drained: 'current_table_count 为 0',
    joined: '新的 capture 出现在列表中',
    advances: '状态为 normal，且 checkpoint 在推进',
    allAdvance: '所有 changefeed 均为 normal，且 checkpoint 在推进',
    stopped: '状态为 stopped',
    up: '状态为 Up 或 Healthy',
    restarted: 'state_name 为 Up，且 start_ts 是本次启动的时间',
    disconnected: '20 s 后 state_name 为 Disconnected（超过 max-store-down-time 后才变为 Down）',
    active: '输出为 active',
    inactive: '输出为 inactive 或 failed',
    running: '返回 RUNNING',
    flushed: '语句在数秒内返回，说明视图已恢复更新',
    value: (name) => `${name} 为新值`,
    restored: (name) => `${name} 已恢复为原值`,
    gone: (name) => `${name} 不再出现在列表中`,
  },
};
