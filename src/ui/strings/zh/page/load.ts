import type { Strings } from '../../index.ts';
import { formatCount, secondsWithTenths } from '../../format.ts';
import { marked } from '../../marked.ts';

const TRENDS = {
  gaining: ['，sink 正在追赶', '，在减少'],
  losing: ['，sink 越落越远', '，在增加'],
  level: ['', ''],
} as const;

const percent = (share: number) => `${Math.round(100 * share)}%`;

export const load: Strings['load'] = {
  title: '负载',
  factor: (times) => (times === 0 ? '无' : `× ${times}`),
  reached: (perSecond) => `每秒写入 ${formatCount(perSecond)} 次`,
  name: (factor, reached) => `负载：${factor}，${reached}`,
  set: (times) => (times === 0 ? '停止负载' : `把负载设为 × ${times}`),
  isSet: '已是当前负载',
  tooMuch: (perSecond) => `页面最多能播放每秒约 ${formatCount(perSecond)} 次写入`,
  missing: (factors, why) => `没有 ${factors.join(' 和 ')}：${why}。`,
  did: (times) => (times === 0 ? '停止了负载' : marked`把负载设为 [[process:client-1|× ${times}]]`),
  resumed: (times) => marked`恢复了[[process:client-1|负载]]${times === 1 ? '' : `（× ${times}）`}`,
  went: (from, to) => `每秒写入从 ${formatCount(from)} 次变为 ${formatCount(to)} 次。`,
  sameLatency: '写入延迟不变。',
  conflicts: (share, before) => `因冲突而中止的尝试占 ${percent(share)}，此前为 ${percent(before)}。`,
  tideGoesOn: '没有写入，resolved ts 照样推进。',
  trySlowing: (target) => `试试拖慢“${target}”。`,
};

export const backlog: Strings['backlog'] = {
  waits: (changes, trend) => `；积压 ${formatCount(changes)} 条变更${TRENDS[trend][0]}`,
  brief: (changes, trend) => `积压 ${formatCount(changes)} 条${TRENDS[trend][1]}`,
  draining: 'sink 正在消化积压。',
  caughtUp: (us) => `追平用了 ${secondsWithTenths(us)}。`,
};

export const idleCapture: Strings['idleCapture'] = {
  noSpans: '空闲：没有运行中的 changefeed',
  elsewhere: '它在为另一个 changefeed 工作',
  due: '空闲：等待 owner 下次分配 span',
  balanced: (spans, share) =>
    spans === 1 ? '空闲：只有一个 span' : `空闲：共 ${spans} 个 span，没有 capture 超过应得的 ${share} 个`,
  brief: '空闲：没有多余的 span',
};
