import type { FaultKind } from './fault.ts';
import { checkParams, processParam, paramText } from './fault.ts';

const params = [processParam('process', 'a store')];

export const lyingDiskFault: FaultKind = {
  id: 'lying-disk',
  about:
    'Acknowledges each fsync on a store but keeps the data in a cache, like a disk without write barriers. A crash during the fault loses that data.',
  source: 'jepsen: jepsen/src/jepsen/lazyfs.clj',
  params,
  breaksPromises: true,
  example: { process: 'store-1' },
  check: (given) => checkParams('lying-disk', params, given),
  says: (given) => ['fault.disk-lies', paramText(given, 'process')],
  effects: (given) => [{ type: 'disk-lies', process: paramText(given, 'process') }],
};
