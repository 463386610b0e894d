import { brief, count as grouped, tenths } from '../../format.ts';
import type { stage as english } from '../../en/stage.ts';
import type { Said } from '../../said.ts';

const MESSAGES: Readonly<Record<string, string>> = {
  append: '追加',
  'append reply': '确认',
  vote: '请投我',
  'vote reply': '投票',
  'pre-vote': '预投票',
  'pre-vote reply': '预投票答复',
  heartbeat: '心跳',
  'heartbeat reply': '答复',
  snapshot: '快照',
  'campaign now': '立即竞选',
  MsgTransferLeader: '能接手吗？',
};

export const stage: Said<typeof english> = {
  view: '故事',
  look: '页面外观',
  looks: { story: '故事', instruments: '仪表' },
  showLook: { story: '显示故事视图', instruments: '显示全部仪表' },
  fullScreen: '全屏',
  captions: '说明',
  caption: (index, words) => `说明 ${index}：${words}`,
  map: (title) => `${title}的 store 与 Region`,
  rate: (perSecond) => `${perSecond}/秒`,
  reconnect: (zone) => `重新连接${zone}`,
  mend: (verb, name) => `${verb} ${name}`,
  messageName: (label) => MESSAGES[label] ?? label,
  stage: {
    client: '客户端',
    inZone: (zone) => `位于${zone}`,
    write: (op, key, ts) => (key === '' ? `${op} ${ts}` : `${op} “${key}”${ts === '' ? '' : ` @ ts ${ts}`}`),
    wait: (count, isBrief, isSample) => `${count}${isSample ? '+' : ''} ${isBrief ? '等待' : '个写入在等待'}`,
    pdDoes: '时间戳、路由',
    regions: 'Region',
    keys: (regions) => (regions > 12 ? `${grouped(regions)} 个 Region，按键排列` : '按键的顺序'),
    regionName: (id, from, to) => `Region ${id}，键从 ${from} 到 ${to}`,
    newRegion: (id) => `${id}，新`,
    stores: (count, down, isBrief) =>
      isBrief ? `× ${count}` : `${count} 个 store${down === 0 ? '' : `，${down} 个宕机`}`,
    timestampHint: '时间戳：物理 · 逻辑',
    hlcHint: 'HLC：物理 · 逻辑',
    leader: 'leader',
    follower: 'follower',
    learner: 'learner',
    candidate: 'candidate',
    noLeader: '没有 leader',
    staleLeader: '过时的 leader',
    newLeader: '新 leader',
    ledBefore: '原 leader',
    health: { down: '宕机', paused: '已暂停' },
    gone: '✕ 已丢失',
    restart: '重启',
    resume: '恢复',
    cutOff: '已隔离',
    away: (roundTrip) => `到客户端的往返时延为 ${roundTrip}。`,
    reconnect: '已隔离 · 重新连接',
    resolvedTs: 'Resolved ts',
    resolvedMeans: '潮水：其下不再改变',
    checkpoint: 'Checkpoint',
    checkpointMeans: '其下均已复制',
    sinks: '每个点是一次写入，越旧沉得越深。',
    hereNow: '它现在在这里',
    stuck: (us) => `停滞 ${tenths(us)}`,
    lagReached: (us) => `复制延迟曾达 ${tenths(us)}`,
    owner: 'owner',
    range: (from, to) =>
      from === '−∞'
        ? to === '+∞'
          ? '全部键'
          : `${to} 之前`
        : to === '+∞'
          ? `${from} 之后`
          : `${from} 到 ${to}`,
    span: {
      copies: (range) => `复制 ${range}`,
      waits: (range) => `${range} 等待`,
      prepares: (range) => `扫描 ${range}`,
      stops: (range) => `停止 ${range}`,
      tookOver: (range) => `接管 ${range}`,
      had: (range) => `曾有 ${range}`,
      down: (range) => `✕ ${range}`,
    },
    changefeeds: 'Changefeed',
    secondCluster: '第二个集群',
    firstCluster: '第一个集群',
    behind: (us) => `落后 ${tenths(us)}`,
    behindMeans: '：它拥有 checkpoint 之前的全部写入',
    heldBy: (what) => `：受阻于 ${what}`,
    ddlRuns: (verb, table, us) => `${table} 上的 ${verb}，已在下游执行 ${tenths(us)}`,
    jobLock: (us) => `DDL job 表中的一把锁，已持续 ${tenths(us)}`,
    feedIs: (state) => `；changefeed 的状态是“${state}”`,
    noCheckpoint: '还没有 checkpoint',
    noChangefeed: '没有 changefeed',
    lost: (us) => `丢失 ${brief(us)}`,
    lostMeans: (lost, torn) => `：缺少 ${lost} 个事务${torn === 0 ? '' : `，${torn} 个不完整`}`,
  },
  chart: {
    latency: '写入延迟',
    latencyKey: '点：一次写入 · 线：最慢的写入',
    lag: '复制延迟',
    median: '中位数',
    rising: '仍在增加',
    behind: '落后',
    lost: '丢失',
    now: '现在',
    noWrites: '没有写入',
    thisWrite: (us) => `这次写入：${brief(us)}`,
    mark: (deed, count) => (count > 1 ? `${count} 个操作` : deed.replace(/。$/, '')),
    ghost: (isMine, clicks, isDeath) =>
      isMine
        ? `如果没有你的${clicks === 1 ? '' : ` ${clicks} 次`}点击`
        : isDeath
          ? '如果它没有崩溃'
          : '如果没有发生',
    timeline: '时间轴',
    described: (moment, medianUs) =>
      medianUs === null ? moment : `${moment}；写入延迟中位数 ${brief(medianUs)}`,
  },
  table: {
    heads: (isMine, clicks) =>
      isMine ? `自你${clicks === 1 ? '' : `的 ${clicks} 次`}点击以来` : '自发生以来',
    with: '有',
    without: '没有',
    mean: (count) => `其 ${count} 次写入的平均值`,
    slowest: '最慢的写入',
    waited: '等待过的写入',
    retried: '重试过的写入',
    worstLag: '最大复制延迟',
    none: '无',
  },
  legend: {
    title: 'Raft 消息',
    append: '追加：新的日志条目',
    ack: '确认',
    vote: '请求投票',
    heartbeat: '心跳',
  },
  clocks: {
    title: '时间戳',
    names: { 'batch-tso': '来自 PD 的时间戳', hlc: 'HLC：混合逻辑时钟' },
    short: { 'batch-tso': '来自 PD', hlc: 'HLC' },
    brief: { 'batch-tso': 'PD', hlc: 'HLC' },
    differs: {
      'batch-tso': 'store 从 PD 成批获取时间戳。新 leader 要等到新的一批才能写入。',
      hlc: '每个 store 用自己的时钟计数。新 leader 把它推进到 Region 最后一次写入之后。',
    },
  },
  verbs: {
    title: '操作',
    names: { split: '分裂', merge: '合并', move: '转移 leader', kill: '杀死 capture' },
    target: {
      split: (id) => `Region ${id}`,
      merge: (id, into) => `${id} 并入 ${into}`,
      move: (id, store) => `${id} 到 store ${store}`,
      kill: (process) => process.replace(/^capture-([a-z])$/, (_, letter: string) => letter.toUpperCase()),
    },
    why: {
      ended: '运行已结束',
      lost: '集群已丢失',
      noRegion: '没有 Region',
      noLeader: (id) => `${id} 没有 leader`,
      noPd: 'PD 没有 leader',
      busy: (id) => `${id} 正忙`,
      tooFewKeys: (id) => `${id} 的键太少`,
      noNeighbour: '没有相邻 Region',
      oneReplica: '只有一个副本',
      noFollower: '没有可用的 follower',
      noCapture: '这里没有',
      allDown: '全部宕机',
    },
    cannot: (verb, why) => `现在无法${verb}：${why}。`,
    more: '更多',
    everything: '全部操作…',
  },
  transport: {
    speed: '速度',
    at: (rate) =>
      rate === 1
        ? '实时'
        : rate > 1
          ? `${Math.round(rate * 10) / 10} 倍速`
          : `1/${Number((1 / rate).toPrecision(2))} 速度`,
    skip: '跳过',
    next: '下一步',
    undo: '撤销',
    replay: '重播',
    compareWays: '比较各种恢复方式',
  },
};
