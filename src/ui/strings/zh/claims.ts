import type { ClaimStrings } from '../en/claims.ts';
import { formatCount } from '../format.ts';

const signed = (percent: number) => `${percent < 0 ? '−' : '+'}${Math.abs(percent)}%`;

export const claimsZh: ClaimStrings = {
  intro: '论断由我们转述，数据来自 Raftide 的运行。',
  heads: { claim: '论断', figure: '测量结果', verdict: '是否成立', simplified: '简化之处' },
  verdicts: { holds: '成立', partly: '部分成立', fails: '不成立', unknown: '模型无法判断' },
  show: '查看',
  claims: {
    maxTs: {
      claim: '在追加日志、快照、迁移 leader、分裂和合并中，Region 的 max ts 都能保持写入的顺序。',
      figure: () => '迁移 leader 之后，读到的是较新的值 v2；关闭该规则则读到 v1。',
      more: ({ runs, failing, failingWithout }) =>
        `每种情况各运行一次，${runs} 次中有 ${failing} 次违反检查；关闭规则后有 ${failingWithout} 次。`,
      simplified:
        '默认使用 TiKV 实际发布的批量 TSO，原型的时钟是一个配置项。Raftide 增加了规则 R-HLC-RESOLVED。',
    },
    secondValue: {
      claim: '对同一个 key 写两次，第二个值一定到达，即使 changefeed 启动较晚，或 Region 分裂、合并、迁移。',
      figure: ({ linked: { keys, wrong } }) =>
        `迁移 leader 时，${keys} 个 key 中有 ${keys - wrong} 个在下游一致。`,
      more: ({ runs, keys, wrong }) => `全部 ${runs} 个测试用例的 ${keys} 个 key 中，有 ${wrong} 个错误。`,
      simplified:
        '原型使用 400 个线程，每个写 1,000 个 key。store 没有 TiKV 的 value 编码，无锁 resolved ts 是 Raftide 自己的设计。',
    },
    backup: {
      claim: '备份加上 changefeed 可以得到完整的副本。',
      figure: ({ keys, wrong }) => `${keys} 个 key 中有 ${keys - wrong} 个在下游一致。`,
      simplified: '备份使用 JSON 文件，而不是 SST 文件。',
    },
    rawLag: {
      claim: '下游只落后几秒（RPO）。',
      figure: ({ cdcP99Ms, worstLagS }) => `CDC 延迟的 p99 为 ${cdcP99Ms} ms，同步延迟最高 ${worstLagS} s。`,
      more: ({ productionS }) => `采用生产环境的超时，同步延迟中位数为 ${productionS} s。`,
      simplified: 'TiKV-CDC 的一个 changefeed 只有一个 span。它的告警规则未被计算。',
    },
    latency: {
      claim: '写入变慢不到 10%。',
      figure: ({ p99Ms, p99WithoutMs }) => `p99 为 ${p99Ms} ms，无 CDC 时为 ${p99WithoutMs} ms。`,
      more: ({ manyThreads, manyPercent }) =>
        `${formatCount(manyThreads)} 个线程使 store 饱和时，变化为 ${signed(manyPercent)}。`,
      simplified: 'CPU 时间是假设值。真实原型的 p99 上升了 16.5%。',
    },
    throughput: {
      claim: '吞吐量下降不到 10%。',
      figure: ({ threads, opsPerS, opsPerSWithout }) =>
        `YCSB A 在 ${threads} 个线程下每秒执行 ${formatCount(opsPerS)} 次操作，无 CDC 时为 ${formatCount(opsPerSWithout)} 次。`,
      more: ({ manyThreads, manyPercent }) =>
        `${formatCount(manyThreads)} 个线程使 store 饱和时，变化为 ${signed(manyPercent)}。`,
      simplified: 'CPU 时间是假设值。每个 store 只有一个 apply 线程，而 TiKV 使用线程池。',
    },

    watermark: {
      claim: '水位把所有 Region 的数据流合并成完整的事务。',
      figure: ({ sum, sumWithout }) => `不等待水位时，账户总额为 ${sumWithout}，而不是 ${sum}。`,
      more: ({ rows, disordered, sum }) => `等待水位时，总额为 ${sum}，${rows} 行中有 ${disordered} 行乱序。`,
      simplified: '事务来自负载和脚本，而不是 SQL。',
    },
    commitOrder: {
      claim: '下游按提交顺序收到事务。',
      figure: ({ expected, replaySum }) =>
        `宕机后的重放期间不成立：账户总额为 ${formatCount(replaySum)}，相差 ${Math.abs(expected - replaySum)}。`,
      more: ({ finalSum }) => `重放结束后为 ${formatCount(finalSum)}。`,
      simplified: '每张表使用各自的连接。',
    },
    duplicates: {
      claim: '重复的消息可以去除。',
      figure: ({ repeated }) => `宕机后，消费者丢弃了 ${repeated} 条重复消息。`,
      more: ({ rows, equal }) => `最终 ${rows} 行中有 ${equal} 行正确。`,
      simplified: '消息队列只有一个 broker，格式为 Canal-JSON 或 Open Protocol。',
    },
    sinks: {
      claim: '解码后的行可以写入消息队列、对象存储和 MySQL。',
      figure: ({ targets, rowsEach }) => `${targets} 个下游各收到 ${formatCount(rowsEach)} 行。`,
      more: ({ targets, equal }) => `此时 ${targets} 个下游中有 ${equal} 个与上游一致。`,
      simplified: '每个下游只有一台服务器。t1_r42 这样的 key 代表一条记录。',
    },
    moves: {
      claim: 'owner 把表迁移到新加入的节点。',
      figure: ({ lagS }) => `迁移表期间，同步延迟最高 ${lagS} s。`,
      more: ({ tables, captures, most }) =>
        `之后 ${captures} 个 capture 分担 ${tables} 张表，每个最多 ${most} 张。`,
      simplified: '与 TiCDC 一样，负载按表的数量计算，因此繁忙的表不会被迁移。',
    },
    failover: {
      claim: '宕机节点的表会被重新分配，etcd 会选出新的 owner。',
      figure: ({ workerLagS, ownerLagS }) =>
        `非 owner 节点宕机后同步延迟最高 ${workerLagS} s，owner 宕机后最高 ${ownerLagS} s。`,
      more: ({ leaseS, lacking }) => `租约为 ${leaseS} s，最终缺少 ${lacking} 行。`,
      simplified: '生产环境的租约为 10 s，非 owner 节点的表还要再等 5 s。',
    },

    tsoMap: {
      claim: 'TSO 映射记录下游与上游一致的时刻。',
      figure: ({ primaryMs, secondaryMs }) =>
        `下游在 ts ${formatCount(secondaryMs)} 的数据与上游在 ${formatCount(primaryMs)} 的数据相同。`,
      more: ({ syncpoints, unequal }) =>
        `在更长的运行中，${syncpoints} 个 syncpoint 里有 ${unequal} 个不一致。`,
      simplified: '该映射就是 TiCDC 的 syncpoint 表。',
    },
    rollBack: {
      claim: '灾难发生后，一条命令即可回滚到最近的一致时刻。',
      figure: ({ sumBefore, sum, lostTxns }) =>
        `账户总额从 ${sumBefore} 回到 ${sum}，丢失 ${lostTxns} 笔转账。`,
      simplified: '它拒绝跨越 DDL 回滚。',
    },
    undoSql: {
      claim: '独立的 puller 把下游的变更转换成 undo SQL。',
      figure: ({ commits }) => `它为 ${commits} 次提交生成逆操作。`,
      more: ({ rows }) => `这些操作共恢复 ${rows} 行。`,
      simplified: '它没有 mounter，直接写入行而不执行 SQL。两个 span 代表两张表。',
    },
    rpo: {
      claim: 'Undo 可以代替 redo log（RPO）。',
      figure: ({ undoS, redoS }) => `它可能丢失更多数据：中位数为 ${undoS} s，redo log 为 ${redoS} s。`,
      simplified: 'syncpoint 每 2 s 一次。TiCDC 允许的最短间隔是 30 s。',
    },
    rto: {
      claim: '服务很快恢复（RTO）。',
      figure: ({ rtoS, waitS }) => `灾难发生 ${rtoS} s 后服务恢复，其中 ${waitS} s 用于等待命令。`,
      simplified: '设计没有给出可供判断的目标。真实的 undo 耗时随数据量增长，而这里只有十个账户。',
    },

    slowView: {
      claim: '每张表有各自已提交的 epoch，因此慢视图不会拖累其他视图。',
      figure: ({ partialS, globalS }) =>
        `其他视图的数据延迟最高 ${partialS} s，全局 checkpoint 下为 ${globalS} s。`,
      simplified: '所有数据库共用一个 barrier 定时器。存储使用 JSON，没有 compactor 和缓存。',
    },
    barrierStream: {
      claim: '用长连接流收集 barrier 比逐次调用更快。',
      figure: ({ streamS, unaryS }) => `链路变慢时，数据延迟最高 ${streamS} s，逐次调用为 ${unaryS} s。`,
      simplified: '每个视图只有一个 actor。',
    },
    viewLog: {
      claim: '视图可以落后于上游视图，并读取它的日志。',
      figure: ({ upstreamS, slowS, logKb }) =>
        `慢视图的数据延迟为 ${slowS} s；其上游视图为 ${upstreamS} s，并保留了 ${logKb} kB 日志。`,
      simplified: '日志只包含已提交的变更。提案还会转发未提交的变更。',
    },
    policies: {
      claim: '策略为每个查询选出一致的 epoch，因此账户总额总是 1000。',
      figure: ({ mixedSum }) => `在“latest”策略下，join 的结果为 ${mixedSum}。`,
      more: ({ each }) => [
        ['策略', '快视图的延迟', '与慢视图 join'],
        ...each.map(({ policy, ageS, joinS, sum }) => [policy, `${ageS} s`, `${joinS} s 后得 ${sum}`]),
      ],
      simplified: '这些策略是 Raftide 的配置项，RisingWave 没有。',
    },
    unconnected: {
      claim: '故障不会重启与之无关的视图。',
      figure: ({ views, restarted }) => `${views} 个视图中有 ${restarted} 个重启。`,
      simplified: '视图整体迁出宕机的节点。',
    },
    connected: {
      claim: '下游视图恢复期间，上游视图继续运行。',
      figure: ({ upstreamS, globalS }) =>
        `上游视图的数据延迟为 ${upstreamS} s，全局 checkpoint 下为 ${globalS} s。`,
      more: ({ views, restarted, restartedGlobally }) =>
        `${views} 个视图中有 ${restarted} 个重启，而不是 ${restartedGlobally} 个。`,
      simplified: '故障视图的下游视图只是等待。提案会重启它们。',
    },

    traffic: {
      claim: '向其他每个可用区的 agent 只发一条 MsgBroadcast，可以减少跨可用区流量。',
      figure: ({ savedPercent }) => `每个可用区有两个副本时，每次写入少发送 ${savedPercent}%。`,
      simplified: 'TiFlash learner 是独占一个 store 的普通 learner。',
    },
    ownLog: {
      claim: 'agent 用自己的日志为同区节点构造 MsgAppend，写入不会变慢。',
      figure: ({ writeMs, writeWithoutMs, lagMs, lagWithoutMs }) =>
        `写入延迟的 p99 为 ${writeMs} ms，无 agent 时为 ${writeWithoutMs} ms。副本落后 ${lagMs} ms，无 agent 时为 ${lagWithoutMs} ms。`,
      simplified: '“broadcast”模式多带一个任期。RFC 原本的消息是“ranges”模式。',
    },
    deadAgent: {
      claim: 'leader 仍然跟踪每个 follower，因此 agent 宕机不会阻塞写入。',
      figure: ({ medianMs, medianBeforeMs }) =>
        `agent 宕机期间，写入延迟的中位数为 ${medianMs} ms，此前为 ${medianBeforeMs} ms。`,
      more: ({ writes, failed }) => `整个运行的 ${formatCount(writes)} 次写入中有 ${failed} 次失败。`,
      simplified: 'leader 的回退方式是 Raftide 自己的设计。',
    },
    zones: {
      claim: '每个 peer 都知道各 store 的可用区，变更之后也是如此。',
      figure: ({ movedKb }) => `副本迁移后，每次写入跨可用区发送 ${movedKb} kB。`,
      more: ({ beforeKb, mislabelledKb }) =>
        `起初为 ${beforeKb} kB，某个 store 的标签错误后为 ${mislabelledKb} kB。`,
      simplified: '默认情况下，一个 store 的所有 peer 共用一张可用区表。',
    },
    diskRead: {
      claim: '来自评审意见：agent 读取旧日志时不会拖慢写入。',
      figure: ({ p99Ms, p99BeforeMs }) =>
        `agent 读盘的那一秒内，写入延迟的 p99 为 ${p99Ms} ms，此前为 ${p99BeforeMs} ms。`,
      simplified: '这需要“forward”模式。读盘耗时是固定值。',
    },
  },
};
