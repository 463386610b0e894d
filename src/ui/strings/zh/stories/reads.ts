import type { StoryTranslations } from './words.ts';

export const READ_STORIES_ZH = {
  'reads-three-ways': {
    english: 'dbbdd366',
    title: '异地读取的三种方式',
    shows:
      'PD 和所有 leader 都在可用区 1，3 个读客户端在 30 ms 之外的可用区 3。Follower Read 须先询问 leader，延迟与读 leader 相同，但数据不出可用区，费用低得多。只有 Stale Read 无需跨区，延迟才低。',
    beats: {
      leader: '可用区 3 的客户端先向 PD 获取时间戳，再从 leader 读取，共两次 30 ms 往返，跨区流量 16 kB。',
      nearest:
        '第二个客户端读 store 3，该节点要向 leader 获取 read index。同样是两次往返，但数据不出可用区。',
      stale: '第三个客户端读 5 秒前的数据，早于 store 3 的 safe ts，不到 1 毫秒即可在本地返回。',
    },
  },
  'reads-follower-waits': {
    english: '7f98e2e6',
    title: 'Follower Read 在等什么',
    shows:
      'Follower Read 必须与读 leader 一样新，所以 follower 要先 apply 到 read index（R-REPLICA-APPLIED）。异步提交还要求 leader 为读请求推高 max ts（R-REPLICA-MAX-TS），并检查尚未写入日志的锁（R-REPLICA-LOCKS），这些只能由现任 leader 完成（R-REPLICA-LOCKS-AT-LEADER）。',
    beats: {
      start: '两个账户以异步提交方式转账。可用区 3 的客户端从 follower（store 3）读取这两个账户。',
      apply: 'store 3 暂时停止 apply，read index 超过本地进度，读请求只能等待。',
      lock: '一笔转账暂时卡在写入日志之前。锁只在 leader 内存中，因此随 read index 一并返回。',
      'max-ts':
        '写入暂时变慢，读请求先于加锁到达。leader 已为此推高 max ts，转账的 commit ts 会大于这些读请求。',
      moved: 'store 2 接任 leader，store 3 尚不知情。请求发到 store 1 后，被转给持有锁的 store 2。',
      drained: '每次读取都看到了此前提交的全部数据。可以关闭规则试试。',
    },
  },
  'reads-zone-cut': {
    english: '1bc2f5f',
    title: '可用区被隔离后还能读什么',
    shows:
      '读最新数据依赖 PD 和 leader，隔离后立即中断。读 5 秒前的数据则可以持续到 safe ts 落后 5 秒为止。网络恢复后，store 追日志较慢，拿到数据之前不会更新 safe ts（R-SAFE-TS-INDEX），也不处理超过 safe ts 的读请求（R-STALE-SAFE-TS）。',
    beats: {
      start: '可用区 3 有 3 个读客户端，分别读 leader、读最近的副本、读 5 秒前的数据。',
      cut: '可用区 3 被隔离，读最新数据的请求拿不到时间戳。store 3 的 safe ts 停滞，但 Stale Read 暂时不受影响。',
      over: 'safe ts 已落后 5 秒。store 3 返回 DataIsNotReady，其他副本又不可达。',
      back: '网络恢复，但 store 3 还没 apply 完缺失的日志，safe ts 暂不更新，Stale Read 转向 leader。',
      'caught-up': 'store 3 追上进度，重新处理本区的读请求。可以关闭规则试试。',
    },
  },
  'reads-lock-holds-safe-ts': {
    english: '19ab90f3',
    title: '一把锁让 Stale Read 全部回退到 leader',
    shows:
      '客户端崩溃，在 Region 2 留下一把锁。整个 Region 的 safe ts 被卡住，其他账户的 Stale Read 也只能转向 leader，延迟和流量费用骤增。新 leader 必须先扫描到这把锁，才能推进 safe ts（R-SAFE-TS-LOCKS）。',
    beats: {
      start:
        '可用区 3 的客户端从 store 3 读取账户 2 至 9 在 1.5 秒前的余额。这些账户与账户 1 同在 Region 2。',
      dead: '客户端在转账提交到一半时崩溃，账户 1 上的锁卡住了 Region 2 的 safe ts。',
      refused: '读时间戳已超过 safe ts。store 3 返回 DataIsNotReady，只能从 30 ms 之外的 leader 读取。',
      moved: 'store 1 接任 Region 2，先扫描锁，safe ts 保持不变。',
      resolved: '客户端恢复并提交这把锁。两轮推进之后，store 3 又能处理读请求。可以关闭规则试试。',
    },
  },
  'reads-through-merge': {
    english: 'de2750ec',
    title: '合并与分裂时的 safe ts',
    shows:
      'safe ts 针对一段 key 范围，必须随范围调整。合并后取两者的较小值（R-SAFE-TS-MERGE-MIN），分裂出的新 Region 则暂时没有。PrepareMerge 提交后，目标 Region 随时可能写入，因此源 Region 必须停止推进（R-SAFE-TS-MERGE-STOP）。',
    beats: {
      start: '账户 0 在 Region 1，其余在 Region 2。可用区 3 的客户端读 1.5 秒前的数据。',
      dead: '客户端崩溃，残留锁卡住 Region 2 的 safe ts，Region 1 不受影响。',
      merged: 'Region 2 连同锁并入 Region 1，safe ts 降为两者的较小值。',
      split: '锁已清理，Region 再次分裂。新的 Region 3 要等 leader 下一轮推进才有 safe ts。',
      lagging:
        'Region 3 又被合并，但只有 store 2 完成 apply 并接受写入。store 1 仍是 Region 3 的 leader，必须停止推进 safe ts。',
      'caught-up': 'store 1 和 3 追上进度，safe ts 从未越过本地缺失的写入。可以关闭规则试试。',
    },
  },
  'reads-too-old': {
    english: '179157b7',
    title: 'Stale Read 早于 GC safe point',
    shows:
      '旧版本在这里保留 2 秒（真实集群为 10 分钟），客户端却要读 5 秒前的数据。store 无法区分版本是被清理还是从未存在，因此由客户端对比 safe point，并报 9006 错误（R-STALE-GC）。关闭该规则后，结果中会缺少账户。',
    beats: {
      start: '可用区 3 的客户端读 1.5 秒前的数据。旧版本被覆盖后保留 2 秒。',
      collected: 'store 开始清理旧版本，得知 safe point 的时间比客户端晚 1 秒。',
      'too-old': '客户端改读 5 秒前的数据，早于 safe point，于是丢弃结果并报 9006 错误。可以关闭规则试试。',
    },
  },
} satisfies StoryTranslations;
