import type { Strings } from '../../index.ts';

export const inspector: Strings['inspector'] = {
  cause: 'checkpoint 卡在哪里',
  hint: '点击 Region、store、capture 或消息查看详情，右键可列出可用操作。',
  waiting: '正在加载 …',
  actions: '可用操作',
  changes: '与上一步相比',
  noChanges: '与上一步相比没有变化。',
  progress: 'progress',
  follower: 'follower',
  matched: 'match',
  next: 'next',
  sends: '正在发送',
  sending: {
    probe: '一条 append，探测日志的匹配位置',
    replicate: 'append',
    snapshot: '快照',
  },
  paused: '等待响应',
  inFlight: '在途',
  appends: (count) => `${count} 条 append`,
  snapshotTo: (index) => `到 ${index} 为止的快照`,
  heard: '收到过消息',
  heardLately: '最近有',
  heardNot: '最近没有',
  close: '清除选择',
  splitAt: '指定 key 分裂 …',
};

export const written: Strings['written'] = {
  take: '下载输出（ZIP）',
  nothing: '还没有 changefeed 写入任何内容。',
};

export const database: Strings['database'] = {
  title: '查询数据库',
  query: 'SQL 查询',
  ask: '查询',
  waiting: '正在获取 SQLite …',
  more: (rows) => `显示前 ${rows} 行。`,
};

export const log: Strings['log'] = {
  byYou: (words) => `你：${words}`,
  byTest: (words) => `测试写入：${words}`,
  byScript: (words) => `脚本：${words}`,
  matters: '要点',
  every: (lines) => `全部 ${lines} 行`,
  wholeCluster: '整个集群',
  times: (times) => `${times} 次`,
  others: {
    requests: (count) => `；另有 ${count} 个请求也是如此`,
    senders: (count) => `；另有 ${count} 个发送方也是如此`,
  },
  filter: '按关键词过滤',
  families: '事件类别',
  anyKind: '不限类别',
  none: '没有匹配的行。',
  dropped: '较早的日志已清理。',
};

export const checks: Strings['checks'] = {
  times: (count) => `${count} 次`,
  intro: '这些检查会逐条校验运行中的所有事件，且不与被检查的组件共用代码。',
  evaluations: '校验次数',
  never: '尚未校验',
  violated: (count) => `失败 ${count} 次`,
  alerts: '真实的 Prometheus 会发出的告警',
  rule: (expr, seconds) => `${expr} 持续 ${seconds} 秒`,
  alertTimes: '告警规则来自 TiCDC，按真实时间设定。超时缩短后，运行中的 6 秒按 1 分钟计。',
  faults: '生效中的故障',
  heal: '解除',
};

export const console: Strings['console'] = {
  line: '要发送的操作',
  answers: '集群的响应',
  send: '发送',
  nothing: '输入一个操作，或运行一个示例：',
  examples: { raw: '写入一个 key，再分别从 leader 和 follower 读取', bank: '在事务中转账' },
  hint: (ops) => `${ops} · store=ID 直接请求该 store，不论谁是 leader · ↑ 之前的输入`,
  tools:
    '还有 txnBegin、disaster、switchover、cdc redo apply、cdc cli undo（仅为提案）、FLASHBACK CLUSTER、tikv-br',
  notTyped: (word, ops) => `${word} 不是 KV 操作；可用的有 ${ops}`,
};
