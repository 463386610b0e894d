import { itemsIfWholeDiskAffected, AFFECTED_WRITES_PARAM } from './disk-io.ts';
import type { FaultKind } from './fault.ts';
import { checkParams, durationParam, paramNumber, processParam, paramText } from './fault.ts';

/** The default delay of 20 ms is twice the p99 that the etcd FAQ allows for log writes on a healthy disk. */
const params = [
  processParam('process', 'the process whose disk is slow'),
  durationParam('addUs', 'extra latency of each fsync', 20_000),
  AFFECTED_WRITES_PARAM,
];

export const slowDiskFault: FaultKind = {
  id: 'slow-disk',
  about: 'Adds latency to every fsync of a process.',
  source: 'etcd FAQ, on slow disks',
  params,
  example: { process: 'store-1', addUs: 20_000 },
  check: (given) => checkParams('slow-disk', params, given),
  says: (given) => [
    'fault.disk-slow',
    paramText(given, 'process'),
    paramNumber(given, 'addUs'),
    ...itemsIfWholeDiskAffected(given, 'all'),
  ],
  effects: (given) => {
    const delay = { process: paramText(given, 'process'), addUs: paramNumber(given, 'addUs') };
    return [
      { type: 'disk-slow', ...delay },
      ...itemsIfWholeDiskAffected(given, { type: 'lane-slow', lane: 'apply', ...delay }),
    ];
  },
};
