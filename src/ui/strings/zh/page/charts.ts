import type { charts as english } from '../../en/charts.ts';
import type { Said } from '../../said.ts';

export const charts: Said<typeof english> = {
  latency: {
    choose: '图表中的曲线',
    wholeRun: '显示整个运行',
    variant: '虚线：变体',
    none: '–',
    at: (words) => `在 ${words}`,
  },
  series: {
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
    'write-qps': '写/秒',
    'read-qps': '读/秒',
  },
  seriesLong: {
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
    'write-qps': '每秒写次数',
    'read-qps': '每秒读次数',
  },
};
