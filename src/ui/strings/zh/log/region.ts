import type { RegionChange, RegionEvent } from '../../../../model/events/region.ts';
import { boundary, keysOf } from '../../../../model/words/formats.ts';
import type { LinesFor } from '../../../../model/words/log/lines.ts';

export const regionLines: LinesFor<RegionEvent['kind']> = {
  'region.updated': (event) =>
    `Region ${event.region}：store ${event.store} ${CHANGES[event.reason]} ${keysOf(event)}，epoch ${event.confVer}.${event.version}`,
  'region.store-not-match': ({ store, region, from, meantFor }) =>
    `Region ${region}：${from} 要找 ${meantFor}，却在它的地址上遇到 store ${store}`,
  'region.destroyed': ({ region, store, reason }) =>
    `Region ${region}：store ${store} 销毁自己的 peer：${reason}`,
  'region.split-proposed': ({ region, store, splitKey, newRegion }) =>
    `Region ${region}：store ${store} 提议在 ${boundary(splitKey, 'start')} 处分裂它；新 Region 将是 ${newRegion}`,
  'region.merge-prepared': ({ region, store, target }) =>
    `Region ${region}：store ${store} 在并入 Region ${target} 之前停止接受写`,
  'region.merge-committed': ({ region, store, source }) =>
    `Region ${region}：在 store ${store} 上接管 Region ${source} 的键`,
  'region.merge-rolled-back': ({ region, store, target }) =>
    `Region ${region}：store ${store} 回滚到 Region ${target} 的合并，重新接受写`,
};

/** 其后是范围。 */
const CHANGES: Readonly<Record<RegionChange, string>> = {
  bootstrap: '以此范围初始化它：',
  split: 'apply 分裂，它保留',
  'split-new': '因分裂创建它：',
  'prepare-merge': '为合并冻结它：',
  'commit-merge': 'apply 合并，它扩大为',
  'rollback-merge': '放弃合并，它仍是',
  'conf-change': '记下新的 peer，范围仍是',
  created: '把它创建为空 Region：',
  snapshot: '从快照得知它是',
  recovered: '在磁盘上找到它：',
};
