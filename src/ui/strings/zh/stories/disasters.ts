import type { StoryTranslations } from './words.ts';

const OPENING_CAPTION = '10 个账户互相转账，2 个 capture 各把 5 个账户同步到下游集群。';
const POINT = '到达 syncpoint：changefeed 暂缓后续变更，等之前的全部写完，再把上下游的时间戳记录到下游。';
const UPSTREAM_LOST_CAPTION = '上游集群已损毁。下游可以回到最后一个 syncpoint 对应的一致状态。';
const REDO_META_CAPTION = 'meta 文件记录了 redo log 已完整写到哪个时间戳，只有此前的变更才能发往下游。';

export const DISASTER_STORIES_ZH = {
  'dr-nothing': {
    english: '2d369b30',
    title: '没有容灾准备的灾难',
    shows:
      '上游集群永久丢失。下游有大部分已确认的事务，但缺少最新的，还有一些只同步了一半，也没有记录表明数据在哪个时刻是一致的。',
    beats: {
      start: OPENING_CAPTION,
      lost: '上游集群连同磁盘和 capture 全部损毁，尚未同步的数据丢失。',
      left: '两个 capture 进度不同，部分转账只更新了一个账户，而下游无法分辨是哪些。',
    },
  },
  'dr-syncpoint': {
    english: '186cbc8d',
    title: 'Syncpoint：下游的一致性快照',
    shows:
      'changefeed 每 2 秒暂缓较新的事务，等之前的全部写完，再向下游写入一对时间戳。上下游在这两个时间戳的快照完全一致。灾难发生后，只有这些状态能确定是一致的。',
    beats: {
      start: OPENING_CAPTION,
      point: POINT,
      lost: UPSTREAM_LOST_CAPTION,
      try: '最后一个 syncpoint 之后的事务只同步了一部分。回滚这些事务，下游即可恢复到一致状态。',
    },
  },
  'dr-undo': {
    english: 'b5e1fe0e',
    title: 'Undo：回滚到 syncpoint',
    shows:
      '上游丢失后，恢复工具读取下游自最后一个 syncpoint 以来的变更，并写回旧值。这是 TiCDC 的一项提案（tiflow#2352），最终没有实现。',
    beats: {
      start: OPENING_CAPTION,
      point: POINT,
      lost: '上游集群已损毁。最后一个 syncpoint 之后的事务，下游只有一部分。',
      reads: '恢复工具找到最后一个 syncpoint，像 capture 一样订阅下游此后的变更。',
      writes: '恢复工具把各账户重置为 syncpoint 时的余额。',
      done: '各账户都已恢复为上游在 syncpoint 时的余额，之后提交的事务丢失。',
    },
  },
  'dr-redo': {
    english: 'c3de71c',
    title: 'Redo log：灾难后前滚',
    shows:
      '上游丢失，但异地对象存储中的 redo log 还在，其中有尚未同步到下游的变更。恢复工具按提交顺序重放，只丢失最后一次刷盘之后的数据，这里是半秒。',
    beats: {
      start: OPENING_CAPTION,
      logged: REDO_META_CAPTION,
      lost: '上游集群已损毁。下游已有的变更都在 redo log 中，因此可以前滚恢复。',
      reads: '恢复工具从 meta 文件读取 checkpoint 和 resolved ts，再读取两者之间的日志文件。',
      writes: '恢复工具按提交顺序覆盖写入每一行，已同步过的行重写一遍也没有影响。',
      done: '各账户都已恢复为上游在 redo log 的 resolved ts 时的余额。',
    },
  },
  'dr-syncpoint-race': {
    english: 'f6e78f3',
    title: 'owner 刚写完 syncpoint 就宕机',
    shows:
      'owner 写入 syncpoint 并放行后续变更，还没保存新的 checkpoint 就宕机了。新 owner 会再次到达同一个 syncpoint，但此时下游已有更新的数据，必须保留第一次的记录。',
    beats: {
      start: OPENING_CAPTION,
      point: POINT,
      dies: 'owner 宕机。barrier 已解除，另一个 capture 在写后续变更，但 etcd 中的 checkpoint 还停在 syncpoint。',
      again: '新 owner 到达同一个 syncpoint。重新取下游时间戳会包含后续变更，因此保留原记录。',
    },
  },
  'dr-flashback': {
    english: '3db5ba71',
    title: 'Flashback 到最后一个 syncpoint',
    shows:
      '上游丢失后，下游仍保留着最后一个 syncpoint 的 MVCC 版本，FLASHBACK CLUSTER 可将其恢复为最新版本。结果与 undo 相同，但数据无需离开 store。',
    beats: {
      start: OPENING_CAPTION,
      point: POINT,
      lost: UPSTREAM_LOST_CAPTION,
      closes: 'GC 尚未越过 syncpoint。各 Region 暂停读写，由 store 把旧值重写为新版本。',
      done: '数据已回到 syncpoint。客户端成功读取所有账户并提交，服务恢复。',
    },
  },
  'dr-gc-too-short': {
    english: '5dc52d87',
    title: 'GC 已越过 syncpoint',
    shows:
      '下游的旧版本保留 2 秒，与 syncpoint 间隔相同（默认都是 10 分钟）。运维人员还在决策，最后一个 syncpoint 的版本就被清理了，flashback 和 undo 都无法恢复。',
    beats: {
      start: OPENING_CAPTION,
      point: POINT,
      lost: '上游集群已损毁。下游的 GC 不会停在最后一个 syncpoint，仍在继续推进。',
      refused: '快照早于 GC safe point，flashback 被拒绝。数据没有改动，不完整的转账也无法修复。',
    },
  },
  'ddl-no-way-back': {
    english: 'c331bed1',
    title: 'TRUNCATE 无法 undo',
    shows:
      '最后一个 syncpoint 之后执行了 TRUNCATE，随后上游丢失。TRUNCATE 不产生可反向执行的行变更，undo 只能拒绝。redo log 同时记录了 DDL 和数据，仍可前滚恢复。',
    beats: {
      start: '账户表和流水表同步到下游集群，已开启 syncpoint 和 redo log。',
      pulled: '流水表被 TRUNCATE。owner 把 DDL 写入 redo log，等 capture 开始拉取新表后日志才继续推进。',
      lost: '上游集群已损毁。下游已执行 TRUNCATE，而最后一个 syncpoint 在此之前。',
      refused: 'undo 拒绝执行，没有改动数据。TRUNCATE 不逐行删除，也就没有可撤销的变更。',
      redo: '另一个工具改用 redo log 前滚。',
      done: 'redo 重放了 TRUNCATE 和后续数据，两张表都恢复到上游在 redo log 的 resolved ts 时的状态。',
    },
  },
  'dr-switchover': {
    english: 'ec5253e6',
    title: '计划内主备切换',
    shows:
      '两个集群都正常时的切换演练：停写、等待 checkpoint 追平、建立反向同步、切换应用。不丢数据，代价是短暂停服。',
    beats: {
      start: OPENING_CAPTION,
      stops: '应用停止写入，等待 checkpoint 越过最后一个事务。',
      equal: '上下游已一致。删除原 changefeed，创建反向的 changefeed。',
      serves: '业务在原下游集群恢复，并同步回原上游，没有丢失事务。',
    },
  },
  'br-restore-then-follow': {
    english: '5bba49a8',
    title: '先恢复备份，再增量同步',
    shows:
      '在上游持续写入 RawKV 时搭建下游集群。RawKV 备份不是快照，除 backup ts 之前的全部变更外，还包含部分之后的变更。从该时间戳启动 changefeed，即可使上下游一致。',
    beats: {
      start: '客户端写入和删除 RawKV 数据。下游集群为空，还没有 changefeed。',
      saved: '各 Region 的备份时刻不同，只保证 backup ts（半秒前）之前的数据完整。',
      restored: '备份恢复完成。下游缺少较新的值，还留有此后已被删除的 key。',
      follows: 'changefeed 从 backup ts 启动，同步之后的所有变更，包括删除。',
      equal: '上下游的数据完全一致。',
    },
  },
  'dr-store-outage': {
    english: '68eec59f',
    title: 'redo log 的对象存储故障',
    shows:
      '变更先写入对象存储中的 redo log，再发往下游。对象存储不可用时，即使上下游和 capture 都正常，同步也会停止。恢复后会追上进度，不丢数据。',
    beats: {
      start: OPENING_CAPTION,
      logged: REDO_META_CAPTION,
      away: '对象存储故障。变更必须先写 redo log，因此上游继续写入，checkpoint 却停止推进。',
      back: '对象存储恢复，capture 写出之前缓存的数据。',
      equal: '上下游恢复一致。',
    },
  },
} satisfies StoryTranslations;
