import { formatCount } from '../../../model/words/amounts.ts';
import type { WriteUpWords } from '../../../model/words/write-up.ts';
import { regionsNamedZh } from './words/outcome.ts';

const LISTED_MAX = 4;
const STORES_NAMED_MAX = 9;
const KINDS = { reader: '读客户端', changefeed: 'changefeed', view: '视图' };

const list = (parts: readonly string[]) => parts.join('、');

export const writeUpZh: WriteUpWords = {
  noIncident: '这次运行没有可报告的故障：没有注入故障，没有任何阻塞，也没有违反不变量。',
  list,
  label: (label) => `${label}：`,
  abridged: (parts) =>
    parts.length <= LISTED_MAX
      ? parts
      : [...parts.slice(0, LISTED_MAX - 1), `另外 ${parts.length - LISTED_MAX + 1} 项`],
  inPast: (clause) => clause,
  regions: regionsNamedZh,
  allKeys: '所有 key',
  allRegions: '所有 Region',
  stores: (ids) =>
    ids.length > STORES_NAMED_MAX ? `${ids.length} 个 store` : `store ${list(ids.map(String))}`,
  subjects: (kind, ids) =>
    ids.length > LISTED_MAX ? `${ids.length} 个 ${KINDS[kind]}` : `${KINDS[kind]} ${list(ids)}`,
  heal: (fault) => `修复故障（${fault}）`,
  happened: {
    'do.kill': (process) => `${process} 崩溃`,
    'do.pause': (process) => `${process} 挂起`,
    'do.terminate': (process) => `${process} 被停止`,
    'do.kill-zone': (zone) => `${zone} 断电`,
    'do.lose-disk': (store) => `store ${store} 的磁盘损毁`,
    'do.set-load': (times) => `负载升至平时的 ${times} 倍`,
    'do.disaster': '上游集群丢失',
    'do.hot-region': (region) => `Region ${region} 成为写入热点`,
    'do.slow-view': (view, perRow) => `视图 ${view} 变慢，每行耗时 ${perRow}`,
    command: (action) => `运维操作“${action}”`,
    ruleOff: (rule) => `安全规则 ${rule} 被关闭`,
  },
  headings: {
    summary: '概述',
    impact: '影响',
    cause: '根因',
    detection: '发现',
    timeline: '时间线',
    mitigation: '缓解措施',
    followUps: '后续事项',
    alternatives: '模拟的其他方案',
    about: '关于这次模拟',
  },
  incident: (number, time) => `故障 ${number}（始于 ${time}）`,
  title: {
    whole: (effects, causes) =>
      `故障复盘：${effects.join('，')}${causes.length === 0 ? '' : `（${causes.join('；')}）`}`,
    violation: '违反不变量',
    dataLoss: '数据丢失',
    outage: '写入不可用',
    slowWrites: '写入性能下降',
    failedWrites: '写入失败',
    readOutage: '读取不可用',
    stalled: (subject) => `${subject} 停滞`,
    lagged: (subject) => `${subject} 延迟升高`,
    scaleIn: '缩容卡住',
    shortage: 'Region 缺副本',
    harmless: '客户端未受影响',
  },
  notice: {
    label: '模拟故障。',
    simulated: '所有数字都来自 Raftide 的模型，并非在真实集群上测得。',
    shortened: '超时已缩短到约十分之一，真实故障会持续更久。',
    origin: (time) => `时间从故障开始（T+0）算起，即运行的 ${time} 处。`,
  },
  summary: {
    status: '状态',
    trigger: '触发因素',
    impact: '影响',
    cause: '根因',
    resolution: '处理结果',
    open: '待办',
    at: (what, time) => `${what}（${time}）`,
    triggers: (parts) => `${parts.join('；')}。`,
    nothingOpen: '无。',
    moreOpen: (count) => `另有 ${count} 项，见“后续事项”。`,
  },
  status: {
    ongoing: (end) => `仍在持续。运行在 ${end} 结束时，集群尚未恢复。`,
    unconfirmed: (time, end) =>
      `观察中。集群自 ${time} 起看似正常，但运行在 ${end} 结束，还不足以确认已恢复。`,
    violated: '有不变量被违反，数据不可信。',
    mitigated: (time) => `已缓解。服务在 ${time} 恢复正常，但集群仍需修复。`,
    resolved: (time) => `已于 ${time} 解决。`,
    atRisk: '服务正常，但集群仍需修复。',
    harmless: '服务正常。',
    several: (count) => `这次运行共有 ${count} 起独立的故障。`,
  },
  impact: {
    labels: {
      writes: '写入',
      reads: '读取',
      changefeed: '同步',
      view: '视图',
      replicas: '副本',
      data: '数据',
    },
    outage: ({ duration, keys, zones, periods, isOpen }) => {
      const length = periods > 1 ? `${periods} 次，累计 ${duration}` : duration;
      const scope = `影响范围：${keys}${zones.length === 0 ? '' : `（${list(zones)} 的客户端）`}`;
      return isOpen
        ? `运行结束时写入已不可用 ${length}，且尚未恢复。${scope}。`
        : `写入不可用 ${length}。${scope}。`;
    },
    slowWrites: (slowest) => `写入仍然可用，但性能下降，最长耗时 ${slowest}。`,
    writesAvailable: '写入没有中断。',
    writesFine: '写入的可用性和延迟正常。',
    noWrites: '故障期间没有客户端写入，因此没有测量写入延迟。',
    failed: (failed, count) =>
      `${formatCount(count)} 次写入中${failed === 0 ? '没有失败' : `有 ${formatCount(failed)} 次失败`}。`,
    waiting: (count) => `${formatCount(count)} 次仍在等待。`,
    slowest: (slowest, normal, isOpen) =>
      `最慢的一次${isOpen ? '已' : ''}耗时 ${slowest}${normal === null ? '' : `，没有故障时为 ${normal}`}。`,
    readGap: (reader, duration, isOpen) =>
      `读客户端“${reader}”最长有 ${duration} 没有收到响应${isOpen ? '，运行结束时仍在等待' : ''}。`,
    failedReads: (count) => `${formatCount(count)} 次读取失败。`,
    stalled: (subject, count, longest, peak) =>
      `${subject} ${count === 1 ? '停滞' : `停滞 ${count} 次，最长`} ${longest}，延迟最高达 ${peak}。`,
    stillStalled: '运行结束时仍未恢复推进。',
    fellBehind: (subject, peak) => `${subject} 落后，延迟最高达 ${peak}。`,
    blockedBriefly: (subject, peak) => `${subject} 短暂受阻，但延迟接近正常，最高 ${peak}。`,
    stillBehind: (lag) => `运行结束时延迟仍有 ${lag}。`,
    normalLag: (lag) => `没有故障时延迟不超过 ${lag}。`,
    caughtUp: (time) => `延迟在 ${time} 恢复正常。`,
    moreLags: (kind, count) => `另有 ${count} 个${kind === 'view' ? '视图' : ' changefeed '}也受到影响。`,
    shortage: (regions, all, until) =>
      `${regions === all ? `全部 ${formatCount(all)} 个 Region 都` : `${formatCount(all)} 个 Region 中有 ${formatCount(regions)} 个`}缺副本，${until === null ? '运行结束时仍未全部补齐' : `到 ${until} 才补齐`}。`,
    declaredDown: (stores, time) => `PD 在 ${time} 将 ${stores} 判定为 Down。`,
  },
  data: {
    safe: (checks) => `没有丢失已确认的写入，${checks} 项检查全部通过。`,
    unchecked: '没有任何检查得出结论。',
    violated: (check, time, how) => `检查 ${check} 在 ${time} 失败：${how}。`,
    lost: (count) => `${formatCount(count)} 条已确认的变更永久丢失。`,
  },
  cause: {
    blocked: (cause, victims) => `${cause}，阻塞了：${victims}。`,
    slowed: (cause, victims) => `${cause}，拖慢了：${victims}。`,
    writes: '写入',
    sentence: (clause) => `${clause}。`,
    leaders: (stores, regions) => `${regions} 的 leader 当时在 ${stores} 上`,
    affected: (keys) => `影响范围：${keys}。`,
    noTimestamps: 'store 缓存的时间戳已用完，又无法从 PD 获取，因此拒绝写入。',
    resolvedTs: (regions, captures) => `${regions} 的 resolved ts 在 ${captures} 上落后。`,
    checkpointRule:
      'capture 只从 leader 获取各 Region 的变更和 resolved ts，而 checkpoint 取所有 Region 的最小值，因此一个 Region 就能卡住整个 changefeed。',
    captureKept: 'capture 的 etcd 会话也仍然有效，因此 TiCDC 不会迁移 span。',
    stoppedEarlier: (processes) => `${processes} 在这次故障之前就已停止。`,
    byOperator: (action, time) => `这是 ${time} 的运维操作“${action}”造成的。`,
    chain: (links) => `等待链：${links}`,
    waitedFor: {
      election: (timeout) => `Raft 要等选举超时才会故障转移，该超时在 ${timeout} 到其两倍之间随机选取。`,
      'capture-session': (timeout) => `其他 capture 要等它的 etcd 会话过期才能接管，最长需要 ${timeout}。`,
      'pd-election': (timeout) =>
        `其他 PD 成员要等 leader 的租约（${timeout}）过期才能接管，其间 PD 无法分配时间戳。`,
    },
    noFailover: {
      timeout: '没有任何组件报告该故障，集群只能在超时后绕过它。',
      'lock-ttl': '其他事务要等锁的 TTL 过期才能清理它。',
      'slow-store': '在 PD 发现该 store 变慢并驱逐 leader 之前，leader 一直留在它上面。',
      'no-majority':
        '无法故障转移，因为这些 Region 的多数副本都受到影响。Raft 选举和提交都需要多数派，而 PD 只能通过正常工作的 leader 替换副本。',
      'no-pd-majority': '无法故障转移，因为 PD 需要多数成员才能选出 leader 并分配时间戳。',
      'leader-kept': '没有发生故障转移，因为 leader 与 follower 之间的 Raft 心跳仍然正常，不会触发选举。',
      downstream: '没有发生故障转移，因为一个 changefeed 只有一个下游，所有 capture 都要写入它。',
      'changefeed-stopped': '已暂停或已失败的 changefeed 不会自动恢复，需要人工处理。',
      'open-transaction': '不会超时，因为未结束的事务会一直为锁续期，直到提交或回滚。',
      overload: '没有发生故障转移，因为没有节点故障，只是负载超出了容量。',
      'single-meta': '没有发生故障转移，因为流处理集群只有一个 meta 节点，每个 barrier 都由它发起和提交。',
      disaster: '下游集群不会自动接管，需要人工发起恢复。',
      manual: '这种情况没有自动故障转移，需要人工干预。',
    },
    rule: (id, description) => `${id}（${description.replace(/。$/, '')}）`,
    rulesOff: (rules) => `集群运行时关闭了安全规则 ${list(rules)}。`,
    gaveUp: (commands) => `在违反不变量之前，以下命令放弃了某项保证：${commands.join('；')}。`,
    seeViolation: '要查看导致违反的事件，请在 Raftide 中打开这次运行，点击“为什么会出错？”。',
    scaleIn: (stores, obstacle) => `PD 必须迁走 ${stores} 上的所有副本才能完成缩容，但${obstacle}。`,
    unknown: 'Raftide 没有发现可追踪的阻塞请求，因此无法给出机制。没有故障的同一次运行不会变慢。',
    nothingBlocked: '请求、changefeed 和视图都没有明显延迟。',
  },
  detection: {
    notEvaluated: 'Raftide 只评估 TiCDC 的告警规则，而这个集群没有 capture。',
    none: 'TiCDC 的告警都不会触发。Raftide 不评估其他组件的告警规则。',
    fired: '以下 TiCDC 告警会触发。Raftide 不评估其他组件的告警规则。',
    lagRule: (alert, lag, duration) => `延迟告警 ${alert} 要在延迟超过 ${lag} 并持续 ${duration} 后才触发。`,
    scaled: (factor) => `与超时一样，规则中的时长已缩短为 1/${factor}。`,
    violation: '违反不变量是由能看到所有事件的 Raftide 检查发现的，真实集群没有对应的告警。',
    heads: ['时间', '告警', '规则'],
    stillFiring: '（仍在触发）',
    metrics: '在真实集群上，可以从以下指标看到问题：',
    clients: '应用自身的请求延迟和错误率。',
    shows: {
      'checkpoint-lag': '：同步延迟升高。',
      'view-lag': '：最近一次提交 barrier 的时间落后。',
      'query-latency': '：SQL 语句耗时变长。',
      'store-latency': '：受影响 store 上的写入耗时变长。',
      'tso-latency': '：获取时间戳的耗时变长。',
      'disconnected-stores': '：停止发送心跳的 store 数量。',
      'down-stores': '：被 PD 判定为 Down 的 store 数量。',
      'down-peers': '：有副本无响应的 Region 数量。',
    },
  },
  timeline: {
    heads: ['时间', '事件'],
    fault: '故障',
    operator: '运维操作',
    alert: '告警',
    skipped: '跳过',
    sentence: (text) => `${text}。`,
    until: (text, time) => `${text}（最后一次在 ${time}）`,
    times: (text, count, time) => `${text}（共 ${formatCount(count)} 次，最后一次在 ${time}）`,
    refused: (action, why) => `${action}。命令被拒绝：${why}。`,
    skip: (duration, until) => `模拟快进 ${duration}，到 ${until}。其间客户端不发请求，因此没有测量延迟。`,
    skipStarts: '开始跳过，负载暂停',
    skipEnds: '跳过结束，负载恢复',
    picture: (from, to) => `从 ${from} 到 ${to}。`,
    pictureSkip: (duration, from) => `从 ${from} 起跳过了 ${duration} 的等待，其间没有客户端负载。`,
    elected: (regions, stores) => `${regions} 的 leader 转移到 ${stores}`,
    operators: (count, first) =>
      count === 1
        ? `PD 完成一个 operator：${first}`
        : `PD 完成 ${formatCount(count)} 个 operator，例如“${first}”`,
    storeState: (stores, state) =>
      state === 'Down'
        ? `超过 max-store-down-time，PD 将 ${stores} 判定为 Down`
        : `PD 将 ${stores} 标记为 Disconnected`,
    outageBegan: (keys) => `${keys} 的写入不可用`,
    'outage-ended': '写入恢复可用',
    shortageBegan: (regions) => `${formatCount(regions)} 个 Region 缺副本`,
    'shortage-ended': '所有 Region 补齐副本',
    'stall-began': (subject) => `${subject} 停滞前最后一次推进`,
    'stall-ended': (subject) => `${subject} 停滞后第一次推进`,
    'caught-up': (subject) => `${subject} 的延迟恢复正常`,
    recovered: '服务已恢复。',
    'looks-recovered': '此后服务看似正常。',
    end: { time: '运行结束。', violation: '运行因违反不变量而停止。', memory: '内存预算终止了运行。' },
    notRecovered: '集群尚未恢复。',
    omitted: (count) => `时间线省略了 ${formatCount(count)} 个较晚或次要的事件。`,
  },
  resolution: {
    heads: ['时间', '操作', '结果'],
    byOperator: (time, action) => `${time} 的运维操作消除了影响：${action}。`,
    movedLeaders: '它把 leader 从故障处迁走了。',
    recovered: (time) => `服务在 ${time} 恢复正常。`,
    unconfirmed: (time) => `服务自 ${time} 起看似正常。`,
    attempt: (action, time) => `${action}（${time}）`,
    insufficient: (attempts) => `此前的尝试没有解决问题：${attempts.join('；')}。`,
    partial: (attempts) => `此前的修复不足以消除影响：${attempts.join('；')}。`,
    automatic: (ways) => `集群无需干预即自行恢复${ways === '' ? '' : `（${ways}）`}。`,
    ways: {
      election: 'Raft 选举',
      'capture-session': 'capture 故障转移',
      'pd-election': 'PD 重新选举 leader',
      'lock-ttl': '清理残留的锁',
      'slow-store': 'PD 驱逐慢 store 上的 leader',
    },
    unneeded: '运维操作没有起决定作用：没有它们，集群也会在差不多的时间恢复。',
    unknown: '运维操作太多，没有逐一验证哪一个起了作用。',
    ongoing: (end) => `运行在 ${end} 结束时仍未解决。`,
    noAttempt: '没有采取缓解措施。',
    effects: {
      resolved: '消除了影响。去掉它重跑时，集群到那时仍未恢复。',
      insufficient: '没有消除影响。',
      partial: '撤销了一个触发因素，但影响仍在持续。',
      unneeded: '没有起决定作用。去掉它重跑时，集群在差不多的时间恢复。',
      afterward: '执行时服务已经恢复。',
      preventive: '执行时服务正常。',
      untested: '未验证。',
    },
    more: (count) => `表中省略了之后的 ${count} 项操作。`,
  },
  followUps: {
    none: '无。没有仍在生效的故障，没有宕机的节点，也没有需要回滚的缓解措施。',
    fault: (fault) => `修复仍在生效的故障：${fault}。`,
    down: (processes) => `重启或替换仍处于宕机状态的 ${processes}。`,
    paused: (processes) => `恢复或重启仍处于挂起状态的 ${processes}。`,
    panicked: (cause) => `修复或替换节点：${cause}。`,
    'upstream-lost': '重建丢失的上游集群，并重新建立同步。',
    'verify-data': '校验数据，修复缺失或错误的部分。',
    pausedChangefeed: (id) => `恢复仍处于暂停状态的 changefeed ${id}。`,
    blocked: (wait) => `跟进仍未结束的等待。${wait}`,
    short: (regions, obstacle) =>
      `补齐 ${formatCount(regions)} 个 Region 缺少的副本。${obstacle === null ? '' : `PD 无法替换这些副本：${obstacle}。`}`,
    scaleIn: (stores, obstacle) =>
      `取消 ${stores} 的缩容，或增加 store。缩容无法完成${obstacle === null ? '' : `：${obstacle}`}。`,
    evicted: (store) => `确认 store ${store} 可以重新担任 leader 后，移除它的 evict-leader 调度器。`,
    rollBack: (effect) => `确认安全后回滚：${effect}。`,
    permanent: (effect) => `复核一项长期变更：${effect}。`,
    command: (action) => `复核仍在生效的变更：${action}。`,
    slower: (effect) => `检查遗留的代价：${effect}。`,
    ruleOff: (rule) => `重新开启安全规则 ${rule}。`,
  },
  alternatives: {
    intro: (from, to) =>
      `本节不是实际运行的经过，而是多次独立模拟的对比：每次在 ${from} 执行一项缓解措施，运行到 ${to}。时间和总数都从 T+0 算起。`,
    shared: '场景中之后的命令在每次模拟中都会执行，“什么也不做”也不例外。',
  },
  about: {
    run: (title, seed, release) => `这是“${title}”在 Raftide ${release} 中以种子 ${seed} 进行的一次运行。`,
    cluster: ({ stores, zones, regions, replicas, captures }) =>
      `集群最初有 ${stores} 个 store，分布在 ${zones} 个可用区；${formatCount(regions)} 个 Region 各有 ${replicas} 个副本；${captures === 0 ? '没有 capture' : `有 ${captures} 个 capture`}。`,
    sampled: (regions) => `只抽样模拟了 ${formatCount(regions)} 个 Region，因此 Region 数量是估算值。`,
    limits: [
      '模拟的集群数据量很小，因此时长主要反映超时和限速。真实的扫描和快照耗时更长。',
      '延迟和吞吐量都接近没有故障的同一次运行，并保持三个选举超时，才算服务恢复正常。恢复时间和不可用时长来自采样，可能与事件的精确时间略有出入。',
    ],
  },
  open: '在 Raftide 中打开这次运行',
};
