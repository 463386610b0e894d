import type { StoryTranslations } from './words.ts';

export const TROUBLE_STORIES_ZH = {
  'nemesis-tikv': {
    english: '256b948',
    title: '演练场：TiKV 与 CDC',
    shows:
      '在 4 个 store 上运行 RawKV 操作和事务。用 sweep --nemesis 运行时，每个种子都会随机注入分裂、合并、迁移、宕机、断网和卡顿，再全部恢复。最终上下游必须一致，总额不变。下游会拒绝租约失效的 capture（R-FENCE）；TiKV-CDC 没有这条规则，在某些种子下会出错。',
    beats: {
      calm: '4 个线程读写和删除 key，3 个线程转账。目前一切正常，可以注入故障再恢复。',
      flowing: '已完成 100 次操作。试试分裂 Region，或把副本迁到第 4 个 store。',
      finished: '负载结束。无论发生过什么故障，所有变更都必须同步到下游。',
    },
  },
} satisfies StoryTranslations;
