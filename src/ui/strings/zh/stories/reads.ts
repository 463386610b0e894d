import type { SomeStories } from './words.ts';

export const READS = {
  'reads-three-ways': {
    title: '从远处读的三种方式',
    shows:
      'PD 和所有 leader 都在可用区 1，三个读者在 30 ms 之外的可用区 3。follower 必须先问 leader，所以它的读和 leader 读一样慢。但值不出可用区，费用低得多。只有读过去的时间点不用问任何人，才是快的。',
    beats: {
      leader:
        '可用区 3 的读者先向 PD 要时间戳，再向 leader 要值。这是两次 30 ms 的往返，还有 16 kB 跨可用区。',
      nearest: '第二个读者问 store 3，而它必须问 leader 要 apply 到哪里。仍是两次往返，但值不出可用区。',
      stale: '第三个读者读 5 s 之前的值。这低于 store 3 的 safe ts，它独自作答，用时不到一毫秒。',
    },
  },
  'reads-follower-waits': {
    title: 'follower 读在等什么',
    shows:
      'follower 读必须和 leader 读一样新，所以 follower 先 apply 到 leader 的 read index（R-REPLICA-APPLIED）。异步提交要求更多：leader 要为这次读抬高 max ts（R-REPLICA-MAX-TS），并查找还没进日志的锁（R-REPLICA-LOCKS）。这只有现任 leader 能做（R-REPLICA-LOCKS-AT-LEADER）。',
    beats: {
      start: '钱在两个账户间以异步提交转移。可用区 3 的读者从 follower store 3 读这两个账户。',
      apply: 'store 3 停止 apply 日志。它的读拿到的 read index 超出了已有的数据，只能等待。',
      lock: '一次转账卡在进日志的途中。它的锁只在 leader 的内存里，所以 leader 把锁随 read index 一起送回。',
      'max-ts':
        '现在写入方变慢，读赶在了它的锁前面。leader 已为每次读抬高 max ts，所以转账都在这些读之上提交。',
      moved: 'store 2 接任 leader，store 3 很晚才得知。它去问 store 1，store 1 把问题转给锁所在的 store 2。',
      drained: '每次读都看到了在它之前提交的一切。现在打破它。',
    },
  },
  'reads-zone-cut': {
    title: '可用区被隔断：它还能读什么？',
    shows:
      '读当前的值需要 PD 和 leader，所以一隔断就停了。读 5 s 之前的值还能继续，直到该可用区的 safe ts 落后 5 s。恢复连接后，那里的 store 追得很慢。它在拿到数据之前不采用新的 safe ts（R-SAFE-TS-INDEX），也不答复高于旧 safe ts 的读（R-STALE-SAFE-TS）。',
    beats: {
      start: '可用区 3 有三个读者：一个问 leader，一个问最近的副本，还有一个将读 5 s 之前的值。',
      cut: '可用区 3 听不到任何人。读当前值拿不到时间戳。store 3 的 safe ts 停住了，但过期读仍在它之下。',
      over: 'safe ts 已落后 5 s。store 3 答复 DataIsNotReady，而别的副本都够不着。',
      back: '连接恢复了，但 store 3 还没 apply 错过的日志。新的 safe ts 要等它，过期读改去问 leader。',
      'caught-up': 'store 3 追上了，重新为本可用区作答。现在打破它。',
    },
  },
  'reads-lock-holds-safe-ts': {
    title: '一个锁把所有过期读赶到 leader',
    shows:
      '一个客户端宕机，在 Region 2 留下一个锁。整个 Region 的 safe ts 都停在这个锁之下，于是其他账户的过期读很快都要去问 leader：延迟和账单一起跳升。新 leader 必须先找到这个锁，才能推进 safe ts（R-SAFE-TS-LOCKS）。',
    beats: {
      start: '可用区 3 的读者从 store 3 读账户 2 到 9 在 1.5 s 之前的值。它们和账户 1 都在 Region 2。',
      dead: '一个客户端在转账提交到一半时宕机。它在账户 1 上的锁压住了 Region 2 的 safe ts。',
      refused:
        '读的时间点已高于这个 safe ts。store 3 答复 DataIsNotReady，每个值都来自 30 ms 之外的 leader。',
      moved: 'store 1 接管 Region 2。它先扫描锁，safe ts 停在原处。',
      resolved: '客户端回来，提交了这个锁。两轮之后 store 3 重新作答。现在打破它。',
    },
  },
  'reads-through-merge': {
    title: '经过合并与分裂的 safe ts',
    shows:
      'safe ts 是对一段键范围的保证，所以必须随范围而变。合并后的 Region 取两者中较低的（R-SAFE-TS-MERGE-MIN），分裂出的新 Region 则没有。PrepareMerge 一提交，源 Region 就停止推进，因为目标 Region 从此可能写它的键（R-SAFE-TS-MERGE-STOP）。',
    beats: {
      start: '账户 0 在 Region 1，其余在 Region 2。可用区 3 的读者读 1.5 s 之前的值。',
      dead: '一个客户端宕机，留下的锁压住 Region 2 的 safe ts。Region 1 的继续前进。',
      merged: 'Region 1 吸收了 Region 2 和它的锁。它的 safe ts 降到两者中较低的那个。',
      split: '锁没了，Region 再次分裂。新的 Region 3 要等 leader 的下一轮才有 safe ts。',
      lagging:
        'Region 3 被并回去，但只有 store 2 apply 了合并，并接受这些键的写入。store 1 仍领导 Region 3，必须停住它的 safe ts。',
      'caught-up': 'store 1 和 3 追上了。它们都没有为自己缺少的写入作过保证。现在打破它。',
    },
  },
  'reads-too-old': {
    title: '比 GC 所允许的更旧的过期读',
    shows:
      '这里旧版本保留 2 s，真实集群保留十分钟。一个读者要 5 s 之前的值。store 分不清版本是被回收了还是从未存在，所以由客户端比较时间戳与安全点，并以错误 9006 失败（R-STALE-GC）。没有这条规则，它会发现账户不见了。',
    beats: {
      start: '可用区 3 的读者读 1.5 s 之前的值。版本被替换后保留 2 s。',
      collected: 'store 回收旧版本。它们得知每个安全点都比读者晚一秒。',
      'too-old': '读者现在要 5 s 之前的值，低于安全点。它丢弃每个答复，以错误 9006 失败。现在打破它。',
    },
  },
} satisfies SomeStories;
