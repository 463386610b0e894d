import type { Strings } from '../../index.ts';
import type { MetricComparison } from '../../en/trade-off.ts';

function clause({ name, own, other, ownLine, otherLine, sign }: MetricComparison): string {
  if (other === '') return `${name}为 ${own}${ownLine && `（${ownLine}）`}`;
  return sign === 0
    ? `两者的${name}都约为 ${own}`
    : `${name}分别为 ${own}（${ownLine}）和 ${other}（${otherLine}）`;
}

const progressOf = (id: string) => (id === '' ? '恢复点' : `${id} 的 checkpoint `);

const formatComparison = ({ own, other }: MetricComparison) =>
  own === other ? `均为 ${own}` : `分别为 ${own} 和 ${other}`;

export const tradeOff: Strings['tradeOff'] = {
  overTime: '按时间',
  name: '权衡',
  choose: '选择要调整的参数。每个取值都会完整运行一次。',
  chooseTitle: '选择参数',
  unavailable: '这次运行没有可调整的参数。',
  by: '·',
  hint: (seed) => `每个点是一次完整运行（种子 ${seed}）。点击一个点，查看对应的集群。`,
  flat: {
    unmeasured: '这些运行没有测到这两项指标。',
    identical: '这些运行完全相同：该参数在这里没有被用到。',
    otherFigure: (name, least, most) => `变化最明显的是另一项指标：${name}介于 ${least} 和 ${most} 之间。`,
    undecided: (name, least, most) =>
      least === most
        ? `${name}始终为 ${most}，但单个种子无法排除微小的影响。`
        : `${name}介于 ${least} 和 ${most} 之间，但单个种子无法判断这是不是随机波动。`,
  },
  onLine: (figure, line) => (line === '' ? figure : `${figure}（${line}）`),
  showFigure: '查看该指标',
  showMedian: '查看中位数',
  progress: (done, all) => `已完成 ${done} / ${all} 次运行。`,
  longer: '运行时长加倍',
  notMeasured: '这些运行未测量该指标',
  badLink: (error) => `已忽略链接中的权衡参数：${error}`,
  head: (isFast) => `单个种子，${isFast ? '缩短的' : '生产环境'}超时`,
  opening: (setting, value) => `${setting} 为 ${value} 时`,
  running: (opening) => `正在计算 ${opening}的结果……`,
  bad: (opening, ending, why) => `${opening}，运行${ending}。${why}`,
  bound: (name, amount) => `${name}：${amount}。`,
  badAt: (values, ending) => `取值为 ${values.join('、')} 时，有运行${ending}。点击标记查看原因。`,
  badOnLine: (values, line, ending, why) =>
    `取值为 ${values.join('、')} 时，只有“${line}”的运行${ending}。${why}`,
  says: (opening, figures) => `${opening}，${figures.map(clause).join('；') || '两项指标都没有数据'}。`,
  endings: {
    broken: '未通过检查',
    unjudged: '没有结论',
    unfinished: '过早结束',
    degraded: '出现降级',
  },
  statuses: { broken: '违反不变量', unjudged: '无法检查', unfinished: '未完成', degraded: '降级', ok: '' },
  notes: {
    violated: (checks) => `违反不变量：${checks}。`,
    crashed: (error) => `运行未能完成：${error}。`,
    defaultDelay: (value) => `${value} 是默认值；没有 RawKV 数据时，RawKV 的默认延迟不生效。`,
    shortRun: (id) => `${progressOf(id)}还没走完一个周期，测到的延迟只反映运行时长。`,
    earlyDisaster: (id) => `灾难发生时，${progressOf(id)}还没走完一个周期。请推迟灾难发生的时间。`,
    mixedUnits: (values) => `只有部分时间带单位。列表被解析为 ${values}。`,
    mixedCommas: (values) => `每个逗号都是分隔符。列表被解析为 ${values}。`,
    runWarning: (warning) => `警告：${warning}`,
    ignored: (names) => `模拟的 sink 会忽略 ${names}，因此这些运行无法反映其真实影响。`,
    throttled: (opsPerS) => `targetOpsPerS 将所有线程的总速率限制为每秒 ${opsPerS} 次操作；设为 0 则不限速。`,
    rpoMoment: () => 'RPO 取决于灾难发生的时刻，可能丢失数据的中位数更有代表性。',
    shortSyncpoints: () => '真实的 TiCDC 不接受小于 30 s 的 Syncpoint 间隔，默认值为 10 分钟。',
    shortSession: () => '真实的 TiCDC 会把小于 5 s 的租约改为默认值 10 s。',
    leaseShortened: () => '若 leader 租约不短于选举超时，则将其缩短为后者的 90%。',
  },
  lines: {
    timestamps: { own: '缓存', baseline: '请求 PD' },
    lease: { own: 'B 宕机', baseline: 'etcd 卡顿' },
    clicks: { own: '有你的操作', baseline: '无操作' },
    flags: { own: '本次运行', baseline: '对照' },
  },
  figures: {
    opsPerS: '每秒操作数',
    writeP50Ms: '写入延迟中位数',
    writeP99Ms: '写入延迟 p99',
    readP50Ms: '读取延迟中位数',
    readP99Ms: '读取延迟 p99',
    withoutServiceMs: '写入不可用时长',
    medianLagMs: '同步延迟中位数',
    worstLagMs: '最大同步延迟',
    sessionsLost: '会话丢失次数',
    medianAtRiskMs: '可能丢失的数据（中位数）',
    rpoMs: '丢失的数据（RPO）',
    rtoMs: '停机时间（RTO）',
    crossZoneBytes: '每次写入的跨区流量',
    replicaLagP50Ms: '副本延迟中位数',
    othersAgeMs: '其余视图的最大延迟',
    logKeptBytes: '保留的日志',
    wholeAfterMs: '补齐副本耗时（数据量小）',
  },
  roundTrip: (a, b) => `${a} 与 ${b} 之间的往返时延`,
  timeOf: (command) => `“${command}”的时刻`,
  fieldOf: (field, command) => `“${command}”的“${field}”`,
  fields: {
    'config.ticdc.sessionTtlUs': 'capture 租约',
    'config.raft.electionTicks': '选举超时（tick 数）',
    'config.raft.heartbeatTicks': '心跳间隔（tick 数）',
    'config.cdc.minTsIntervalUs': 'resolved ts 推进间隔',
    'config.cdc.scanBytesPerS': '增量扫描限速',
    'config.cdc.scanConcurrency': '增量扫描并发数',
    'config.cdc.sinkMemoryQuotaBytes': 'store 的 CDC 内存配额',
    'config.store.snapshotBytesPerS': '快照限速',
    'config.txn.lockWaitUs': '等锁超时',
    'config.pd.maxStoreDownUs': '判定 store 宕机的时间',
    'config.pd.storeLimitPerMinute': 'store limit（副本调度限速）',
    'config.net.crossAzUs': '跨可用区网络延迟',
    'config.client.rpcTimeoutUs': '客户端超时',
    'workload.threads': '并发线程数',
    'workload.valueBytes': 'value 大小（字节）',
    'cluster.changefeeds.syncpointIntervalUs': 'Syncpoint 间隔',
    'cluster.changefeeds.redo.flushUs': 'redo log 刷新间隔',
    'commands.rowUs': '慢视图的每行耗时',
  },
  card: {
    vary: '参数',
    search: '搜索：租约、disk、线程……',
    nothing: '没有匹配的参数。多数参数只有英文说明。',
    inProduction: (value) => `生产环境默认值：${value}。`,
    values: '取值',
    above: '上图',
    below: '下图',
    run: '运行',
    cost: (runs, length) => `共 ${runs} 次，每次最长 ${length}，种子相同`,
    csv: '保存 CSV',
  },
  dials: {
    'ycsb-a': {
      setting: '到 PD 的往返时间',
      opening: (value) => `到 PD 往返 ${value} 时`,
      says: (opening, write, lag) =>
        `${opening}，${write.sign === 0 ? `无论是否缓存时间戳，写入都约需 ${write.own}` : `缓存时间戳的写入需 ${write.own}，不缓存需 ${write.other}`}。` +
        (lag.sign > 0
          ? `代价是同步延迟从 ${lag.other} 增至 ${lag.own}。`
          : `同步延迟${formatComparison(lag)}。`),
    },
    'capture-joins': {
      setting: 'capture 租约',
      opening: (value) => `租约为 ${value} 时`,
      says: (opening, lag, sessions) =>
        `${opening}，capture 宕机使同步延迟达到 ${lag.own}；etcd 短暂卡顿${sessions.sign === 0 ? '不会让' : `会让 ${sessions.other} 个`}健康的 capture 丢失会话。`,
    },
    'dr-undo': {
      setting: 'Syncpoint 间隔',
      opening: (value) => `Syncpoint 间隔为 ${value} 时`,
      says: (opening, risk, lag) =>
        `${opening}，undo 可能丢失 ${risk.own} 的数据，redo log ${risk.other === risk.own ? '也一样' : `为 ${risk.other}`}。${lag.sign < 0 ? `换来的是同步延迟从 ${lag.other} 降至 ${lag.own}` : `同步延迟也没有明显优势：${formatComparison(lag)}`}。`,
    },
    'ckpt-global-vs-partial': {
      setting: '每行耗时',
      opening: (value) => `一个视图每行耗时 ${value} 时`,
      says: (opening, age, log) =>
        `${opening}，部分 checkpoint ${age.sign < 0 ? `把其余视图的延迟从 ${age.other} 降至 ${age.own}` : `没有收益：${formatComparison(age)}`}。代价是 ${log.own} 日志。`,
    },
    'fr-vs-leader': {
      setting: '每个可用区的副本数',
      opening: (value) => `每个可用区有 ${value} 个副本时`,
      says: (opening, traffic, lag) =>
        `${opening}，${traffic.sign < 0 ? `agent 把每次写入的跨区流量从 ${traffic.other} 降至 ${traffic.own}` : `agent 省不下流量，每次写入仍需 ${traffic.own}`}。` +
        (lag.sign > 0 ? `代价是副本延迟从 ${lag.other} 增至 ${lag.own}。` : `副本延迟为 ${lag.own}。`),
    },
    'a-store-dies': {
      setting: '选举超时',
      opening: (value) => `选举超时为 ${value} 时`,
      says: (opening, outage, traffic) =>
        `${opening}，store 宕机使写入不可用 ${outage.own}。算上心跳，每次写入产生 ${traffic.own} 跨区流量。`,
    },
  },
};
