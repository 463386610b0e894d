import type { Strings } from '../../index.ts';

export const fidelityNotes: Strings['fidelityNotes'] = {
  modelled: {
    releases: [
      '版本',
      'TiKV 和 PD 8.5、TiCDC 8.5 的老架构，以及用于 RawKV 的 TiKV-CDC。未模拟较新的特性：TiCDC 新架构及其写入租约、GC barrier、PD 微服务和 Partitioned Raft KV。',
    ],
    raft: [
      'Raft（每个 Region 一组）',
      '带预投票和 check-quorum 的选举、带进度跟踪和流控的日志复制、快照，以及 leader 迁移。peer 在落盘之后才发送响应。',
    ],
    regions: [
      'Region',
      '提议和 apply 时的 epoch 检查、分裂、合并（含 prepare、commit 和 rollback）、PD 的心跳和 operator，以及客户端的 Region 缓存过期。',
    ],
    replicaChanges: [
      '副本变更',
      '添加、移除和迁移副本：先添加 learner，再进入并退出 Joint Consensus。移除 leader 副本之前会先迁移 leader。在开启了静默 Region 的场景中，空闲的 Region 会进入静默状态。',
    ],
    followerReplication: [
      'Follower Replication',
      'TiKV 未曾发布的一项提案，默认关闭，可由场景或手动开启。leader 向每个可用区只发送一份日志，再由 agent 在区内转发。快照可来自 leader、agent 或最近的 peer。专用 store 上的 learner 代表 TiFlash；这类 store 丢失后，PD 不会补充副本。',
    ],
    replicaReads: [
      'Follower Read 和 Stale Read',
      '各可用区的读客户端按 tidb_replica_read 的方式选择副本。Follower Read 使用 read index，并由 leader 检查内存锁。Stale Read（指定时间点或时间范围）依据各副本的 safe ts，包含 DataIsNotReady 和客户端的回退重试。其他客户端的读请求和所有 RawKV 读请求都发往 leader。',
    ],
    timestamps: [
      '时间戳',
      'TSO 及其持久化的时间窗口，以及因果时间戳的批量预取、续取和刷新。写入先加内存锁再获取时间戳；新 leader 完成时间戳同步之前会拒绝写入。',
    ],
    rawKv: [
      'RawKV（API V2）',
      '带时间戳后缀的 Memcomparable 编码、删除标记、经由 Raft 日志的 put、get 和 delete、由 latch 保护的 CAS、按 Region 分批、正向和反向扫描，以及按各 store 时钟计算的 TTL。分配时间戳和加锁的开销也已模拟。不支持范围删除和原子批量操作。',
    ],
    changeCapture: [
      '变更捕获',
      '监听变更、增量扫描、INITIALIZED、经多数派确认 leader 的 resolved ts，以及分裂、合并和 leader 切换时的错误。增量扫描会读取整个 Region，而真实的 TiKV 会跳过表数据的旧文件，因此同步表数据时，leader 迁移后的延迟会偏高。',
    ],
    failures: [
      '故障',
      '宕机后从已持久化的状态重启、进程暂停、网络分区、链路变慢或丢包、磁盘变慢或卡住，以及时钟偏移和漂移。',
    ],
    hlc: [
      '最初设计中的时间戳',
      '在开启该设计的场景中，每个 store 有一个混合逻辑时钟，并通过 Region-Max-TS 保证 leader 切换前后的写入顺序。该最大值不包含已发布的 resolved ts。Raftide 增加了规则 R-HLC-RESOLVED 来弥补这一缺陷：store 在 Raft 消息中携带 resolved ts，且宕机后仍保留该值（不计开销）。',
    ],
  },
  simplified: {
    captureCluster: [
      'capture 集群',
      '结合了两种实现：行数据、sink 和各项时间参数参照 TiKV-CDC，调度和事务参照 TiCDC 老架构，不涉及新架构。包含租约、owner 选举、span 的两阶段调度、puller、按 resolved ts 输出的 sorter、按 key 分发的 sink worker、checkpoint，以及 capture 宕机后的故障转移。',
    ],
    realCluster: [
      '与真实集群的对比',
      '实测中 TiCDC 8.5 的表现与这里的 capture 基本一致，只是失去一个 PD 成员后，延迟最多高出 7 秒。TiKV-CDC 的表现较差：整个 changefeed 只由一个 capture 同步，延迟也高约 1 秒。PD leader 故障时，它的 capture 会丢失会话，有时进程还会退出。PD 全部成员重启 28 秒后，仍不知道大多数 Region 的 leader。',
    ],
    targets: [
      '消息队列、对象存储和 SQL 数据库',
      '消息、文件和语句与真实 sink 的输出一致：Canal-JSON、Open Protocol 和 CSV（含 watermark、索引文件和 schema 文件），以及事务中的 INSERT、UPDATE、DELETE 和 REPLACE。消息队列只有一个 broker，没有副本；对象存储和数据库各只有一个节点。一条 DDL 就是一个事务，没有 TiDB 的中间状态和元数据锁。不支持 Avro 和大消息处理。',
    ],
    pdAndEtcd: [
      'PD 和 etcd',
      '每个 PD 成员内嵌一个 etcd 成员，与 Region 使用同一套 Raft 实现。各成员选出 leader，PD 在租约的保护下把所有状态保存到 etcd。客户端同一时刻只连接一个 etcd 成员，etcd 不压缩日志。在较早的场景和有相应配置的场景中，etcd 是一个独立节点，因此可以分别对 PD 和 etcd 注入故障。',
    ],
    rocksdb: [
      'RocksDB',
      '简化为支持快照的有序映射，以及通过 fsync 落盘的预写日志。没有 compaction、分层和 Write Stall。',
    ],
    network: [
      '网络',
      '连接保证消息有序，并模拟延迟、抖动和带宽。没有 gRPC 或 HTTP/2 流控，也没有 TLS。丢包表现为连接断开。可以手动丢弃、延迟或重复单条消息：Raft 消息可以单独丢失或重复到达，其他消息丢失则会导致连接断开。',
    ],
    diskWrites: [
      '磁盘写入',
      '每个 store 每次 fsync 写入一批 Raft 日志。apply 不等待磁盘，除非故障指定了 io=all。',
    ],
    eventFeed: [
      '事件流',
      'store 的事件流有内存配额，指定了 sink URI 的 changefeed 的 sorter 也有。写入下游集群的 changefeed，其 sorter 不会产生反压。',
    ],
    cpuTime: ['CPU 时间', '只有轮询、apply 和 CDC endpoint 消耗时间，其他操作都瞬间完成。'],
    timeScales: ['时间尺度', '为便于观察，场景可能缩短选举超时、租约等较长的超时，并会注明。'],
    sink: ['Sink', '与客户端一样通过 RawKV 协议写入下游集群，每批的条数和字节数都有上限。'],
    sizes: ['数据大小', '磁盘和网络开销按 value 的完整字节数计算，但实际保存的内容很短。'],
    transactions: [
      '事务',
      'Percolator 模型，支持乐观锁、悲观锁、异步提交和一阶段提交。客户端按 Region 分批写入，每次调用读取一个 key，并在所有 secondary key 提交后才开始下一个事务。未模拟：SQL、索引、读已提交、自动提交语句省去取时间戳的优化、基于 max commit ts 的回退、公平锁和 Pipelined DML。形如 t1_r42 的 key 代表表中的一行。',
    ],
    garbageCollection: [
      '垃圾回收（GC）',
      '推进 GC safe point 的 worker 运行在 PD leader 中，遵守 GC life time 以及各服务的 safe point 及其 TTL。遇到旧锁时会等待，而真实的 worker 会清理锁。store 得知新的 GC safe point 后立即清理旧版本，不等待 compaction。客户端会阻止 GC safe point 越过运行中的事务；如果无法连接 PD，这些事务会报 9006 错误。该错误在这里由 store 发现，在真实系统中由客户端发现。GC life time 默认为 10 分钟，部分场景会缩短。',
    ],
    transactionsDownstream: [
      '下游事务',
      '每张表由一个 worker 写入，每个下游事务都包含完整的上游事务。Region 的 resolved ts 停止推进时，capture 会清理上游残留的锁，计时依据自己的时钟，而不是 PD 的时钟。',
    ],
    balancing: [
      '负载均衡',
      'PD 的调度器（balance-leader、balance-region、hot-region、evict-slow-store）和检查器（放置规则、合并、Joint Consensus）采用真实的容忍度和限额，大多默认关闭，可由场景或手动开启。新建的场景会驱逐慢 store 上的 leader。不支持 witness，也不合并带有 learner 的 Region。',
    ],
    yourOwnCluster: [
      '你的集群',
      '副本、leader、数据大小、磁盘、Region 权重、store limit、放置规则和负载分布取自导入的信息；数据本身、请求速率、changefeed 和 leader 权重则不是。磁盘写满的 store 不再接收新副本，但仍接受写入。落后的副本会立即追上。Region 超过 1000 个时，相邻的 Region 会合成一个，数量按合成后的计算。',
    ],
    storeChanges: [
      '扩容与缩容',
      '下线 store 相当于 pd-ctl store delete；新增 store 相当于 tiup scale-out，并使用新的 ID。Tombstone 状态的 store 会继续运行，直到新 store 占用其地址。新 store 会拒绝 capture 使用旧 ID 的请求；真实的 TiCDC 报错更早，发生在向 PD 查询该 ID 时。Unsafe Recovery 与 PD 一样按多轮上报进行，但轮数更少：强制指定的 leader 会自行降级已丢失的 voter。',
    ],
    streaming: [
      '流处理',
      '参照 RisingWave，后者以数据库为单位执行 checkpoint。其他 checkpoint 范围和多数查询策略来自其早期设计或提案。每个视图是一个 actor，固定在一个计算节点上。日志只包含已提交的变更，表会等待 watermark 推进，存储层没有 compactor 和缓存。',
    ],
    disasterRecovery: [
      '容灾',
      'syncpoint、redo log 和 flashback 参照 TiCDC 和 TiKV，undo 参照一项未发布的提案。多数场景用两个 span 代表两张表。场景中每 2 秒写入一个 syncpoint，而 TiCDC 的最小间隔是 30 秒。flashback 只能回到最近 8 个 syncpoint 之一。恢复时间是在只有 10 个账户的数据量下得到的。',
    ],
    backupAndRestore: [
      '备份与恢复',
      '仅支持 RawKV，包含 TiKV-BR 的安全间隔、service safe point、限速和校验和。这里由工具直接读写 key，而真实的 TiKV-BR 由 store 生成和导入 SST 文件。',
    ],
    captureLease: [
      'capture 租约过期',
      '同步 RawKV 数据时，owner 会立即重新分配 span，与 TiKV-CDC 一致。只同步表时，会先等待半个租约周期（至少 5 秒），与 TiCDC 一致。配置项 ticdc.captureRemoveTtlUs 可以覆盖这两种行为。',
    ],
    followerReads: [
      '跨可用区读取',
      '读取每个 key 需要一次调用，不消耗 CPU 时间。只有请求超时后，store 才被视为慢节点。leader 不可达时，Stale Read 仍以 Stale Read 方式重试，而 8.5 不会这样重试。应用快照、分裂或合并之后，副本需要等待新的 safe ts。leader 扫描锁不耗时。选举期间，follower 会保留等待中的读请求。未模拟：closest-adaptive、基于负载的副本读取，以及会使被网络隔离的 TiDB 停止服务的 schema 租约。',
    ],
    bdr: [
      '双向复制',
      'source ID 及其过滤方式参照 TiCDC 的 BDR 模式，仅支持两个集群，不支持 DDL。下游集群只有一个 capture。sink 仅在该模式下标记写入。同步回源集群的行会覆盖原有的行，而真实的 sink 可能因主键冲突而报错。',
    ],
  },
  ignored: {
    securityAndQuotas: ['安全与配额', '未模拟身份认证、加密和资源管控。'],
    logBackup: ['日志备份', '未模拟表的备份，以及基于日志备份的按时间点恢复（PITR）。'],
  },
};
