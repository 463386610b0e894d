import { TARGET_ERRORS, WRITE_KINDS } from '../model/target-errors.ts';
import type { WriteRefusal } from '../model/target-errors.ts';
import type { FaultKind, FaultParams } from './fault.ts';
import { checkParams, choiceParam, paramNumber, numberParam, processParam, paramText } from './fault.ts';

const params = [
  processParam('process', 'the database, queue or bucket of a changefeed'),
  choiceParam('error', 'the error to return', TARGET_ERRORS, 'access-denied'),
  choiceParam('on', 'which writes fail', ['all', ...WRITE_KINDS], 'all'),
  numberParam('percent', 'the percentage of them that fail', 100, 1, 100, [20, 50, 100, 100]),
  numberParam(
    'aboveBytes',
    'fail only transactions, messages or files above this size',
    0,
    0,
    1_000_000_000,
    [0, 0, 0, 400],
  ),
];

export const targetErrorFault: FaultKind = {
  id: 'target-error',
  about: 'Makes a database, queue or bucket reject writes with one of its own errors, without applying them.',
  source: 'tiflow: pkg/errorutil/util.go',
  params,
  example: { process: 'mysql-1', error: 'read-only' },
  check: (given) => checkParams('target-error', params, given),
  says: (given) => {
    const { error, on, percent, aboveBytes } = refusalOf(given);
    return ['fault.target-error', paramText(given, 'process'), error, on, percent, aboveBytes];
  },
  effects: (given) => [{ type: 'writes-refused', process: paramText(given, 'process'), ...refusalOf(given) }],
};

function refusalOf(given: FaultParams): WriteRefusal {
  return {
    error: paramText(given, 'error') as WriteRefusal['error'],
    on: paramText(given, 'on') as WriteRefusal['on'],
    percent: paramNumber(given, 'percent'),
    aboveBytes: paramNumber(given, 'aboveBytes'),
  };
}
