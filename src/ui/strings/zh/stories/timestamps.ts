import type { StoryTranslations } from './words.ts';

const CACHED_TS_CAPTION =
  'Region 1 的 leader 在 store 1 上。store 2 开场不久便与 PD 断连，缓存的时间戳会逐渐过时。';
const FIRST_WRITE = 'store 1 为 key a 的第一次写入分配时间戳，并返回成功。';
const HLC_CUT_OFF_CAPTION =
  '每个 store 都有自己的混合逻辑时钟（HLC）。store 2 开场不久便与 PD 断连，时钟会停止推进。';

export const TIMESTAMP_STORIES_ZH = {
  'h1-transfer-without-flush': {
    english: '98151ca6',
    title: '新 leader 必须刷新时间戳缓存',
    shows:
      'store 2 接任 Region 1 的 leader 时，缓存的时间戳比 store 1 用过的更小，必须先丢弃（R-FLUSH-LEADER）。否则 key a 第二次写入的时间戳反而更小，读到的仍是第一次的值。',
    beats: {
      'beat-1': CACHED_TS_CAPTION,
      'beat-2': FIRST_WRITE,
      'beat-3': 'Region 1 的 leader 迁移到 store 2。',
      flushed: 'store 2 已把缓存的时间戳换成新的，此后才接受写入。',
      'beat-4': '读请求已返回，结果必须是第二次写入的值。',
    },
  },
  'h2-flush-too-late': {
    english: '6cfa410e',
    title: '写入抢在缓存刷新之前',
    shows:
      'store 2 成为 Region 1 的 leader，正通过慢链路向 PD 获取时间戳，拿到之前必须拒绝写入（R-SYNC-GATE）。关闭该规则或设置 config.causalTs.flushOn=leader 后，期间的写入会用到旧缓存。',
    beats: {
      'beat-1': CACHED_TS_CAPTION,
      'beat-2': FIRST_WRITE,
      'beat-3': 'store 2 已是 leader，但缓存尚未刷新，因此返回 MaxTimestampNotSynced，客户端重试。',
      'beat-4': '新时间戳已到达，store 2 开始接受写入。',
    },
  },
  'h3-flush-too-early': {
    english: '1250fccf',
    title: '当选之前就刷新缓存',
    shows:
      'store 2 竞选 Region 1 的 leader，但投票请求很慢，期间 store 1 仍在发布 resolved ts。竞选时获取的时间戳会比它更小，所以必须当选后再刷新。设置 config.causalTs.flushOn=candidate 可重现 TiKV 6.1 的行为，此时只能靠 capture 回退 3 秒重新订阅（R-SAFE-INTERVAL）来避免丢数据。',
    beats: {
      'beat-1': '3 个 store 各有一个 Region 的 leader，一个 capture 订阅全部 Region。',
      'beat-2': 'store 2 收到竞选指令，其消息需要 600 ms 才能送达。',
      'beat-3': 'store 1 又成为 Region 3 的 leader 并刷新缓存，Region 1 的下一个 resolved ts 也随之变大。',
      'beat-4': 'store 2 当选后才刷新缓存，因此首次写入的时间戳大于 store 1 发布过的所有 resolved ts。',
    },
  },
  'h4a-stamped-before-elected': {
    english: '2bf9f885',
    title: '当选前分配时间戳，当选后才 propose',
    shows:
      'store 2 成为 leader 之前收到写请求，必须拒绝（R-SYNC-GATE）。在 TiKV 6.3 中，存储层不检查 leader 身份就从旧缓存分配时间戳，raftstore 又在当选后接受了该请求。',
    beats: {
      'beat-1': CACHED_TS_CAPTION,
      'beat-2': FIRST_WRITE,
      'beat-3': 'key a 的第二次写入到达 store 2。该节点还不是 leader，因此返回 NotLeader，不分配时间戳。',
      'beat-4': 'store 2 当选。提前到达的写入已被拒绝，因此不会 propose 带有旧时间戳的数据。',
    },
  },
  'h4b-stamped-then-deposed': {
    english: 'a98dafcd',
    title: '分配时间戳与 propose 跨了任期',
    shows:
      '写入在 store 1 上获得时间戳，propose 之前被阻塞。leader 迁到 store 2，发布 resolved ts 后又迁回。这次写入必须被拒绝（R-TERM-CHECK），否则虽然客户端无感知，数据却会落在 resolved ts 之下。',
    beats: {
      'beat-1': '3 个 store，一个 capture 订阅两个 Region。',
      'beat-2': 'store 1 为 key a 的写入分配了时间戳，但存储线程繁忙，请求只能排队。',
      'beat-3': 'store 2 接任。一旦发布 resolved ts，就不得再有更早的写入。',
      'beat-4': '两个任期之后 leader 回到 store 1，之前的写入仍在排队。',
      rejected: '之前的写入继续执行，但任期已变，store 1 以 StaleCommand 拒绝。',
    },
  },
  'h5-merge-without-flush': {
    english: '63c7f252',
    title: '合并带来时间戳更大的数据',
    shows:
      'Region 1（leader 在 store 1）并入 Region 2（leader 在 store 2），而 store 2 缓存的时间戳更小。合并不涉及 leader 切换，所以合并本身必须触发刷新（R-FLUSH-MERGE）。',
    beats: {
      'beat-1': CACHED_TS_CAPTION,
      'beat-2': FIRST_WRITE,
      'beat-3': 'Region 1 停止写入，key 范围将由相邻 Region 接管。',
      'beat-4': 'store 2 接管了 store 1 写过的 key，因此先刷新时间戳缓存，再接受写入。',
    },
  },
  'h6-merge-on-one-store': {
    english: '16b15389',
    title: '合并 leader 在同一 store 的两个 Region',
    shows:
      '这是“合并时不刷新缓存”的对照实验。Region 1 的 leader 先迁到 store 2，此时已刷新过缓存，因此即使关闭 R-FLUSH-MERGE 也不会出错。',
    beats: {
      'beat-1': CACHED_TS_CAPTION,
      'beat-2': 'store 2 成为 Region 1 的 leader，并刷新时间戳缓存。',
      'beat-3': '两个 Region 的 leader 在同一 store 上，刷新之后没有其他节点写过这些 key。',
    },
  },
  'hlc-transfer': {
    english: 'c8062df2',
    title: '混合逻辑时钟（HLC）：leader 迁移',
    shows:
      'store 2 成为 Region 1 的 leader 时，混合逻辑时钟落后很多，必须先推进到该 Region 的最大时间戳之后（R-RMT-LEADER）。为此，每个副本都会记录这个值。',
    beats: {
      'beat-1': HLC_CUT_OFF_CAPTION,
      'beat-2': FIRST_WRITE,
      'beat-3': 'store 2 成为 leader，把时钟推进到该 Region 的最大时间戳之后。',
    },
  },
  'hlc-split': {
    english: '3dd0ee2f',
    title: '混合逻辑时钟（HLC）：分裂',
    shows:
      'Region 1 分裂，新 Region 还没有写入，时钟落后的 store 2 就成了 leader。因此新 Region 必须继承原 Region 的最大时间戳（R-RMT-SPLIT）。',
    beats: {
      'beat-1': HLC_CUT_OFF_CAPTION,
      'beat-2': FIRST_WRITE,
      'beat-3': '分裂出 Region 3。其日志是全新的，不包含之前的写入。',
      'beat-4': 'Region 3 的 leader 迁移到 store 2。',
      advanced: 'Region 3 继承了原 Region 的最大时间戳，store 2 把时钟推进到该值之后。',
    },
  },
  'hlc-merge': {
    english: '3c684f8d',
    title: '混合逻辑时钟（HLC）：合并',
    shows:
      'Region 1（leader 在 store 1）并入 Region 2（leader 在时钟落后的 store 2）。合并后的 leader 必须取两者中较大的时间戳，并据此推进时钟（R-RMT-MERGE）。',
    beats: {
      'beat-1': '每个 store 都有自己的混合逻辑时钟（HLC）。PD 到 store 2 的消息即将变慢，其时钟会因此落后。',
      'beat-2': FIRST_WRITE,
      'beat-3': 'store 2 接管了 store 1 写过的 key，并把时钟推进到两个 Region 的最大时间戳之后。',
    },
  },
  'h7-snapshot-without-max-ts': {
    english: 'b9fd2402',
    title: '混合逻辑时钟（HLC）：快照',
    shows:
      'store 4 通过快照获得 Region 1 的副本，没有经历过各次写入，成为 leader 时时钟又落后。因此快照必须携带该 Region 的最大时间戳（R-RMT-SNAP）。',
    beats: {
      'beat-1': '4 个 store 各有自己的时钟。store 4 开场不久便与 PD 断连，时钟会停止推进。',
      'beat-2': FIRST_WRITE,
      'beat-3': 'store 4 通过快照获得 Region 1 的数据，没有对应的日志。',
      'beat-4': 'store 4 成为 leader。快照带有该 Region 的最大时间戳，store 4 把时钟推进到该值之后。',
    },
  },
  'hlc-resolved-ts': {
    english: 'e50a81ab',
    title: '混合逻辑时钟（HLC）：resolved ts',
    shows:
      'store 2 接任 Region 1 的 leader 时，时钟落后于 store 1 已发布的 resolved ts。Region 的最大时间戳只涵盖写入，所以 resolved ts 也必须传给新 leader（R-HLC-RESOLVED），否则 changefeed 会漏掉下一次写入。',
    beats: {
      start: '每个 store 都有自己的混合逻辑时钟（HLC），由 PD 校准。store 2 开场不久便与 PD 断连。',
      written: 'store 1 写入 key a。之后没有新写入，但 resolved ts 持续推进。',
      transfer: 'store 2 接任。resolved ts 已随 Raft 消息传来，其时钟也已推进到该值之后。',
      again: 'store 2 为下一次写入分配的时间戳大于 resolved ts。capture 从该处重新订阅，因此不会漏掉。',
    },
  },
  'hlc-unapplied': {
    english: '94642e08',
    title: '混合逻辑时钟（HLC）：尚未 apply 的日志',
    shows:
      'store 1 宕机时，key a 的写入已在 store 2 和 3 的日志中，但还没有 apply。新 leader 必须把这些日志的时间戳也计算在内（R-RMT-APPENDED）。',
    beats: {
      'beat-1': '3 个 store 各有自己的时钟。store 2 和 3 开场不久便与 PD 断连。',
      'beat-2': FIRST_WRITE,
      'beat-3': 'store 1 宕机。其余节点的日志中有这次写入，但 apply 线程卡住了。',
      'beat-4': 'store 2 还没 apply 这次写入就当选了，于是把时钟推进到日志中的时间戳之后。',
    },
  },
  'h10-failed-flush': {
    english: '3fe3c61a',
    title: '刷新失败也必须清空缓存',
    shows:
      'store 2 成为 Region 1 的 leader 时连不上 PD，刷新失败，但仍须清空缓存（R-CLEAR-ON-FAILED-FLUSH）。连接恢复前，该节点所有 Region 的写入都拿不到时间戳，即牺牲可用性来保证顺序。',
    beats: {
      'beat-1': 'Region 2 的 leader 在 store 2 上，缓存的时间戳够用 1 秒以上。',
      'beat-2': 'store 2 即将接任 Region 1 的 leader，此时与 PD 的链路断开。',
      'beat-3': '刷新失败，store 2 清空缓存，Region 2 的写入也拿不到时间戳了。',
      'beat-4': '链路已恢复。拿到新时间戳之前，store 2 不会处理任何写入。',
    },
  },
  'h11-pd-falls-back': {
    english: 'f68113bf',
    title: 'PD 时间戳回退',
    shows:
      'store 2 接任 Region 1 时，PD leader 恰好切走又切回。如果 pd-1 不先读取已保存的上限就分配时间戳（关闭 R-TSO-SYNC-FIRST），刷新得到的时间戳会比 store 1 用过的更小。只有拿过更大时间戳的 store 才能发现回退：store 2 发现不了，store 1 则会拒收。',
    beats: {
      start: 'PD 有 3 个成员。Region 1 的 leader 在 store 1 上。',
      apart: 'pd-2 成为 PD leader。store 2 连不上 pd-2，缓存的时间戳逐渐过时。',
      written: 'key a 第一次写入的时间戳来自 pd-2。',
      back: 'pd-1 再次当选。上次授时已是几秒前，因此先读取并提高已保存的上限，再开始授时。',
      flushed: 'store 2 接任 Region 1 并刷新了缓存，新时间戳必须大于 key a 的第一次写入。',
    },
  },
  'h12-clear-after-insert': {
    english: 'd36329d9',
    title: '刷新缓存必须是原子操作',
    shows:
      'store 2 刷新缓存时，如果先放入新时间戳、稍后才丢弃旧的，期间的写入就会用到旧时间戳。丢弃和放入必须一步完成（R-CLEAR-INSERT-ATOMIC）。',
    beats: {
      'beat-1': CACHED_TS_CAPTION,
      'beat-2': FIRST_WRITE,
      'beat-3': 'store 2 一步替换了整个缓存，因此每次写入拿到的都是新时间戳。',
    },
  },
  'pd-failover-and-back': {
    english: '5b661ee4',
    title: 'PD leader 切走又切回',
    shows:
      'PD 有 3 个成员。leader 主动退位，由另一成员授时 2 秒后再次当选。此时必须清除旧状态（R-TSO-CLEAR），并先读取、提高已保存的上限再授时（R-TSO-SYNC-FIRST）。',
    beats: {
      'beat-1': 'PD 有 3 个成员。leader 持有 etcd 租约，并把可分配时间戳的上限保存在 etcd 中。',
      'beat-2': 'pd-1 主动退位。',
      'beat-3': '另一成员当选，从 pd-1 保存的上限之后开始授时。',
      'beat-4': 'pd-1 再次当选，但不会沿用旧的时间戳，而是先读取并提高已保存的上限。',
    },
  },
  'pd-leader-paused': {
    english: '4b9ba1be',
    title: 'PD leader 卡顿超过租约',
    shows:
      'PD leader 卡顿期间租约过期，另一成员当选。旧 leader 恢复后，必须先检查租约，才能响应积压的请求（R-TSO-POSTCHECK）。',
    beats: {
      'beat-1': 'PD 有 3 个成员，leader 是 pd-1。',
      'beat-2': 'pd-1 卡住，请求积压，租约过期。',
      'beat-3': '另一成员当选。各 store 在请求超时后找到新 leader。',
      'beat-4': 'pd-1 恢复后发现租约已过期，随即退位，不再授时。',
    },
  },
  'pd-late-save': {
    english: '15fd7c79',
    title: '旧 PD leader 的写入延迟到达',
    shows:
      'PD leader 到 etcd 的链路很慢，保存时间戳上限的途中租约就过期了。请求到达时，新 leader 已保存了更大的上限。发送方已不持有 leader key，etcd 必须拒绝（R-TSO-SAVE-GUARDED）。',
    beats: {
      'beat-1': 'PD 有 3 个成员。这里的时间戳窗口为 1 秒，leader 每秒保存一次上限。',
      'beat-2': 'pd-1 发往 etcd 的消息（包括续租请求）现在需要 3.5 秒。',
      'beat-3': 'pd-1 的租约过期，另一成员当选。pd-1 发出的上限还在途中。',
      rejected: '旧的上限到达 etcd。pd-1 已不持有 leader key，因此写入被拒绝。',
    },
  },
  'h8-lock-after-ts': {
    english: '21e3ee3a',
    title: '内存锁阻止 resolved ts 推进',
    shows:
      'store 1 的存储层卡顿 1 秒，部分写入已有时间戳但尚未 propose，内存锁保证 resolved ts 不会越过这些写入。关闭 R-LOCK-BEFORE-TS 会导致加锁过晚，关闭 R-SECOND-TS 会让写入与锁共用时间戳，两者都会使写入落在已发布的 resolved ts 之下。',
    beats: {
      calm: 'put 先用一个时间戳加内存锁，再为数据获取第二个时间戳，然后才 propose。',
      stalled: '存储线程卡住。新的写入已有时间戳，但还没写入日志。',
      healed: '1 秒后写入继续执行。期间 resolved ts 一直停在最早的锁处。',
      drained: '所有写入均已同步。可以关闭规则再看一遍。',
    },
  },
  'h9-cas-order': {
    english: 'aaf0826e',
    title: 'CAS：一把锁，两个持有者',
    shows:
      '8 个线程用 compare-and-swap 争抢一把锁，每次操作要在繁忙的调度器中等待 0.3 ms。时间戳在 latch 内分配，因此与生效顺序一致。关闭 R-TS-IN-LATCH 后，后拿到 latch 的操作可能以更小的时间戳成功，写入的值无人可见，另一个线程也会拿到锁。',
    beats: {
      start: '锁就是一个 key。线程把 “free” 换成自己的名字即为加锁，换回去即为解锁。',
      first: '其他线程发现锁被占用后重试。latch 保证同一时刻只有一个 CAS 在读取、比较和写入。',
      finished: '每次加锁都发生在上一次解锁之后。关闭规则后，找找哪次 CAS 写入的值从未被读到。',
    },
  },
  'write-without-pd': {
    english: 'dad8d374',
    title: 'PD 短暂不可用时写入不受影响',
    shows:
      '高负载下 PD 宕机不到半秒。每个 store 缓存了多批时间戳，够用 1 秒，因此客户端无感知。关闭 R-BATCH-LIST 后只保留最后一批，很快用完，写入报 TsoBatchUsedUp。',
    beats: {
      start: '3 个 store，2 个 Region，PD 按批分配时间戳。',
      busy: '16 个线程并发写入。每批预取的时间戳随负载增加，直到各 store 的缓存足够使用 1 秒。',
      gone: 'PD 宕机，各 store 用缓存的时间戳继续写入。',
      back: '缓存用完之前，PD 已恢复。',
    },
  },
} satisfies StoryTranslations;
