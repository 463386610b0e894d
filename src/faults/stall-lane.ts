import { workerTaskTagOfRegion } from '../model/fault-effect.ts';
import type { FaultKind } from './fault.ts';
import { checkParams, choiceParam, paramNumber, numberParam, processParam, paramText } from './fault.ts';
import { asRegionId, ID_MAX } from '../model/ids.ts';

/** The lanes (workers) of a store that can be stalled. `scan` has several workers, which stall together. */
const LANES = ['apply', 'cdc', 'scan', 'check-leader', 'storage', 'snapshot', 'log-read'];

const params = [
  processParam('process', 'a store'),
  choiceParam('lane', 'which worker', LANES, 'apply'),
  numberParam('region', 'stall only this Region’s work; 0 for all Regions', 0, 0, ID_MAX, 'region'),
];

export const stallLaneFault: FaultKind = {
  id: 'stall-lane',
  about:
    'Stalls one worker on a store, for all Regions or for one. Depending on the worker, writes are not proposed, committed entries are not applied, applied writes do not reach the captures, incremental scans stop, or CheckLeader requests get no response.',
  source: 'tikv#19768',
  params,
  example: { process: 'store-1', lane: 'apply' },
  check: (given) => checkParams('stall-lane', params, given),
  says: (given) => [
    'fault.worker-stalled',
    paramText(given, 'process'),
    paramText(given, 'lane'),
    asRegionId(paramNumber(given, 'region')),
  ],
  effects: (given) => {
    const region = asRegionId(paramNumber(given, 'region'));
    const effect = {
      type: 'lane-stalled',
      process: paramText(given, 'process'),
      lane: paramText(given, 'lane'),
    } as const;
    return [region === 0 ? effect : { ...effect, tag: workerTaskTagOfRegion(region) }];
  },
};
