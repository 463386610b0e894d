import { formatCount } from '../../../model/words/amounts.ts';
import type { WriteUpWords } from '../../../model/words/write-up.ts';
import { regionsNamedZh } from './words/outcome.ts';
import { restartCauseZh } from './words/streaming.ts';

const LISTED_MAX = 4;
const STORES_NAMED_MAX = 9;
const KINDS = { reader: '读客户端', changefeed: 'changefeed', view: '物化视图' };

const list = (parts: readonly string[]) => parts.join('、');

export const writeUpZh: WriteUpWords = {
  noIncident: '这次运行没有可报告的故障：没有注入故障，没有任何阻塞，也没有违反不变量。',
  list,
  sentence: (clause) => `${clause}。`,
  label: (label) => `${label}：`,
  abridged: (parts) =>
    parts.length <= LISTED_MAX
      ? parts
      : [...parts.slice(0, LISTED_MAX - 1), `另外 ${parts.length - LISTED_MAX + 1} 项`],
  regions: regionsNamedZh,
  allKeys: '所有 key',
  allRegions: '所有 Region',
  stores: (ids) =>
    ids.length > STORES_NAMED_MAX ? `${ids.length} 个 store` : `store ${list(ids.map(String))}`,
  subjects: (kind, ids) =>
    ids.length > LISTED_MAX
      ? `${ids.length} 个 ${KINDS[kind]}`
      : `${KINDS[kind]}${kind === 'changefeed' ? ` ${list(ids)}` : ids.map((id) => `“${id}”`).join('')}`,
  repair: {
    link: (from, to) => `修复 ${from} 与 ${to} 之间的网络`,
    disk: (process) => `修复 ${process} 的磁盘`,
    zone: (zone) => `恢复 ${zone} 的网络连接`,
    clock: (process) => `校正 ${process} 的时钟`,
    worker: (process, lane) => `恢复 ${process} 的 ${lane} 线程`,
    target: (process) => `让 ${process} 重新接受写入`,
  },
  happened: {
    'do.kill': (process) => `${process} 崩溃`,
    'do.pause': (process) => `${process} 挂起`,
    'do.terminate': (process) => `${process} 被停止`,
    'do.kill-zone': (zone) => `${zone} 断电`,
    'do.lose-disk': (store) => `store ${store} 的磁盘损毁`,
    'do.set-load': (times) => `负载升至平时的 ${times} 倍`,
    'do.disaster': '上游集群丢失',
    'do.hot-region': (region) => `Region ${region} 成为写入热点`,
    'do.slow-view': (view, perRow) => `物化视图“${view}”变慢，每行耗时 ${perRow}`,
    down: (processes) => `${processes} 宕机`,
    tookDown: (trigger, processes) => `${trigger}，导致 ${processes} 宕机`,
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
    mitigated: '已缓解。',
    recovered: '已自行恢复。',
    needsRepair: (time) => `服务${time === null ? '已' : `在 ${time} `}恢复正常，但集群仍需修复。`,
    resolved: (time) => (time === null ? '已解决。' : `已于 ${time} 解决。`),
    atRisk: '服务正常，但集群仍需修复。',
    harmless: '服务正常。',
    several: (count, starts) => `这次运行共有 ${count} 起独立的故障，分别始于 ${starts}。`,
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
    outage: ({ duration, keys, isUpperBound, clients, zones, periods, isOpen }) => {
      const length = `${periods > 1 ? ` ${periods} 次，累计` : ''}${isUpperBound ? '最长' : ''} ${duration}`;
      const inZones = zones.length === 0 ? '' : `${list(zones)} 的客户端`;
      const writes = `${clients.length > 0 ? `${list(clients)} ` : inZones}对${/^\w/.test(keys) ? ' ' : ''}${keys} 的写入`;
      return isOpen ? `运行结束时，${writes}已中断${length}。` : `${writes}中断${length}。`;
    },
    longerOutage:
      '中断时长超过了任何一次写入的等待时间，因为它要算到所有 Region 恢复服务且最后一个受阻的写入完成为止。',
    slowWrites: (slowest) => `写入仍然可用，但性能下降，最长耗时 ${slowest}。`,
    writesAvailable: '写入没有中断。',
    writesFine: '写入的可用性和延迟正常。',
    noWrites: '故障期间没有客户端写入，因此没有测量写入延迟。',
    failed: (failed, count) => `${formatCount(count)} 次写入中有 ${formatCount(failed)} 次失败。`,
    noneFailed: (count, wereBlocked) =>
      `${wereBlocked ? '客户端一直在等待或重试，因此 ' : ''}${formatCount(count)} 次写入都没有失败。`,
    waiting: (count, completed, normal) =>
      `结束时客户端仍阻塞在 ${formatCount(count)} 次写入上，共完成 ${formatCount(completed)} 次${normal === null ? '' : `，正常情况下为 ${formatCount(normal)} 次`}。`,
    slowest: (slowest, normal, isOpen) => {
      const sentence = `最慢的一次写入${isOpen ? '已' : ''}耗时 ${slowest}`;
      if (normal === null) return `${sentence}。`;
      return normal === slowest
        ? `${sentence}，与没有故障时相同。`
        : `${sentence}；没有故障时，最慢的一次为 ${normal}。`;
    },
    readGap: (reader, duration, isOpen) =>
      `读客户端“${reader}”最长有 ${duration} 没有收到响应${isOpen ? '，运行结束时仍在等待' : ''}。`,
    failedReads: (count) => `${formatCount(count)} 次读取失败。`,
    stalled: (subject, count, longest, since, peak) =>
      `${subject} ${count === 1 ? '停滞' : `停滞 ${count} 次，最长`} ${longest}${since === null ? '' : `（从 ${since} 的最后一次推进算起）`}，延迟最高达 ${peak}。`,
    stillStalled: '运行结束时仍未恢复推进。',
    fellBehind: (subject, peak) => `${subject} 落后，延迟最高达 ${peak}。`,
    blockedBriefly: (subject, peak) => `${subject} 短暂受阻，但延迟接近正常，最高 ${peak}。`,
    stillBehind: (lag) => `运行结束时延迟仍有 ${lag}。`,
    normalLag: (lag) => `没有故障时延迟不超过 ${lag}。`,
    caughtUp: (time) => `延迟在 ${time} 恢复正常。`,
    moreLags: (kind, count) => `另有 ${count} 个${kind === 'view' ? '物化视图' : ' changefeed '}也受到影响。`,
    shortage: (regions, all, until) =>
      `${regions === all ? `全部 ${formatCount(all)} 个 Region 都` : `${formatCount(all)} 个 Region 中有 ${formatCount(regions)} 个`}缺副本，${until === null ? '运行结束时仍未全部补齐' : `到 ${until} 才补齐`}。`,
    declaredDown: (stores, time) => `PD 在 ${time} 将 ${stores} 判定为 Down。`,
  },
  data: {
    safe: (checks) => `没有丢失已确认的写入，${checks} 项安全性不变量检查全部通过。`,
    unchecked: '没有任何检查得出结论。',
    violated: (check, time, how) => `检查 ${check} 在 ${time} 失败：${how}。`,
    lost: (count) => `${formatCount(count)} 条已确认的变更永久丢失。`,
  },
  cause: {
    blocked: (cause, victims) => `${cause}，阻塞了：${victims}。`,
    blockedLater: (cause) => `随后 ${cause}，使阻塞持续更久。`,
    slowed: (cause, victims) => `${cause}，拖慢了：${victims}。`,
    writes: '写入',
    leaders: (stores, regions) => `${regions} 的 leader 当时在 ${stores} 上`,
    affected: (keys) => `影响范围：${keys}。`,
    idle: (stores, regions) => `${regions} 的 leader 也在 ${stores} 上，但其间没有收到写入。`,
    remaining: (time, regions) => `从 ${time} 起，只有 ${regions} 仍被该故障阻塞。`,
    pdQuorumLost: 'PD 失去了多数派，无法分配时间戳（TSO）。',
    quorumLost: '受影响的 Region 失去了多数派。',
    noTimestamps: 'store 缓存的时间戳已用完，又无法从 PD 获取，因此拒绝写入。',
    resolvedTs: (regions, captures) => `${regions} 的 resolved ts 在 ${captures} 上落后。`,
    checkpointRule:
      'capture 只从 leader 获取各 Region 的变更和 resolved ts，而 checkpoint 取所有 Region 的最小值，因此一个 Region 就能卡住整个 changefeed。',
    captureKept: (system) => `该故障也不影响 capture 的 etcd 租约，因此 ${system} 不会因它迁移任务。`,
    stoppedEarlier: (processes) => `${processes} 在这次故障之前就已停止。`,
    byOperator: (action, time) => `这是 ${time} 的运维操作“${action}”造成的。`,
    chain: (links, root) => `等待链（每一项都在等待下一项）：${links.join(' → ')}。原因：${root}。`,
    waitedFor: {
      election: (least, most) =>
        `follower 要在 leader 最后一次心跳的 ${least} 到 ${most} 之后才发起选举；如果选举失败（例如选票被瓜分），还要再等一轮。`,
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
      'no-pd-majority': '无法故障转移，因为 PD 需要多数派才能选出 leader 并分配时间戳（TSO）。',
      'leader-kept': '没有发生故障转移，因为 leader 与 follower 之间的 Raft 心跳仍然正常，不会触发选举。',
      downstream: '没有发生故障转移，因为一个 changefeed 只有一个下游，所有 capture 都要写入它。',
      'changefeed-stopped': '已暂停或已失败的 changefeed 不会自动恢复，需要人工处理。',
      'open-transaction': '不会超时，因为未结束的事务会一直为锁续期，直到提交或回滚。',
      overload: '没有发生故障转移，因为没有节点故障，只是负载超出了容量。',
      'single-meta': '没有发生故障转移，因为流处理集群只有一个 meta 节点，每个 barrier 都由它发起和提交。',
      'no-compute': 'meta 节点会在故障后尝试重启视图，但只有它自身正常且另有可用的计算节点时才能迁移视图。',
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
    evaluated: {
      TiCDC: 'Raftide 只评估 TiCDC 的告警规则。',
      'TiKV-CDC':
        '这个集群运行的是 TiKV-CDC，即 TiCDC 面向 RawKV 的分支。Raftide 只评估 TiCDC 的告警规则，以此代替 TiKV-CDC 的规则。',
    },
    none: '这些告警都不会触发。',
    fired: '其中以下告警会触发。',
    threshold: (lag, duration) => `超过 ${lag} 并持续 ${duration}`,
    lagRule: (alert, real, shortened) =>
      `延迟告警 ${alert} 的条件是延迟${real}${shortened === null ? '' : `（生产环境）；按这次运行缩短后的超时，则是${shortened}`}。`,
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
      'apply-wait': '：受影响 store 上已提交的日志等待 apply 的时间变长。',
      'etcd-leader': '：在所有存活的 PD 成员上都为 0。',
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
    until: (text, time) => `${text}（最后一次在 ${time}）`,
    times: (text, count, time) => `${text}（共 ${formatCount(count)} 次，最后一次在 ${time}）`,
    refused: (action, why) => `${action}。命令被拒绝：${why}。`,
    skip: (duration, until) => `模拟快进 ${duration}，到 ${until}。其间客户端不发请求，因此没有测量延迟。`,
    skipStarts: '开始跳过，负载暂停',
    skipEnds: '跳过结束，负载恢复',
    picture: (from, to) => `从 ${from} 到 ${to}。`,
    pictureSkip: (duration, from) => `从 ${from} 起跳过了 ${duration} 的等待，其间没有客户端负载。`,
    elected: (regions, stores) => `${regions} 的 leader 转移到 ${stores}`,
    scheduled: {
      rebuild: (regions) => `PD 在其他 store 上重建 ${regions} 丢失的副本`,
      drop: (regions) => `PD 移除 ${regions} 无响应的副本`,
      drain: (regions) => `PD 从 Offline 的 store 上迁走 ${regions} 的副本`,
      transfer: (regions) => `PD 转移 ${regions} 的 leader`,
    },
    storeState: (stores, state) =>
      state === 'Down'
        ? `超过 max-store-down-time，PD 将 ${stores} 判定为 Down`
        : `PD 将 ${stores} 标记为 Disconnected`,
    declaredDown: (stores) => `PD 将 ${stores} 判定为 Down`,
    replicated: '副本补齐',
    pdElected: (pd) => `${pd} 当选 PD leader`,
    oldLeaseExpired: (process) => `${process} 宕机前持有的 etcd 租约到期`,
    viewsRestart: (views, cause, culprit) =>
      `meta 节点尝试重启${views}，原因是 ${restartCauseZh(cause, culprit)}`,
    viewMoved: (view, from, to) => `${view}从 ${from} 迁移到 ${to}`,
    viewLostLog: (view, upstream) => `${view}需要的“${upstream}”日志已被截断，必须重新创建`,
    lastWriteFinished: '最后一个受阻的写入完成，写入中断结束',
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
    recovered: (time) => `服务在 ${time} 恢复正常`,
    unconfirmed: (time) => `服务自 ${time} 起看似正常`,
    insufficient: (attempts) => `此前的尝试没有解决问题：${attempts.join('；')}。`,
    partial: (attempts) => `此前的修复不足以消除影响：${attempts.join('；')}。`,
    repair: (repairs) => `之后，运维人员修复了故障本身：${repairs.join('；')}。`,
    rebuilt: (time) => `到 ${time}，PD 已在其他 store 上补齐丢失的副本。`,
    rejoined: (time) => `所有 Region 在 ${time} 补齐副本。`,
    automatic: (end, ways) => `${end}，无需人工干预${ways === '' ? '' : `（依靠：${ways}）`}。`,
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
    resolved: (time) => `消除了影响。去掉它重跑时，服务在 ${time} 仍受影响。`,
    effects: {
      insufficient: '没有消除影响。',
      partial: '消除了一个原因，但影响仍在持续。',
      unneeded: '没有起决定作用。去掉它重跑时，集群在差不多的时间恢复。',
      afterward: '执行时服务已经恢复。',
      repair: '修复了故障本身，此时服务已经恢复。',
      preventive: '执行时服务正常。',
      untested: '未验证。',
    },
    more: (count) => `表中省略了之后的 ${count} 项操作。`,
  },
  followUps: {
    none: '无。没有仍在生效的故障，没有宕机的节点，也没有需要回滚的缓解措施。',
    fault: (fault) => `修复仍在生效的故障：${fault}。`,
    stopped: {
      down: (processes) => `重启或替换仍处于宕机状态的 ${processes}。`,
      earlier: (processes) => `重启或替换在这次故障之前就已宕机的 ${processes}。`,
      zone: (processes, _count, zone) => `恢复 ${zone}，其中的 ${processes} 仍处于宕机状态。`,
      paused: (processes) => `恢复或重启仍处于挂起状态的 ${processes}。`,
      'pd-quorum': (processes) =>
        `恢复 PD 的多数派：${processes} 仍处于宕机状态，而没有多数派时无法加入新成员。请重启足够多的成员；如果数据已丢失，则用 pd-recover 重建 PD。`,
      'region-quorum': (processes) =>
        `恢复 Region 的多数派：${processes} 仍处于宕机状态，而没有多数派时 PD 无法替换副本。请重启足够多的 store；如果数据已丢失，最后的手段是 Online Unsafe Recovery，但可能丢失写入。`,
    },
    panicked: (cause) => `修复或替换节点：${cause}。`,
    'upstream-lost': '重建丢失的上游集群，并重新建立同步。',
    'verify-data': '校验数据，修复缺失或错误的部分。',
    pausedChangefeed: (id) => `恢复仍处于暂停状态的 changefeed ${id}。`,
    blocked: (wait) => `跟进仍未结束的等待。${wait}`,
    short: (regions, predatesIncident) =>
      `补齐 ${regions} 缺少的副本${predatesIncident ? '（这次故障之前就已缺少）' : ''}。`,
    zoneRisk: (regions) => `将 ${regions} 的副本重新分散到各可用区。目前再失去一个可用区就可能失去多数派。`,
    scaleIn: (stores, obstacle) =>
      `取消 ${stores} 的缩容，或增加 store。缩容无法完成${obstacle === null ? '' : `：${obstacle}`}。`,
    evicted: (store, canRollBack) =>
      `${canRollBack ? '故障已全部解除，请' : `确认 store ${store} 健康且网络可达后，`}移除 store ${store} 的 evict-leader 调度器。`,
    rollBack: (effect) => `确认安全后回滚：${effect}。`,
    permanent: (effect) => `复核一项长期变更：${effect}。`,
    command: (action) => `复核仍在生效的变更：${action}。`,
    slower: (reader, now, normal) =>
      `排查${reader === null ? '写入' : `“${reader}”的读取`}为何仍然偏慢：平均耗时 ${now}，没有故障时为 ${normal}。`,
    ruleOff: (rule) => `重新开启安全规则 ${rule}。`,
  },
  alternatives: {
    intro: (from, to) =>
      `当时还可以怎么做？每一行都是对这起故障的一次独立模拟：在 ${from} 执行一项缓解措施，运行到 ${to}。`,
    fromStart: (column) => `${column}（从 T+0 算起）`,
    barred: (name, why) => `${name}（${why}）`,
    shared: '场景中之后的命令在每次模拟中都会执行，“什么也不做”也不例外。',
  },
  about: {
    run: (title, seed, release) => `这是“${title}”在 Raftide ${release} 中以种子 ${seed} 进行的一次运行。`,
    cluster: ({ stores, zones, regions, replicas, captures }, system) =>
      `集群最初有 ${stores} 个 store，分布在 ${zones} 个可用区；${formatCount(regions)} 个 Region 各有 ${replicas} 个副本；${captures === 0 ? '没有 capture' : `有 ${captures} 个 ${system} capture`}。`,
    sampled: (regions) => `只抽样模拟了 ${formatCount(regions)} 个 Region，因此 Region 数量是估算值。`,
    limits: [
      '模拟的集群数据量很小，因此时长主要反映超时和限速。真实的扫描和快照耗时更长。',
      '延迟和吞吐量都接近没有故障的同一次运行，并保持三个选举超时，才算服务恢复正常。Raftide 每 100 ms 检查一次，因此恢复时间和不可用时长可能与时间线中的事件略有出入。',
    ],
  },
  open: '在 Raftide 中打开这次运行',
};
