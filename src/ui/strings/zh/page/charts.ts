import type { Strings } from '../../index.ts';

const formatCounts = (counts: readonly number[], noun: string) =>
  counts.length === 0 ? [] : [`${counts.join(' 和 ')} ${noun}`];

export const latency: Strings['latency'] = {
  choose: '图表中的曲线',
  wholeRun: '显示整个运行',
  variant: '虚线：变体',
  at: (words) => `在 ${words}`,
};

export const range: Strings['range'] = {
  table: '时间范围内的指标',
  heads: '所选范围与此前',
  selected: '所选范围',
  inView: '图中范围',
  select: '选择此范围',
  hint: '或在图表上拖动',
  zoomIn: '放大',
  zoomOut: '还原',
  clear: '清除时间范围',
  ahead: (interval) => `跳到所选范围 ${interval}`,
  rows: {
    writes: '写入 · 每秒',
    unanswered: '失败 · 仍在等待',
    aborted: '中止的尝试',
    latency: '中位数 · p99',
    reads: '每秒读取',
    cdc: 'CDC p99 · 最大延迟',
    startLag: '启动时的延迟',
    atRisk: 'RPO：中位数 · 最大',
    viewAge: (cluster) => `${cluster ?? '视图'}：居中 · 最旧`,
  },
  few: (writes, changes) =>
    `样本不足，取最大值：${[...formatCounts(writes, '次写入'), ...formatCounts(changes, '条变更')].join('，')}`,
  approximate: '近似值：较早的写入仅按每 1,024 次一组保留',
  reading: (name, value) => `${value} · ${name}`,
  otherRun: (name) => `${name}（对照运行）`,
  slowest: '最慢的写入',
  rowRate: (rows) => `最近一秒：每秒 ${rows} 行`,
  lastSeconds: (seconds) => `最近 ${seconds} 秒的平均值`,
  perWrite: (size) => `1 s 内每次写入 ${size}`,
  write: {
    answered: '',
    waiting: '仍在等待',
    failed: '失败',
    aborted: '已中止',
    unknown: '结果未知',
    attempts: (count) => `尝试 ${count} 次`,
    sent: (moment, retries) => `${moment} 发出 · ${retries === 0 ? '未重试' : `重试 ${retries} 次`}`,
  },
};

export const series: Strings['series'] = {
  'write-p50': '写 p50',
  'write-p99': '写 p99',
  'oldest-waiting': '最久的等待',
  'pre-propose-p99': '提议前 p99',
  'cdc-p50': 'CDC p50',
  'cdc-p99': 'CDC p99',
  'resolved-ts-lag': 'resolved ts 延迟',
  'checkpoint-lag': 'checkpoint 延迟',
  'data-at-risk': '可能丢失的数据',
  'cross-zone-bytes': '跨可用区字节',
  'short-regions': '缺副本的 Region',
  'write-qps': '写/秒',
  'read-qps': '读/秒',
};

export const seriesLong: Strings['seriesLong'] = {
  'write-p50': '写入延迟，中位数',
  'write-p99': '写入延迟，第 99 百分位',
  'oldest-waiting': '未返回的写入中最长的等待时间',
  'pre-propose-p99': '写入在 propose 前的耗时：加锁、取时间戳、编码；第 99 百分位',
  'cdc-p50': '从上游写入到下游写入，中位数',
  'cdc-p99': '从上游写入到下游写入，第 99 百分位',
  'resolved-ts-lag': 'changefeed resolved ts 延迟',
  'checkpoint-lag': 'changefeed checkpoint 延迟',
  'data-at-risk': '可恢复的最新状态距今多久',
  'cross-zone-bytes': '每次写入的跨可用区字节数',
  'short-regions': '运行中的 store 上的 voter 少于放置规则要求的 Region',
  'write-qps': '每秒写次数',
  'read-qps': '每秒读次数',
};
