import { itemsIfWholeDiskAffected, AFFECTED_WRITES_PARAM } from './disk-io.ts';
import type { FaultKind } from './fault.ts';
import { checkParams, processParam, paramText } from './fault.ts';

const params = [processParam('process', 'the process whose disk stalls'), AFFECTED_WRITES_PARAM];

export const stallDiskFault: FaultKind = {
  id: 'stall-disk',
  about: 'Blocks every fsync of a process. A crash during the fault loses the pending writes.',
  source: 'etcd FAQ, on slow disks; jepsen: jepsen/src/jepsen/lazyfs.clj',
  params,
  example: { process: 'store-1' },
  check: (given) => checkParams('stall-disk', params, given),
  says: (given) => [
    'fault.disk-stalled',
    paramText(given, 'process'),
    ...itemsIfWholeDiskAffected(given, 'all'),
  ],
  effects: (given) => {
    const process = paramText(given, 'process');
    return [
      { type: 'disk-stalled', process },
      ...itemsIfWholeDiskAffected(given, { type: 'lane-stalled', process, lane: 'apply' }),
    ];
  },
};
