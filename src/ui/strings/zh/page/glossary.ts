import type { TermId } from '../../terms.ts';

/** The Chinese definition of each glossary term. */
export const meanings: Readonly<Record<TermId, string>> = {
  raft: '一种共识协议。一组副本选出 leader，由它把日志复制给其他副本，使所有副本按相同顺序执行相同的写入。只要多数副本正常，这个组就能工作。',
  tikv: '分布式键值存储。它把 key 划分为多个 Region，并用 Raft 复制每个 Region。',
  tidb: '分布式 SQL 数据库。它把数据行存放在 TiKV 中，并作为客户端在 TiKV 上执行事务。',
  ticdc: '把 TiDB 的数据变更同步到其他数据库、消息队列或存储服务的工具。它从 TiKV 读取这些变更。',
  mvcc: '多版本并发控制。写入不覆盖原值，而是添加一个带时间戳的版本，因此读取可以看到最近任一时间戳上的数据。',
  leader:
    'Raft 组中负责接收提议的 peer。leader 将提议追加到日志并复制给其他副本，多数派落盘后日志即提交。每个任期最多有一个 leader。',
  follower: '从 leader 复制日志并参与投票的 peer。如果在选举超时内没有收到 leader 的消息，就会发起选举。',
  candidate:
    '已增加任期、正在请求其他 peer 投票的 peer。获得多数派投票后成为 leader；如果发现同一任期或更新任期的 leader，则转为 follower。',
  learner: '只接收日志、不计入多数派的 peer。新副本先作为 learner 加入，以免追赶日志时拖慢提交。',
  voter: '在提交日志和选举时计入多数派的 peer。',
  role: 'peer 当前的 Raft 角色：leader、follower、candidate、pre-candidate 或 learner。',
  term: 'Raft 的逻辑时钟，每次选举时递增。peer 会忽略旧任期的消息，或在响应中带上新任期，旧 leader 由此得知自己已被取代。',
  election:
    'Raft 组选出 leader 的过程。peer 增加任期，投票给自己并请求其他 peer 投票，获得多数派投票后成为 leader。',
  'election-timeout':
    'follower 持续这么长时间没有收到 leader 的消息，就会发起选举。该值在 [10, 20) 个 tick 内随机选取，以减少多个 peer 同时发起选举的情况。',
  vote: '每个 peer 在一个任期内最多投一票，且只投给日志不比自己旧的 candidate。投票结果先落盘，再发送响应。',
  'pre-vote':
    '正式选举前的预投票。peer 确认多数派会投票给自己后才增加任期，因此从网络隔离中恢复的 peer 不会干扰正常工作的 leader。',
  quorum: '超过半数的 voter。任意两个多数派至少有一个共同成员，因此下一任 leader 一定包含所有已提交的日志。',
  committed:
    'Raft 日志已提交，表示不会再丢失：已在多数派上落盘，且属于 leader 的当前任期，或位于这样的日志之前。事务已提交，表示所有写入生效，不能再回滚。视图的 epoch 已提交，表示其状态已持久化，可供查询。',
  applied: 'Raft 日志已在该 peer 的数据上执行。各 store 独立 apply 已提交的日志，因此各副本的进度可能不同。',
  persisted: '已写入该 peer 的磁盘。尚未落盘的数据在宕机时会丢失，因此不得提前确认。',
  progress:
    'leader 为每个 follower 记录的复制进度，包括已确认复制的位置（match）、下一条要发送的日志（next），以及当前处于探测、连续复制还是发送快照的状态。',
  match: 'leader 确认某个 follower 已落盘的最后一条日志的 index。commit index 取各 voter 的 match 的中位数。',
  snapshot:
    'Region 的完整数据。peer 所需的日志已被 leader 清理时，leader 会发送快照来替换该 peer 的数据。对读取、扫描和回填而言，快照指某一时刻的数据，不受之后写入的影响。',
  heartbeat:
    'leader 定期发给 follower 的消息，用于表明自己仍在运行，并告知 commit index。Region 向 PD、store 和 capture 向各自的调度方上报状态，也通过心跳完成。',
  'joint-consensus': 'Raft 安全变更成员的方法。变更期间，选举和提交都需要新旧两组 voter 的多数派同时同意。',
  'transfer-leader': 'leader 先让指定的 follower 追上日志，再通知其立即发起选举。迁移期间会拒绝写入。',
  lease:
    '在租约有效期内，持有者可以认定自己未被取代。持有租约的 leader 无需联系 follower 即可响应读请求。capture 和 PD leader 的租约保存在 etcd 中。租约是否可靠取决于时钟是否准确。',
  'read-index':
    '不依赖租约的读取方式。leader 记录当前的 commit index，通过一轮心跳确认自己仍是 leader，待 apply 到该位置后返回结果。',
  hibernate: '空闲的 Region 停止 tick 和心跳，直到被唤醒，从而避免大量空闲 Region 带来的开销。',
  store: '一个 TiKV 节点。store 上保存着多个 Region 的副本（每个 Region 最多一个），包括 Raft 日志和数据。',
  region: '一段连续的 key 范围，由独立的 Raft 组复制。Region 会随数据量和负载的变化而分裂或合并。',
  peer: 'Region 在某个 store 上的副本。每个 peer 有独立的 ID，副本被移除后再次添加，就是一个新的 peer。',
  epoch:
    'Region 的两个版本号：成员变更时 confVer 递增，key 范围变化时 version 递增。携带旧 epoch 的请求会被拒绝，客户端随后更新 Region 的范围。在物化视图中，epoch 指两个 barrier 之间的区间。',
  split:
    '通过一条 Raft 日志，在指定的 key 处把 Region 一分为二。两个 Region 仍位于原来的 store 上，epoch 的 version 递增。',
  merge:
    '把源 Region 并入相邻的目标 Region。源 Region 先停止写入（prepare）；在每个 store 上，目标 Region 等待源 Region 的 peer 追上日志后接管其范围（commit）。合并也可能被取消（rollback）。',
  'prepare-merge':
    '合并所用的管理命令。PrepareMerge 使源 Region 停止写入，CommitMerge 使目标 Region 接管其范围，RollbackMerge 使源 Region 恢复服务。',
  az: '可用区（AZ）或数据中心，其中的 store 可能同时发生故障。PD 会把每个 Region 的副本分散到不同可用区。跨可用区的流量延迟更高，且会产生费用。',
  pd: 'Placement Driver，负责管理所有 store 和 Region 的元信息、调度副本和 leader，以及分配时间戳。',
  operator:
    'PD 针对一个 Region 的调度任务，由添加 learner、提升为 voter、迁移 leader、移除 peer、分裂、合并等步骤组成。该词也指集群的运维人员。',
  fsync:
    '将数据落盘的系统调用，完成后即使宕机数据也不会丢失。一次 fsync 期间到达的日志，会在下一次 fsync 中一起落盘。',
  'max-ts':
    '使用混合逻辑时钟时，指写入某个 Region 的最大时间戳，新 leader 会把时钟拨到它之后。在异步提交中，指 store 上读请求用过的最大时间戳。',
  'clock-skew': '进程的系统时钟与真实时间的偏差及漂移速度。租约和 TTL 依赖时钟，PD 分配的时间戳则不依赖。',
  ts: '64 位整数，高 46 位是毫秒数，低 18 位是逻辑计数。本页面显示为“毫秒 · 计数”。',
  tso: 'Timestamp Oracle，即授时服务。PD leader 分配全局递增的时间戳，每毫秒最多 262,144 个。',
  'tso-window':
    'PD 可以分配的时间戳上限。PD 先把上限保存到 etcd 再使用，新 leader 从该上限之后开始分配，因此时间戳不会回退。',
  'causal-ts':
    'RawKV 写入的时间戳。对同一个 key 的两次写入，即使中间切换了 leader，后一次的时间戳也更大，否则下游集群会保留旧值。',
  'causal-provider': 'store 中为 RawKV 写入分配时间戳的组件，所用的时间戳从 PD 批量预取。',
  flush:
    '新 leader 在接受写入前丢弃缓存的时间戳并重新获取，因为缓存的时间戳可能小于上一任 leader 已确认的写入的时间戳。对 sink 和日志而言，flush 指写出缓冲的数据。在流式 SQL 中，FLUSH 会强制执行一次 checkpoint。',
  hlc: '混合逻辑时钟，由物理时间的毫秒数和逻辑计数组成。在最初的设计中，每个 store 各有一个 HLC，并根据 Raft 日志携带的时间戳推进。',
  'region-max-ts':
    'Region 内已 apply 的写入的最大时间戳。在最初的设计中，每个 store 都记录该值，新 leader 会把时钟推进到该值之后。',
  'safe-point':
    '在此时间戳之前已被覆盖或删除的版本，可以被 GC 清理。changefeed 会使 GC safe point 小于自己的 checkpoint，以便重新读取尚未同步的变更。',
  rawkv: 'TiKV 的非事务键值接口。在 API V2 中，每个版本都带有时间戳，因此可以捕获其数据变更。',
  'memory-lock':
    'leader 内存中的锁，在写入获取时间戳之前加锁，apply 之后释放。resolved ts 不能越过内存锁，因此已发布的 resolved ts 之前不会再出现新的写入。',
  latch: 'store 内部的互斥机制，使操作相同 key 的命令在发起提议之前串行执行。',
  percolator:
    '跨 Region 的事务协议。先锁定所有 key（prewrite），再提交决定事务结果的 primary key，最后提交其余的 key。',
  primary:
    '决定事务是否提交的 key。请求遇到该事务的其他锁时，会通过 primary key 查询事务状态。在表中，primary key 指唯一标识一行的主键。',
  'start-ts': '事务读取 start ts 时刻的快照，其写入从 commit ts 起可见。这两个时间戳都来自 PD。',
  'async-commit': '事务的所有锁写入成功后，即可向客户端返回成功。commit ts 根据锁中记录的时间戳计算得出。',
  'one-pc':
    '如果事务的所有 key 位于同一个 Region 且能放入一个批次，只需一个请求即可提交。一阶段提交不写锁，只经过一轮 Raft 复制。',
  'pessimistic-lock':
    '语句在事务提交之前加的锁。悲观锁会阻塞其他写入，但不阻塞读请求和 resolved ts，通常只保存在 leader 的内存中。',
  'for-update-ts':
    '悲观事务加锁并读取 key 时使用的时间戳。如果该 key 存在更新的版本，语句会使用新的时间戳重试。',
  ttl: '数据的存活时间。是否过期，以处理请求的 store 的时钟为准。',
  cdc: '变更数据捕获。以数据流的形式输出一段 key 范围内所有已 apply 的变更，并通过 resolved ts 表明哪个时间点之前的变更已全部发出。',
  endpoint: 'store 中处理 CDC 订阅的 worker，所有事件在同一个队列中按顺序处理。',
  'observe-id': 'store 每次开始监听一个 Region 的变更时使用的标识。带有旧 ID 的事件会被丢弃。',
  'incremental-scan':
    '订阅建立后的第一步，读取 Region 中晚于订阅起点的所有数据。扫描期间新的变更照常发送，但扫描完成后才会发送 resolved ts。',
  initialized: '表示增量扫描已完成的事件。此后才可以发送 resolved ts。',
  'resolved-ts':
    '表示该时间戳及之前的变更已全部发出，不会再有新的变更，即水位图中的水位。store 经多数派确认自己仍是 leader 后，才会发布 resolved ts。',
  'check-leader': '请其他 store 确认各 Region 的 leader 的请求。未得到多数派确认时，不会发布 resolved ts。',
  'safe-ts':
    '单个副本的 resolved ts。该时间戳及之前的提交都已在此副本上 apply，因此副本无需联系 leader，即可处理不晚于该时间戳的读请求。',
  'stale-read':
    '读取过去某一时刻的数据。safe ts 已达到该时刻的副本可以直接返回结果；否则返回 DataIsNotReady，客户端改向 leader 重试。',
  'follower-read':
    '从 follower 读取最新数据。follower 先向 leader 获取 commit index，待 apply 到该位置后返回结果。',
  capture:
    '负责订阅变更、排序并写入下游集群的节点。capture 通过租约注册到 etcd，租约过期后会使用新的 ID 重新加入集群。',
  owner: '通过选举产生、负责管理 changefeed 的 capture。owner 把 span 分配给各 capture，并推进 checkpoint。',
  changefeed: '即同步任务，定义了同步哪些 key、从哪个时间戳开始，以及同步到哪里。',
  span: 'changefeed 中的一段 key 范围，同一时刻只由一个 capture 负责同步。',
  'replication-set':
    'owner 为每个 span 记录的调度信息，包括状态（Absent、Prepare、Commit、Replicating 或 Removing）和当前负责的 capture。两阶段调度保证不会有两个 capture 同时写入同一个 span。',
  mounter: 'capture 中把行数据解码为各列的组件，使用的是该行 commit ts 之前最新的表结构。',
  'schema-change':
    '修改表定义的 DDL 语句，如 ADD COLUMN、TRUNCATE。上游将其作为 DDL job 表中的一行提交。同步到下游时，DDL 与行变更的先后顺序必须与上游一致。',
  puller: 'capture 中负责订阅 span 内各 Region 的组件，在 Region 分裂、合并或迁移后会重新订阅。',
  frontier: 'span 内所有 key 范围的 resolved ts 的最小值。只要有一段范围没有被订阅，frontier 就无法推进。',
  watermark: '表示数据流在该时间戳之前已经完整。sorter 的水位是其各 Region 中最低的 resolved ts。',
  sorter: '按时间戳对变更排序，并输出不晚于 resolved ts 的变更。',
  sink: '把变更批量写入下游集群，并保证同一个 key 的变更按顺序写入。',
  checkpoint:
    '该时间戳及之前的变更都已写入下游集群。checkpoint 不会回退，也不会超过 resolved ts。在物化视图中，checkpoint 指视图在某个 barrier 处提交的状态。',
  'checkpoint-lag':
    'checkpoint 或 resolved ts 落后的时长，即 PD 的当前时间减去该时间戳的物理时间。checkpoint 的延迟也称同步延迟。',
  rpo: '恢复点目标，指上游集群此刻发生灾难时，会丢失最近多长时间的数据。只有 changefeed 时，其值为同步延迟；回滚到 syncpoint 时，为最近一个 syncpoint 距今的时长；应用 redo log 时，为 redo log 的 resolved ts 距今的时长。',
  rto: '恢复时间目标。这里指从灾难发生，到客户端在下游集群成功提交事务所需的时间。',
  syncpoint:
    '一个上游时间戳和一个下游时间戳，两个集群在各自时间戳上的快照一致。changefeed 把这些对应关系写入下游，构成 TSO map。',
  'redo-log':
    'changefeed 在写入下游之前，先保存到对象存储的变更日志。灾难发生后，应用 redo log 可以把下游集群前滚到一致状态。',
  undo: '一种容灾恢复方式：对最后一个 syncpoint 之后的变更执行逆操作，把下游集群回滚到该 syncpoint。这是 TiCDC 的一项提案，并未实现。',
  agent: '在 Follower Replication 中，代表所在可用区接收 leader 的 Raft 日志，再转发给区内其他副本的副本。',
  etcd: '保存元数据的小型多副本键值存储，提供租约、选举和 revision。capture 和 PD 都通过 etcd 进行协调。',
  revision: 'etcd 的版本号，每次修改都会递增。选举时的 revision 可用于拒绝旧 leader 的请求。',
  invariant: '任何时刻都必须成立的性质。检查会逐条校验运行中的所有事件，并报告第一个违反该性质的事件。',
  liveness: '系统最终总能取得进展的性质。如果长时间没有进展，检查会报告阻塞的原因。',
  history:
    '每个操作看起来都在请求和响应之间的某一瞬间生效。检查只依据客户端观察到的结果，不依赖服务端的内部状态。',
  fingerprint: '一次运行中所有事件的哈希值。同一次运行在 Node 和各种浏览器中的指纹都相同。',
  keyframe:
    '模拟器全部状态的一份拷贝。回退到某一时刻时，Raftide 会恢复此前最近的关键帧并开始重放，同时逐条比对记录。',
  flashback:
    '一种容灾恢复方式：在 store 内部把下游集群回退到某个 syncpoint。每个 Region 先停止服务，再把旧值写成新版本。前提是 GC 尚未越过该 syncpoint。',
  switchover: '按计划把应用迁到下游集群。写入先暂停，等 changefeed 同步完所有变更后再恢复，因此不丢数据。',
  deadlock: '多个事务循环等待彼此的锁，谁都无法继续。死锁检测器发现循环后，会让形成循环的那个请求失败。',
  tide: '集群图把各 Region 的 resolved ts 画成 key 轴上的水位，越低表示越旧。水位越过之前，一次写入显示为空心。',
  p99: '第 99 百分位数：100 次测量中有 99 次不超过该值。它能反映中位数掩盖的慢请求。',
  'materialized-view': '保存下来的查询结果，由流式数据库根据每条变更增量更新。',
  barrier:
    '在 changefeed 中，指行变更暂时不能越过的时间戳，例如待执行 DDL 的时间戳。在物化视图中，指随数据流动、标志一个 epoch 结束的消息；barrier 流经图中的所有视图后，即可提交这些视图的状态。',
  'partial-checkpoint':
    '只提交一部分物化视图的 checkpoint。每个视图有各自已提交的 epoch，因此较慢的视图对其他视图的影响更小。',
};
