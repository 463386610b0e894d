import type { RegionChange, RegionEvent } from '../../events/region.ts';
import { formatBoundary, formatKeyRange } from '../formats.ts';
import type { LogLinesFor } from './lines.ts';

export const regionLogLines: LogLinesFor<RegionEvent['kind']> = {
  'region.updated': (event) =>
    `Region ${event.region}: store ${event.store} ${CHANGES[event.reason]} ${formatKeyRange(event)}, epoch ${event.confVer}.${event.version}`,
  'region.store-not-match': ({ store, region, from, meantFor }, n) =>
    `Region ${region}: ${n.process(from)} requests ${n.process(meantFor)}, but finds store ${store} at its address`,
  'region.destroyed': ({ region, store, reason }) =>
    `Region ${region}: store ${store} destroys its peer: ${reason}`,
  'region.split-proposed': ({ region, store, splitKey, newRegion }) =>
    `Region ${region}: store ${store} proposes to split it at ${formatBoundary(splitKey, 'start')}; the new Region will be ${newRegion}`,
  'region.merge-prepared': ({ region, store, target }) =>
    `Region ${region}: store ${store} stops accepting writes before the merge into Region ${target}`,
  'region.merge-committed': ({ region, store, source }) =>
    `Region ${region}: on store ${store} it absorbs the keys of Region ${source}`,
  'region.merge-rolled-back': ({ region, store, target }) =>
    `Region ${region}: store ${store} rolls back the merge into Region ${target} and accepts writes again`,
};

/** The log's phrase for each change of a Region. The Region's range follows it. */
const CHANGES: Readonly<Record<RegionChange, string>> = {
  bootstrap: 'bootstraps it as',
  split: 'applies the split: it keeps',
  'split-new': 'creates it by the split as',
  'prepare-merge': 'applies PrepareMerge to it as',
  'commit-merge': 'applies the merge: it grows to',
  'rollback-merge': 'rolls back the merge: it remains',
  'conf-change': 'applies a membership change: it remains',
  created: 'creates it empty as',
  snapshot: 'learns it from a snapshot as',
  recovered: 'loads it from disk as',
};
