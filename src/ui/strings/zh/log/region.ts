import type { RegionChange, RegionEvent } from '../../../../model/events/region.ts';
import { formatBoundary, formatKeyRange } from '../../../../model/words/formats.ts';
import type { LogLinesFor } from '../../../../model/words/log/lines.ts';

export const regionLines: LogLinesFor<RegionEvent['kind']> = {
  'region.updated': (event) =>
    `Region ${event.region}：store ${event.store} ${CHANGES[event.reason]} ${formatKeyRange(event)}，epoch ${event.confVer}.${event.version}`,
  'region.store-not-match': ({ store, region, from, meantFor }, n) =>
    `Region ${region}：${n.process(from)} 请求的是 ${n.process(meantFor)}，但该地址已属于 store ${store}`,
  'region.destroyed': ({ region, store, reason }) =>
    `Region ${region}：store ${store} 销毁自己的 peer：${reason}`,
  'region.split-proposed': ({ region, store, splitKey, newRegion }) =>
    `Region ${region}：store ${store} 提议在 ${formatBoundary(splitKey, 'start')} 处分裂，新 Region 为 ${newRegion}`,
  'region.merge-prepared': ({ region, store, target }) =>
    `Region ${region}：store ${store} 在并入 Region ${target} 之前停止接受写入`,
  'region.merge-committed': ({ region, store, source }) =>
    `Region ${region}：在 store ${store} 上接管 Region ${source} 的 key`,
  'region.merge-rolled-back': ({ region, store, target }) =>
    `Region ${region}：store ${store} 回滚与 Region ${target} 的合并，重新接受写入`,
};

/** The Chinese phrase for each change of a Region. The Region's key range is printed after the phrase. */
const CHANGES: Readonly<Record<RegionChange, string>> = {
  bootstrap: '完成初始化，范围为',
  split: 'apply 分裂，范围缩小为',
  'split-new': '因分裂创建副本，范围为',
  'prepare-merge': '准备合并并停止写入，范围为',
  'commit-merge': 'apply 合并，范围扩大为',
  'rollback-merge': '放弃合并，范围仍是',
  'conf-change': '完成成员变更，范围仍是',
  created: '创建空 Region，范围为',
  snapshot: '从快照得知范围为',
  recovered: '从磁盘恢复副本，范围为',
};
