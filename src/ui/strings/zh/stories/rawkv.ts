import type { StoryTranslations } from './words.ts';

const COMPARISON_CAPTION = '逐个 key 比对上下游，每个值都必须是 v + 1。';

export const RAWKV_STORIES_ZH = {
  'rawkv-case-1': {
    english: '1d941ad5',
    title: 'RawKV 用例 1：基本同步',
    shows: '上下游各 1 个 store，由 1 个 capture 同步。每个 key 写入两次，下游最终必须都是第二次的值。',
    beats: {
      start: '各线程对自己的每个 key 先写 v，再写 v + 1。changefeed 已提前创建。',
      initialized: 'capture 已扫描完存量数据，此后每次写入 apply 时都会收到变更。',
      finished: '所有写入均已成功，等待 checkpoint 推进到这一时刻。',
      drained: '逐个 key 比对上下游，两者必须一致。',
    },
  },
  'rawkv-case-2-between': {
    english: 'd37dc5cd',
    title: 'RawKV 用例 2：两次写入之间创建 changefeed',
    shows:
      '在第一轮写入之后、第二轮之前创建 changefeed。capture 在第二轮期间才订阅，因此部分 key 的 v + 1 由增量扫描获得，其余的作为实时变更到达。',
    beats: {
      start: '各线程向自己的每个 key 写入 v，此时还没有 changefeed。',
      created: 'capture 发起订阅并扫描所有 key，此时各线程仍在写入 v + 1。',
      initialized: '扫描完成后，store 才能发布 resolved ts。',
      drained: COMPARISON_CAPTION,
    },
  },
  'rawkv-case-2-after': {
    english: 'e6f6e109',
    title: 'RawKV 用例 2：写入之后创建 changefeed',
    shows:
      '所有 key 都已是 v + 1 时才创建 changefeed。之后没有新变更，因此增量扫描必须读到每个 key 的最新版本。',
    beats: {
      start: '各线程先写 v，再写 v + 1，此时还没有 changefeed。',
      created: '写入全部完成。changefeed 启动，数据只能来自扫描。',
      drained: COMPARISON_CAPTION,
    },
  },
  'rawkv-case-3-1-split': {
    english: '999e3d35',
    title: 'RawKV 用例 3.1：写入期间分裂',
    shows: '每个 key 写入两次，期间 Region 反复分裂。每次分裂都会中断原有订阅，但不能因此丢失变更。',
    beats: {
      start: '3 个 store 上目前只有一个 Region，即将多次分裂。',
      'first-split': '第一次分裂。store 拒绝带有旧 epoch 的写入。',
      ended: '又一次分裂中断了订阅，capture 从同一时间戳重新订阅两个 Region。',
      drained: COMPARISON_CAPTION,
    },
  },
  'rawkv-case-3-2-merge': {
    english: '8b602fd2',
    title: 'RawKV 用例 3.2：写入期间合并',
    shows: '每个 key 写入两次，期间相邻 Region 反复合并、再分裂。合并后的 leader 不得使用过时的时间戳。',
    beats: {
      start: '3 个 store 上有许多小 Region，即将开始合并。',
      prepared: '源 Region 停止写入，并把日志的末尾位置告知目标 Region。',
      committed: '目标 Region 已接管这段范围。源 Region 可能用过更大的时间戳，因此 leader 要刷新时间戳缓存。',
      drained: COMPARISON_CAPTION,
    },
  },
  'rawkv-case-3-3-transfer': {
    english: '4a78ae0f',
    title: 'RawKV 用例 3.3：写入期间迁移 leader',
    shows:
      '每个 key 写入两次，期间 leader 不断迁移。新 leader 分配的时间戳必须大于旧 leader 已确认的所有写入。',
    beats: {
      start: '3 个 store 上有若干 Region，leader 即将依次迁移。',
      'first-transfer': '旧 leader 通知目标 follower 立即发起选举。期间写入会被拒绝，由客户端重试。',
      synced: '新 leader 获取新时间戳后才接受写入，否则同一个 key 后写的值可能时间戳更小。',
      drained: COMPARISON_CAPTION,
    },
  },
} satisfies StoryTranslations;
