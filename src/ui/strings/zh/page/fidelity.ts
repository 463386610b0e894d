import type { Strings } from '../../en/index.ts';

export const fidelity: Pick<Strings, 'fidelityNotes'> = {
  fidelityNotes: {
    modelled: {
      releases: [
        '版本',
        'TiKV 与 PD 8.5，经典 TiCDC 8.5，裸键用 TiKV-CDC。更新的做法不在其中：TiCDC 的新架构及其写租约、GC barrier、拆分为多个服务的 PD、partitioned raft-kv。',
      ],
      raft: [
        'Raft，每个 Region 一组',
        '带 pre-vote 与 check-quorum 的选举，带 progress 与流控的复制，快照，leader 转移；落盘之后才答复。',
      ],
      regions: [
        'Region',
        '提议与 apply 时检查 epoch，分裂，带 prepare、commit 与 rollback 的合并，PD 的心跳与 operator，路由过旧的客户端。',
      ],
      replicaChanges: [
        '副本变更',
        '增加、移除与移动副本：先 learner，再联合共识，再离开；leader 离开之前先转移。故事要求时空闲 Region 会休眠。',
      ],
      followerReplication: [
        'Follower 复制',
        'TiKV 从未发布的一个提案，除非故事或人要求，否则关闭：每个可用区一份日志，在那里转发。快照来自 leader、agent 或最近的 peer。独立 store 上的 learner 代表 TiFlash；这样的 store 丢失时，PD 不会补上。',
      ],
      replicaReads: [
        'Follower read 与 stale read',
        '任意可用区的读者像 tidb_replica_read 那样选择副本。follower read 经 read index，由 leader 检查 memory lock；stale read 与有界陈旧度依据各副本的 safe ts，带 DataIsNotReady 与客户端的回退。其他客户端以及所有 raw key 的读都问 leader。',
      ],
      timestamps: [
        '时间戳',
        '带持久窗口的 TSO，带批、续期与 flush 的因果时间戳提供者，先锁后取时间戳，新 leader 的同步闸门。',
      ],
      rawKv: [
        'RawKV，API V2',
        '带时间戳后缀的可比较编码键、删除标记，经日志的 put、get、delete，latch 下的 cas，按 Region 的批量，两个方向的扫描，按 store 时钟的 TTL。没有范围删除与原子批量；打时间戳与加锁的开销有模拟。',
      ],
      changeCapture: [
        '变更捕获',
        '观察，增量扫描，INITIALIZED，经多数派领导权检查的 resolved ts，分裂、合并与换 leader 时的错误。扫描读取整个 Region：真实系统会跳过表的旧文件，所以对表而言，转移之后的延迟偏长。',
      ],
      failures: [
        '故障',
        '崩溃并从持久内容重启，暂停，切断、变慢与丢包的链路，变慢与卡住的磁盘，偏差或漂移的时钟。',
      ],
      hlc: [
        '最初设计的时间戳',
        '故事要求时每个 store 有混合时钟，领导权转移时由 Region-Max-TS 给写排序。已发布的 resolved ts 不计入该最大值。Raftide 用自己的规则 R-HLC-RESOLVED 补上这个漏洞：store 随 Raft 消息传递 resolved ts，并且不计代价地在崩溃后保留它。',
      ],
    },
    simplified: {
      captureCluster: [
        'capture 集群',
        '混合而成：行、sink 与时间取自 TiKV-CDC，调度与事务取自经典 TiCDC。不是 TiCDC 的新架构。租约，owner 选举，两阶段调度的 span，puller，带闸门的 sorter，按键亲和的 sink worker，checkpoint，接管死去的 capture。',
      ],
      targets: [
        '队列、对象存储、SQL 数据库',
        '消息、文件与语句和真实 sink 写出的一样：Canal-JSON、Open Protocol、CSV，带 watermark、索引与 schema；事务中的 INSERT、UPDATE、DELETE 与 REPLACE。队列是一个没有副本的 broker，对象存储与数据库各是一台服务器。一个 schema 变更就是一个事务，没有 TiDB 的中间状态和 metadata lock。没有 Avro 与大消息处理。',
      ],
      pdAndEtcd: [
        'PD 与 etcd',
        '每个 PD 成员内嵌一个 etcd 成员，由与 Region 相同的 Raft 核心复制。它们选出 leader，PD 在其租约的保护下把一切保存在那里。客户端每次只与一个 etcd 成员通信，etcd 保留全部日志。在较早的故事里，以及文档这样写时，etcd 是一个单独的服务器，于是两者可以各自失败。',
      ],
      rocksdb: ['RocksDB', '带快照的有序映射，以及带 fsync 的预写日志。没有 compaction、层级与写停顿。'],
      network: [
        '网络',
        '有延迟、抖动与带宽的有序连接。没有 gRPC 或 HTTP/2 流控，没有 TLS；丢包表现为连接断开。可以亲手丢弃、推迟或重复一条消息：raft 消息可以单独缺失或到达两次，其他消息会使连接断开。',
      ],
      diskWrites: [
        '磁盘写',
        '每个 store 每次 fsync 一批 Raft 日志；apply 写入不等待自己的磁盘，除非故障带有 io=all。',
      ],
      eventFeed: [
        '事件流',
        'store 的事件流有内存配额，带 sink URI 的 changefeed 的 sorter 也有；写入下游集群的从不阻塞。',
      ],
      cpuTime: ['CPU 时间', '只有轮询、apply 与 capture endpoint 花时间。其余都是瞬时的。'],
      timeScales: ['时间尺度', '故事可以让慢时钟（选举、租约）走得更快以便观看；它会说明。'],
      sink: ['Sink', '经同样的 RawKV 协议写入下游集群；批受条目数与字节数限制。'],
      sizes: ['大小', '值按字节计入磁盘与网络，内容很短。'],
      transactions: [
        '事务',
        'Percolator，带乐观锁与悲观锁、异步提交与一阶段提交。客户端按 Region 分批写入，读则每个键一次调用；线程在 secondary 都提交之后才继续。没有 SQL、索引、读已提交、自动提交语句省下的时间戳、按 max commit ts 的回退、公平锁与 pipelined DML；形如 t1_r42 的键代表一张表的一条记录。',
      ],
      garbageCollection: [
        '垃圾回收',
        '推进安全点的 worker 在 PD leader 里运行。它遵守版本的保留时间、各服务的安全点及其 TTL，并等待旧锁结束，而真实的 worker 会解决它们。store 一得知新的安全点就丢弃可丢弃的一切，不等 compaction 经过。客户端把安全点挡在其运行中的事务之下；若连不上 PD，这些事务以错误 9006 失败。这由 store 发现，真实系统中则由客户端发现。保留十分钟，除非故事要求更短。',
      ],
      transactionsDownstream: [
        '下游事务',
        '每张表由一个 worker 写，用下游集群的事务完整包含上游事务。capture 看到 Region 的 resolved ts 停住时，会解决上游那些主人已死的锁；为此它按自己的时钟，而不是 PD 的。',
      ],
      balancing: [
        '均衡',
        'PD 的调度器（balance-leader、balance-region、hot-region、evict-slow-store）与检查器（放置规则、合并、联合状态）用真实的容差和上限，除非故事或人打开，否则关闭。没有 witness，带 learner 的 Region 不会合并。',
      ],
      yourOwnCluster: [
        '你自己的集群',
        '副本、leader、大小、磁盘、region 权重、store limit、放置规则和负载份额取自导出数据。数据本身、请求速率、changefeed 和 leader 权重则不是。写满的磁盘不再接收副本，但不会拒绝写入。落后的副本会立即追上。超过一千个 Region 时相邻者合为一个，计数按合并后的算。',
      ],
      storeChanges: [
        'store 的加入与离开',
        'store 像 pd-ctl store delete 那样离开，像 tiup scale-out 那样以新的 id 加入。Tombstone 的进程一直运行，直到新 store 得到它的地址。新 store 拒绝请求旧 id 的 capture；真实的 TiCDC 失败得更早，在向 PD 查询该 id 时。unsafe recovery 像 PD 那样按一轮轮报告进行，但轮数更少：被强制选出的 leader 自行降级失去的 voter，不等 PD 下令。',
      ],
      streaming: [
        '流处理',
        '仿照 RisingWave，它按数据库做 checkpoint；其他范围和多数查询策略是它的过去或提案。一个视图就是一个 actor，固定在其计算节点上。日志只含已提交的变更，表会等待 watermark，存储没有 compactor 和缓存。',
      ],
      disasterRecovery: [
        '灾难恢复',
        'Syncpoint、redo 日志和 flashback 依照 TiCDC 与 TiKV。Undo 依照一项从未发布的提案。多数故事里两个 span 代表两张表。故事每 2 秒写一个 syncpoint；TiCDC 不允许少于 30 秒。Flashback 只能回到最新的八个 syncpoint 之一。恢复时间是十个账户的恢复时间。',
      ],
      backupAndRestore: [
        '备份与恢复',
        '只针对 raw key，带有 TiKV-BR 的安全间隔、服务安全点、限速和校验和。工具自己读写 key。真实的工具让 store 写出和导入 SST 文件。',
      ],
      captureLease: [
        'Capture 的租约结束时',
        '有 RawKV 键时 Owner 立即转交 span，与 TiKV-CDC 相同。只有表时先等待租约的一半，且至少 5 秒，与 TiCDC 相同。设置 ticdc.captureRemoveTtlUs 可覆盖两者。',
      ],
      followerReads: [
        '跨可用区读',
        '读每个键一次调用，不花 CPU 时间。store 只在超时之后才算慢。leader 不可达时，过期读的重试仍是过期读；8.5 中不是。快照、分裂或合并之后，副本要等更新的 safe ts；leader 扫描锁不花时间。follower 在选举前后保留等待中的读。没有 closest-adaptive、按负载读，也没有会让被切断的 TiDB 停下的 schema 租约。',
      ],
      bdr: [
        '双向复制',
        'source id 及其过滤遵循 TiCDC 的 BDR 模式，限两个集群，没有 DDL。下游集群有一个 capture。sink 只在此模式下标记写入。回流的行会替换那里的行；真实的 sink 则可能因主键重复而失败。',
      ],
    },
    ignored: {
      securityAndQuotas: ['安全与配额', '没有认证、加密与资源管控。'],
      logBackup: ['日志备份', '没有表的备份，也没有基于日志备份的按时间点恢复。'],
    },
  },
};
