import type { readStringsEn as english } from '../../en/reads.ts';
import { briefDuration, formatDecimal, seconds } from '../../format.ts';
import type { TranslationOf } from '../../translation-of.ts';

export const readStringsZh: TranslationOf<typeof english> = {
  reads: {
    readers: '读请求',
    names: {
      leader: '从 leader 读',
      follower: '从 follower 读',
      'leader-and-follower': '从任一副本读',
      'prefer-leader': '优先从 leader 读',
      'closest-replicas': '就近读',
      learner: '从 learner 读',
    },
    short: {
      leader: 'leader 读',
      follower: 'follower 读',
      'leader-and-follower': '任一副本',
      'prefer-leader': 'leader 优先',
      'closest-replicas': '就近',
      learner: 'learner 读',
    },
    stale: (us, isBounded) => (isBounded ? `最多落后 ${seconds(us)}` : `读 ${seconds(us)} 前的数据`),
    staleShort: (us, isBounded) => (isBounded ? `≤ ${seconds(us)} 前` : `${seconds(us)} 前`),
    spoken: (id, zone, name, state) => `${zone} 的读客户端 ${id}：${name}，${state}`,
    state: {
      perSecond: (count) => `每秒 ${formatDecimal(count, count < 2 ? 1 : 0)} 次`,
      silent: '无响应',
      failing: '读取失败',
      starts: (at) => `${seconds(at)} 开始`,
      idle: '未在读取',
    },
    offers: {
      change: (reader, name) => `读客户端 ${reader}：${name}`,
      otherMoment: '读其他时刻的数据 …',
      once: '读取 key …',
      already: '已是这种读取方式',
    },
    way: {
      get: '读取',
      asksPd: '向 PD 取时间戳',
      asksRoute: '向 PD 查 Region',
      readIndex: '请求 read index',
      safeUpTo: (us) => `${briefDuration(us)} 前的可读`,
      notReady: 'DataIsNotReady',
      tooOld: '低于 GC safe point',
      locked: '遇到锁',
      waitsForApply: (index) => `等待日志 ${index}`,
      waits: '等待中',
    },
    costs: {
      time: '一次读取',
      timeMeans: '耗时分布',
      timestamp: '时间戳',
      bill: '跨可用区',
      month: '每月',
    },
    tide: {
      resolvedMeans: '在 leader 上',
      safeTs: 'Safe ts',
      safeMeans: (zone) => `在${zone}`,
      staleReads: '历史读',
      staleMeans: '读取这个时刻',
      none: '没有 safe ts',
      noReplica: '这里没有副本',
      collected: '低于 GC safe point',
      under: '≤ safe ts：本地读',
      above: '高于 safe ts',
      left: '后历史读也会中断',
    },
    chart: {
      latency: '读延迟',
      key: '点：一次读取',
      noReads: '还没有读取',

      age: (zone) => `${zone} 的 safe ts 延迟`,
      behind: '落后',
      endsAt: (at) => `${formatDecimal(at / 1e6, 1)} s 时停止`,
    },
  },
};
