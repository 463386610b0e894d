import type { FaultKind } from './fault.ts';
import {
  checkParams,
  paramNumber,
  numberParam,
  signedDurationParam,
  processParam,
  paramText,
} from './fault.ts';

/** The limit on drift is 10 %, far beyond anything real: ordinary clock crystals drift by less than 100 ppm. */
const params = [
  processParam('process', 'the process whose wall clock is skewed'),
  signedDurationParam('offsetUs', 'how far it is ahead (negative: behind)', 1_000_000),
  numberParam(
    'driftPpm',
    'drift, in parts per million',
    0,
    -100_000,
    100_000,
    [-100_000, -1_000, 0, 1_000, 100_000],
  ),
];

export const clockSkewFault: FaultKind = {
  id: 'clock-skew',
  about: 'Skews the wall clock of a process and lets it drift. Its monotonic clock is not affected.',
  source: 'jepsen: jepsen/src/jepsen/nemesis/time.clj',
  params,
  example: { process: 'pd-1', offsetUs: -2_000_000 },
  check: (given) => checkParams('clock-skew', params, given),
  says: (given) => [
    'fault.clock-skewed',
    paramText(given, 'process'),
    paramNumber(given, 'offsetUs'),
    paramNumber(given, 'driftPpm'),
  ],
  effects: (given) => [
    {
      type: 'clock-skew',
      process: paramText(given, 'process'),
      offsetUs: paramNumber(given, 'offsetUs'),
      driftPpm: paramNumber(given, 'driftPpm'),
    },
  ],
};
