import type { StoryTranslations } from './words.ts';

const LATE_ORDER = 'store 1 通知 store 3 接任，但链路很慢，消息被延迟。';

export const REGION_STORIES_ZH = {
  'store-replaced': {
    english: '696f1d79',
    title: '在线替换 store',
    shows:
      '在 store 2 所在的可用区加入新 store，然后下线 store 2。PD 迁走全部副本后才移除旧节点，因此副本数始终不少于 3，写入也不会失败。',
    beats: {
      start: '3 个 store 各存一个副本，此时无法下线任何一个。',
      joined: 'store 4 加入集群，还没有数据。',
      offline: 'store 2 进入 Offline 状态，但仍在服务。PD 把副本迁往 store 4，把 leader 交给留下的 voter。',
      tombstone: 'store 2 的副本已全部迁走，状态变为 Tombstone，可以关机。',
    },
  },
  'slow-disk-evicted': {
    english: '2845a7b1',
    title: 'PD 驱逐慢节点上的 leader',
    shows:
      'store 1 的磁盘卡住，上面的 leader 无法 apply 写入，slow score 不断升高。达到 100 后 PD 驱逐其 leader，待节点持续正常一段时间后才允许迁回。',
    beats: {
      start: '3 个 store 上有 4 个 Region，其中 2 个的 leader 在 store 1 上。',
      hangs: 'store 1 的磁盘卡住，相关写入被阻塞，slow score 成倍增长。',
      evicted: 'slow score 达到 100，且没有其他慢节点，PD 开始驱逐 leader。',
      healed: '磁盘已恢复。PD 要观察一段时间才会迁回 leader，生产环境为 30 分钟。',
    },
  },
  'majority-lost': {
    english: 'd4957a35',
    title: '3 个副本永久丢失 2 个',
    shows:
      'store 2 和 3 的磁盘损坏，所有 Region 都再也无法选出 leader。运维人员通过 unsafe recovery 移除这两个 store，各 Region 用仅存的副本恢复服务，最近的写入可能丢失。',
    beats: {
      start: '2 个 Region，各有 3 个副本。',
      lost: '两块磁盘损坏。剩下的 1 个副本不构成多数派，读写全部中断。',
      'given-up': '通过 unsafe recovery 移除这两个 store。PD 向存活的节点收集副本信息。',
      recovered: '各 Region 仅存的副本成为 leader。应尽快扩容，以免最后一个副本也丢失。',
    },
  },
  'store-lost': {
    english: '4946c6f',
    title: 'store 永久故障，PD 补副本',
    shows:
      'store 3 永久宕机，其余 store 选出新 leader。超过 max-store-down-time（这里是 4 秒，生产环境为 30 分钟）后，PD 在其他 store 上补副本：先添加 learner，再通过 Joint Consensus 替换。',
    beats: {
      start: '4 个 Region 各有 3 个副本，分布在 3 个可用区的 4 个 store 上。',
      crashed: 'store 3 宕机，受影响的 Region 重新选举。PD 暂时等待该节点恢复。',
      operator: 'PD 将 store 3 判定为 Down，在同可用区的另一个 store 上补副本。副本很小，可以同时进行。',
      repaired: '第一个 Region 已恢复为 3 个可用副本。',
    },
  },
  balance: {
    english: 'edea1fb5',
    title: '扩容：PD 向新 store 均衡数据',
    shows:
      '6 个 store 中只有 3 个有数据，唯一的 Region 反复分裂。PD 把副本迁往空节点，并保证同一 Region 的副本不在同一可用区。由于只有 6 个 Region，差距很快落入容忍范围，最终分布并不均匀，也不会触发 leader 均衡。',
    beats: {
      start: '起初只有 1 个 Region，3 个副本。store 4、5、6 是新加入的空节点。',
      split: 'Region 分裂后，所有副本仍在原来的 3 个 store 上。',
      moving: '开启均衡调度器。PD 迁移副本时先添加 learner，再通过 Joint Consensus 替换 voter。',
      moved:
        '各 store 的 Region 数相差不超过 2，PD 停止调度。有两个 leader 换了 store，只是因为所在的副本被迁走。',
    },
  },
  'hot-region': {
    english: '5d9819bb',
    title: '按负载分裂热点 Region',
    shows:
      '所有读写都集中在一个 Region，也就是一个 store 上。store 对读请求采样，在能平分读流量的 key 处分裂。随后 PD 发现同一 store 上有两个热点 Region，迁走其中一个 leader。',
    beats: {
      start: '只有一个 Region，负载全部落在 leader 所在的 store 1 上。',
      split: '连续 10 个采样窗口负载过高，store 请求在能平分读流量的 key 处分裂。',
      hot: 'PD 发现同一 store 上有两个热点 Region，迁走其中一个的 leader。',
      spread: '负载已分摊到两个 store。',
    },
  },
  'az-move': {
    english: 'bd48a89a',
    title: 'PD 恢复可用区隔离',
    shows:
      '运维人员把同一 Region 的两个副本放进了同一个可用区。PD 按放置规则把其中一个迁到没有副本的可用区。迁移期间可在检查器中看到 Joint Consensus 的成员配置。',
    beats: {
      start: '每个可用区各有一个副本。运维人员即将手动迁移其中一个。',
      moved: 'store 1 和 4 位于同一可用区。一旦该可用区故障，Region 就会失去多数派。',
      checked: '开启放置规则检查后，PD 把一个副本迁到 store 3，补上该可用区的空缺。',
      apart: '每个可用区又各有一个副本。',
    },
  },
  'merge-generations': {
    english: 'ebaad7bd',
    title: '慢副本遇上合并重试',
    shows:
      '第一次合并回滚后写入恢复，第二次合并成功时，store 3 的副本还停在第一次。该副本不能把两次 PrepareMerge 混淆，否则会丢失其间的写入。',
    beats: {
      start: '两个相邻的 Region，右侧的即将并入左侧。',
      prepared: '第一次合并：源 Region 已 apply PrepareMerge，但目标 Region 所在的 store apply 较慢。',
      'rolled-back': '目标 Region 在此期间发生分裂，多数派回滚合并，写入恢复。store 3 仍停在第一次合并。',
      committed: '第二次合并成功。在 store 3 上，目标副本要等源副本 apply 到本次合并的位置。',
      complete: 'store 3 apply 完第二次 PrepareMerge 之前的全部日志，才移交 key 范围。',
    },
  },
  'merge-rollback-minority': {
    english: 'c8e74849',
    title: '回滚合并需要多数派同意',
    shows:
      '只有一个 store apply 了合并。随后，源 Region leader 所在 store 上的目标副本被移除，在该节点看来目标已不存在。但不能仅凭一个 store 的判断回滚合并。',
    beats: {
      start: 'Region 2（leader 在 store 2）即将并入 Region 1（leader 在 store 1）。',
      committed: 'store 1 已 apply 合并，store 3 只写入了日志，store 2 与 store 1 之间网络中断。',
      gone: 'store 2 上的目标副本被移除。源 leader 找不到目标，请求回滚，但 store 3 不同意。',
      complete: 'store 3 也 apply 了合并。store 2 上残留的副本仍在请求回滚，但得不到多数派支持。',
      leftover: '残留的副本得知 Region 已不存在，随即自行销毁。',
    },
  },
  'merge-restart': {
    english: '534d7319',
    title: '合并中途重启',
    shows:
      '源 Region apply PrepareMerge 后集群断电，3 个 store 中有 2 个重启。重启后必须恢复合并状态并继续拒绝写入，因为 PrepareMerge 之后的写入都会丢失。',
    beats: {
      start: 'Region 2 即将并入 Region 1。',
      prepared: 'store 2 和 3 已 apply PrepareMerge，目标 leader 所在的 store 1 apply 较慢。',
      crash: '集群断电，3 个 store 全部宕机。',
      back: '所有 store 宕机，其中两个已重启。源 Region 仍处于合并状态，拒绝写入。',
      committed: '目标 Region 的新 leader 提交合并，写入恢复。',
    },
  },
  'merge-crash-in-snapshot': {
    english: 'fc558743',
    title: '接收合并后的快照时宕机',
    shows:
      'store 3 尚未 apply 合并就收到了合并后的快照，并在快照落盘前宕机。此时源副本必须完好，因此保存快照和删除源副本必须原子完成。',
    beats: {
      start: 'Region 2 即将并入 Region 1，届时 store 3 的 apply 会很慢。',
      committed: 'store 1 和 2 已 apply 合并。store 3 只写入了日志，还没来得及 apply 就被隔离。',
      snapshot: 'store 3 所需的日志已被清理，leader 改发合并后的快照。此时 store 3 的磁盘卡住。',
      recovered: 'store 3 在快照落盘前宕机。由于源副本完好，重启后可以按日志完成合并。',
    },
  },
  'deaf-leader': {
    english: 'd8e14789',
    title: 'Check Quorum：被隔离的 leader 主动退位',
    shows:
      'store 1 与其他 store 之间出现网络分区，但客户端仍能访问。leader 收不到多数派响应时必须退位，否则即使已有新 leader，客户端也会一直等待。',
    beats: {
      start: 'Region 1 的 leader 在 store 1 上。',
      cut: 'store 1 连不上其他 store，写入无法提交。',
      down: 'store 1 退位，让客户端重试其他节点。另外两个 store 选出新 leader。',
    },
  },
  'lease-in-merge': {
    english: '5cc0875',
    title: 'Region 已合并，租约仍有效',
    shows:
      'Region 1 并入 Region 2，但其 leader apply 较慢。一个客户端仍通过租约读旧 Region，另一个已在写合并后的 Region。leader 必须先让租约失效，再通知 follower 合并已提交。',
    beats: {
      start: 'Region 1 的 leader 在 store 1 上，一个客户端持续通过租约读取。',
      prepared: 'store 2 和 3 已知道 Region 1 正在合并。leader 提交了 PrepareMerge，但尚未 apply。',
      committed: '这段范围已归 Region 2。旧 leader 已放弃租约，因此不会返回旧数据。',
      complete: 'store 1 已追上进度。之前一直被拒绝的读请求，现已从 Region 2 读到新值。',
    },
  },
  'forgotten-lease': {
    english: 'c8bb5c47',
    title: 'store 重启后不记得租约',
    shows:
      'leader 租约有效期间，follower 不会选举其他节点。store 3 重启后保留了任期和投票，却不知道租约。如果立即投票，store 2 可能当选并接受写入，而 store 1 仍在处理读请求。因此 store 重启后的一个选举超时内不得投票。',
    beats: {
      start: 'key a 所在 Region 的 leader 在 store 1 上。',
      asks: 'store 2 连不上 store 1，向 store 3 请求投票。store 3 仍能收到 leader 的消息，因此拒绝。',
      back: 'store 3 重启后也连不上 store 1。leader 的租约可能仍有效，所以暂不投票。',
      elected: '经过一个选举超时，租约已过期，新 leader 当选。',
    },
  },
  'lonely-candidate': {
    english: '94cd9f15',
    title: 'Pre-vote：被隔离的 store 平稳回归',
    shows:
      'store 3 被网络隔离，收不到 leader 的消息。开启 pre-vote 后，节点先确认自己能否当选，再增加任期。由于无人响应，任期不变，恢复后也不会干扰集群。',
    beats: {
      start: '3 个可用区各有 1 个 store，共 2 个 Region。',
      asks: 'store 3 被隔离，其副本成为 pre-candidate，只发起预投票，不增加任期。',
      back: 'store 3 恢复连接。任期没有变化，因此直接跟随现任 leader，不会触发选举。',
    },
  },
  'read-across-split': {
    english: 'ea000bb6',
    title: '读请求等待期间 Region 分裂',
    shows:
      'Region 1 分裂，左半部分迁离 apply 较慢的 store 1。一个读请求在 store 1 上等待 apply，等到时 key 已不属于该 Region，因此必须再次检查 epoch。',
    beats: {
      start: '通过 Region 1 的 leader（store 1）写入一个 key。',
      split: 'store 2 和 3 已 apply 分裂。store 1 还没有，仍认为整段范围归自己。',
      left: '左半部分已迁离 store 1。按旧路由发来的读请求只能在此等待。',
      answer: 'store 1 追上进度，发现 Region 已变化，通知客户端更新路由。',
    },
  },
  'merge-meets-transfer': {
    english: '318343a9',
    title: '分裂、合并与 leader 迁移并发',
    shows:
      '同一 Region 同时分裂两次、请求携带旧 epoch、合并前迁移 leader、store 宕机时合并。部分操作会被拒绝或重试，但数据不会丢失。',
    beats: {
      start: '2 个 Region，负载较轻。几项操作即将同时发生。',
      stale: '客户端仍在访问旧 Region。store 返回 EpochNotMatch，并附上新 Region 的信息。',
      transfer: 'leader 迁移期间收到合并请求，两项操作依次执行。',
      dead: 'store 3 已宕机，但落后的日志很少，可以由 CommitMerge 携带，因此合并照常进行。',
      back: 'store 3 重启，按日志完成合并。',
    },
  },
  'old-term-entry': {
    english: '6af5b88',
    title: 'Raft 论文图 8：旧任期的日志',
    shows:
      '用 3 个 store 重现 Raft 论文的图 8。store 1 再次当选，把旧任期的日志复制给 store 2，达到多数派。但 store 3 在同一位置有任期更大的日志，仍可能当选并将其覆盖。因此 leader 只能按副本数提交本任期的日志（R-COMMIT-OWN-TERM）。这里每条消息只带一条日志，且逐条发送。',
    beats: {
      start: '1 个 Region，3 个 store，leader 在 store 1 上。',
      order: LATE_ORDER,
      alone: 'store 1 放弃迁移，继续担任 leader。与 store 2 断连期间收到 6 次写入，只写进了本地日志。',
      another:
        'store 3 收到延迟的消息，靠 store 2 的选票当选，在 6 次写入的起始位置追加一条日志，还没复制就被隔离。',
      back: 'store 1 在第三个任期再次当选，把旧日志发给 store 2。',
      majority: '第一条旧日志已达到多数派，但属于之前的任期，因此不算已提交。',
      gone: '新任期的第一条日志还没到达任何 follower，store 1 就宕机了。',
      overwritten: 'store 3 最后一条日志的任期更大，当选后覆盖了 store 2 的旧日志。这些写入从未返回成功。',
    },
  },
  'joint-halves': {
    english: '165a002c',
    title: 'Joint Consensus 需要两个多数派',
    shows:
      '副本从 store 3 迁往 store 4。Joint Consensus 期间，提交须同时获得旧成员（1、2、3）和新成员（1、2、4）的多数派（R-JOINT-BOTH-HALVES）。store 2 和 3 在得知变更提交前被隔离。若只看新成员，store 1 和 4 会确认写入，store 2 和 3 却会选出没有该数据的 leader。',
    beats: {
      start: 'Region 的副本在 store 1、2、3 上。store 4 与 store 1 同属一个可用区。',
      moving: 'PD 把 store 3 的副本迁往 store 4。store 2 发给 store 1 的响应有延迟。',
      parted: 'store 2 已追加 joint 配置并响应，但不会得知提交结果：此后 store 1 与 store 2、3 都断开了。',
      asked: 'store 1 和 4 已进入 joint 配置，此时来了写请求。两者是新成员的多数派，但旧成员中只有 store 1。',
      healed: '网络分区恢复，所有已确认的写入都必须还在。',
    },
  },
  'one-write': {
    english: '27d5e420',
    title: '一次写入，三个副本',
    shows:
      '写入何时才算安全？3 个副本中任意 2 个落盘即可，不必包括 leader（对应 TiKV 的 max-apply-unpersisted-log-limit）。关闭 R-ACK-AFTER-PERSIST 后，只有 1 个副本落盘就会返回成功，断电即丢数据。',
    beats: {
      start: '3 个 store 保存同一份日志，其中的 leader 负责处理写入。',
      first: '客户端写入 a=1。每个 store 先写内存，再落盘。',
      follower: '一个 follower 的磁盘卡住，客户端写入 a=2。',
      freed: '客户端无需等待 store 3。磁盘恢复后，该节点追上进度。',
      leader: 'leader 自己的磁盘卡住，a=3 同样写入成功：任意 2 个副本落盘即可。',
      two: '两块磁盘卡住，客户端写入 a=4。只有一块磁盘能落盘，客户端只能等待。',
      dark: '断电，内存中的数据丢失。但 a=4 从未向客户端返回成功。',
      again: 'store 2 和 3 恢复并选出 leader，客户端重试 a=4。',
      read: '读到的值是 4，所有返回成功的写入都没有丢失。',
    },
  },
  'split-vote': {
    english: '7cedc529',
    title: '选票被瓜分',
    shows:
      'leader 宕机，两个 follower 几乎同时超时，各自投票给自己，本任期选不出 leader。双方重新随机选取超时时间，先超时的一方赢得下一任期。',
    beats: {
      start: 'store 1 是 leader，每次心跳都会重置另外两个节点的选举计时器。',
      dies: 'store 1 宕机，另外两个节点之间链路较慢。超时时间是随机的，这次却几乎相同。',
      ask: '两个节点都已超时，同时发出预投票请求，且都获得同意。',
      split: '两个 candidate 都投票给了自己，任期 7 选不出 leader。',
      again: '双方重新选取超时时间。这次 store 2 明显更早，独自发起选举。',
      elected: 'store 2 获得 store 3 的选票，成为任期 8 的 leader。客户端因此多等了一轮选举。',
    },
  },
  'ack-before-disk': {
    english: '619ccd76',
    title: '两块磁盘卡住后断电',
    shows:
      'store 2 和 3 的磁盘卡住，无法确认日志，写入也就无法提交。随后 3 个 store 全部断电，store 1 最后重启。关闭 R-ACK-AFTER-PERSIST 后，follower 会确认未落盘的日志，客户端收到成功，新 leader 却没有这些数据。',
    beats: {
      start: '3 个 store，2 个 Region，负载较轻。',
      stalled: '两块磁盘卡住，follower 无法持久化日志，所有写入都在等待。',
      dark: '断电。未落盘的日志丢失，但这些写入都没有返回成功。',
      elected: 'store 2 和 3 重启，构成多数派，将依据磁盘上的数据选出 leader。',
      last: 'store 1 最后重启，丢弃未提交的日志。',
    },
  },
  'incomplete-log': {
    english: 'cf671c3e',
    title: '日志不完整的 candidate',
    shows:
      'store 1 通知 store 3 接任，消息被延迟。store 1 放弃迁移，并与 store 2 提交了一次写入。store 3 随后发起选举，因日志落后被 store 2 拒绝（R-VOTE-LOG-CHECK），否则新 leader 会缺少已确认的写入。',
    beats: {
      start: '1 个 Region，3 个 store，leader 在 store 1 上。',
      order: LATE_ORDER,
      written: 'store 1 放弃迁移，继续担任 leader。一次写入到达 store 1 和 2，满足多数派，提交并返回成功。',
      asks: '延迟的消息到达，store 3 在新任期发起竞选。其日志缺少第二次写入，因此其他节点拒绝投票。',
      elected: 'store 2 当选，等 store 3 补齐日志后才交出 leader。',
      read: '读到的是第二个值，已确认的写入没有丢失。',
    },
  },
  'read-before-own-term': {
    english: '235f9f1',
    title: '新 leader 先提交日志才能处理读请求',
    shows:
      'store 1 与 store 3 提交了一次写入并返回成功，随后在 store 3 得知提交之前迁移了 leader。store 3 有这条日志，commit index 却是旧的，因此读请求必须等到本任期有日志提交（R-READ-OWN-TERM）。',
    beats: {
      start: '1 个 Region，3 个 store，leader 在 store 1 上。',
      late: 'store 1 发出的消息有延迟。向 store 3 迁移 leader 的过程中，来了一个写请求。',
      written: 'store 3 确认后写入提交，客户端收到成功。下一条消息只通知 store 3 接任，没有带上提交进度。',
      elected: 'store 3 成为 leader，发出本任期的第一条日志。store 1 和 2 的磁盘即将卡住。',
      read: '读请求到达。多数派确认了 leader 身份，但本任期的日志提交之前，commit index 仍无法确定。',
      known: '磁盘恢复，新日志连同之前的写入一起提交，读请求随即返回。',
    },
  },
  'late-heartbeat': {
    english: '68f8b237',
    title: '延迟的心跳响应不能用于续租',
    shows:
      'store 1 请求续租，store 2 立即响应，store 3 的响应被延迟。随后 store 1 卡住，其他节点选出新 leader 并继续写入。store 1 恢复后再次续租，恰好收到那条旧响应。若将其计入，store 1 就会重获租约并返回旧数据。',
    beats: {
      start: 'Region 1 的 leader 在 store 1 上。',
      paused: 'store 2 已确认 store 1 的 leader 身份。store 3 的响应还在途中，store 1 就卡住了。',
      written: '新 leader 已当选并接受写入，store 1 对此并不知情。',
      resumed: 'store 1 恢复并请求续租。此时到达的响应属于上一次请求，不能计入。',
    },
  },
  'cas-sent-twice': {
    english: 'efb6d84a',
    title: 'CAS 重试时读到自己写的值',
    shows:
      '客户端用 compare-and-swap 加锁。操作已提交，但 leader 在得知之前被替换，返回 StaleCommand。这里客户端报告结果未知。关闭 R-CAS-ONCE 后，客户端会像 client-go 一样重试，读到自己写的值却以为锁被占用，导致锁永远无人释放。',
    beats: {
      start: 'key “lock” 的 leader 在 store 1 上，锁目前空闲。',
      sent: '客户端用 CAS 写入自己的名字。两个 follower 都收到了日志，但响应没有到达 store 1。',
      compacted: '新 leader 提交了这次 CAS，继续写入并清理旧日志。客户端仍在等待 store 1。',
      snapshot: 'store 1 通过快照追上进度，无法得知那条日志是否提交，于是返回 StaleCommand。',
      read: '客户端报告结果未知。再读一次即可确认：锁归自己所有。',
    },
  },
  'vote-before-disk': {
    english: '28c2d920',
    title: '投票必须先落盘再发出',
    shows:
      'store 1 宕机，store 2 向 store 3 请求投票。store 3 的磁盘卡住，连预投票也无法响应，随后断电。关闭 R-VOTE-AFTER-PERSIST 后，store 3 会在同一任期先后投给 store 2 和 store 1，出现两个 leader。',
    beats: {
      start: '3 个 store，2 个 Region，负载较轻。',
      killed: 'store 3 的磁盘卡住期间，store 1 宕机。',
      asks: 'store 2 发起竞选，但只得到自己的一票。',
      forgot: 'store 3 断电时，预投票的响应还在等待落盘，相当于从未投票。store 2 被隔离。',
      back: 'store 1 和 3 重启，将选出该任期唯一的 leader。',
      healed: 'store 2 以 follower 身份重新加入。',
    },
  },
  'deposed-reader': {
    english: 'fe64bf6d',
    title: '从旧 leader 读到旧数据',
    shows:
      'store 1 与其他副本隔离，但客户端仍能访问。由于关闭了 Check Quorum，该节点仍自认为是 leader。租约过期后，读请求须经多数派确认，因此客户端收到错误。关闭 R-READ-QUORUM 后，会读到 2 秒前已被覆盖的值。',
    beats: {
      start: 'key a 所在 Region 的 leader 在 store 1 上。',
      cut: 'store 1 被网络隔离，其余副本将选出新 leader。',
      written: '新 leader 已覆盖 key a，store 1 并不知情。',
      asked: '客户端从 store 1 读取。store 1 向其他副本确认 leader 身份，没有收到响应。',
    },
  },
} satisfies StoryTranslations;
