import type { SomeStories } from './words.ts';

const START = '钱在十个账户之间移动。两个 capture 把变更带到下游集群，各管五个账户。';
const POINT =
  '一个 syncpoint：在这一刻为止的一切到达之前，changefeed 不让更晚的内容通过。然后它把两个时间戳写进下游的一行。';

const LOGGED =
  '对象存储中的 redo log 有到某一刻为止的每个变更，那里的一个小文件写明这一刻。到这一刻为止的变更可以发往下游，更晚的不行。';

export const DISASTERS = {
  'dr-nothing': {
    title: '毫无准备的灾难',
    shows:
      '上游集群永久失去。下游有客户端被告知已提交的大部分事务，但没有最新的，有些只有一半；那里也没有任何东西说明它完整到哪一刻。',
    beats: {
      start: START,
      lost: '上游集群没了，连同它的磁盘与 capture。changefeed 还没写下的内容丢失。',
      left: '一个 capture 落后于另一个，所以有些转账被撕裂：两个账户只变了一个。下游没有任何东西说明是哪些。',
    },
  },
  'dr-syncpoint': {
    title: 'Syncpoint：下游的一致性快照',
    shows:
      '每两秒，changefeed 扣住最新的事务，直到更早的全部到达，然后在下游写下一对时间戳：在第二个时刻，这个集群恰好等于上游在第一个时刻的样子。灾难之后，只有这些对是确知的。',
    beats: {
      start: START,
      point: POINT,
      lost: '上游集群没了。最后一对说明下游可以回到哪里。',
      try: '最后一对之后的事务只有一部分在。把它们收回，就知道自己有什么。',
    },
  },
  'dr-undo': {
    title: 'Undo：回到最后一个 syncpoint',
    shows:
      '失去上游，一个工具把下游集群带回它最后的 syncpoint。它读取该集群自己此后的变更，连同每次变更之前的值，再把旧值写回。这曾为 TiCDC 提出（tiflow#2352），从未实现。',
    beats: {
      start: START,
      point: POINT,
      lost: '上游集群没了。最后一个 syncpoint 之后的事务，下游有一些，缺另一些。',
      reads: '工具找到了最后一对。它像 capture 一样订阅下游集群此后的变更。',
      writes: '工具把每个账户重置为它在 syncpoint 时的余额。',
      done: '完成：每个账户都是它在 syncpoint 那一刻在上游的样子。在那之后提交的事务丢失了。',
    },
  },
  'dr-redo': {
    title: 'Redo log：灾难之后向前恢复',
    shows:
      '失去上游，但没有失去 redo log：它在别处的对象存储里，有下游集群还没来得及写下的变更。一个工具按提交顺序应用它们。丢失的只是日志上次写下之后发生的，这里是半秒。',
    beats: {
      start: START,
      logged: LOGGED,
      lost: '上游集群没了。下游没有任何日志所缺的变更，所以不必后退：路在前方。',
      reads: '工具读到了日志到哪里为止，以及从哪里起下游可能缺少内容。它读取其间的文件。',
      writes: '它按提交顺序把每一行照原样写下，不管那里有什么。有些行早已到达；再写一次不改变什么。',
      done: '完成：每个账户都是它在日志所说那一刻在上游的样子。',
    },
  },
  'dr-syncpoint-race': {
    title: 'owner 在 syncpoint 之后立即死去',
    shows:
      'owner 写下一个 syncpoint，放行更晚的行，还没保存更晚的 checkpoint 就死了。下一个 owner 再次来到同一个点，而在它的时间戳上两个集群已不相等。第一行必须保留。',
    beats: {
      start: START,
      point: POINT,
      dies: 'owner 死了。它已抬起 barrier，所以另一个 capture 写下更晚的行。但 etcd 中的 checkpoint 仍停在 syncpoint。',
      again: '新 owner 来到同一个 syncpoint。它自己的时间戳对应的状态含有更晚的行，所以已有的那一行保留。',
    },
  },
  'dr-flashback': {
    title: 'flashback 到最后一个 syncpoint',
    shows:
      '失去上游。下游集群的 store 仍有最后一个 syncpoint 的版本，FLASHBACK CLUSTER 让它们重新成为最新版本。它达到与 undo 相同的状态，而没有一行离开 store。',
    beats: {
      start: START,
      point: POINT,
      lost: '上游集群没了。最后一对说明下游可以回到哪里。',
      closes: '垃圾回收还没有越过 syncpoint。每个 Region 现在拒绝读写，它的 store 把旧值写成新版本。',
      done: 'store 已让 syncpoint 的版本重新成为最新。一个客户端读取了所有账户并提交：服务已恢复。',
    },
  },
  'dr-gc-too-short': {
    title: '垃圾回收越过了 syncpoint',
    shows:
      '下游集群把旧版本保留两秒，与 syncpoint 的间隔一样长。默认两者都是十分钟。人们还在决定怎么办时，最后一个 syncpoint 的版本被回收，flashback 与 undo 都回不到那里。',
    beats: {
      start: START,
      point: POINT,
      lost: '上游集群没了。下游的垃圾回收仍在继续：没有什么让它停在最后一个 syncpoint。',
      refused: 'flashback 被拒绝：快照早于 GC safe point。数据没有被改动，撕裂的转账依然撕裂。',
    },
  },
  'ddl-no-way-back': {
    title: '越过 TRUNCATE 就回不去了',
    shows:
      '最后一个 syncpoint 之后有一张表被 TRUNCATE，随后上游丢失。undo 拒绝执行：TRUNCATE 不留下可以取反的行变更。redo log 在行之间记着这个 schema 变更，所以仍能向前恢复。',
    beats: {
      start: '账户表和流水表被复制到下游集群，带有 syncpoint 和 redo log。',
      pulled:
        '流水表被 TRUNCATE。owner 把这个 schema 变更写入日志；在有 capture 拉取新的空表之前，日志不再前进。',
      lost: '上游集群没了。下游已经执行了 TRUNCATE，而它最后的 syncpoint 比这更早。',
      refused: 'undo 拒绝执行，什么也没写。TRUNCATE 没有删除任何行，所以没有可以取反的变更。',
      done: 'redo 重新执行了 TRUNCATE，并写入之后的行。两张表都等于上游在日志的 resolved ts 时的样子。',
    },
  },
  'dr-switchover': {
    title: '计划内切换',
    shows:
      '两个集群都正常时运维人员的演练：停止写入，等待 checkpoint，反转 changefeed，再迁移应用。什么也不丢。代价是服务暂停片刻。',
    beats: {
      start: START,
      stops: '应用停止写入。运维人员等待 checkpoint 越过它的最后一个事务。',
      equal: '两个集群相等。运维人员删除 changefeed，并创建反方向的一个。',
      serves: '钱又开始移动，现在是在下游集群。上游集群跟随它，没有事务丢失。',
    },
  },
  'br-restore-then-follow': {
    title: '先恢复备份，再跟随',
    shows:
      '客户端向上游集群写 raw 键的同时，建立下游集群。备份不是快照：它有到 backup ts 为止的每个变更，以及一些更晚的。从这个时间戳开始的 changefeed 让副本变得相等。',
    beats: {
      start: '客户端写入和删除 raw 键。下游集群是空的，也没有 changefeed。',
      saved: '备份在各自不同的时刻读取了每个 Region。它完整到半秒之前的 backup ts。',
      restored: '备份已恢复。下游集群缺少更新的值，还留着此后被删除的键。',
      follows: '一个 changefeed 从 backup ts 开始。它带来每个更晚的变更，包括删除。',
      equal: '两个集群的键和值都相同。',
    },
  },
  'dr-store-outage': {
    title: 'redo log 的存储失效',
    shows:
      '每个变更先写入对象存储中的 redo log，然后才到下游集群。存储不在时，那里什么也不会到达，尽管两个集群和 capture 都正常。它回来之后，一切随后到达，什么也不缺。',
    beats: {
      start: START,
      logged: LOGGED,
      away: '对象存储失效。不在日志里的内容不得发往下游：checkpoint 停住，而上游的钱继续移动。',
      back: '存储回来了。capture 保留着没能写下的内容，现在写下。',
      equal: '两个集群的内容又相同了。',
    },
  },
} satisfies SomeStories;
