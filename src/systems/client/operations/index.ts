import { must } from '../../../base/assert.ts';
import type { OperationKind } from '../operation.ts';
import type { OpSpec } from '../client-thread.ts';
import { batch } from './batch.ts';
import { cas } from './cas.ts';
import { scan } from './scan.ts';
import { single } from './single.ts';
import { txn } from './txn.ts';

/** The kinds of operation, by name. Each kind has its own file. */
const OPERATIONS: Readonly<Record<string, OperationKind>> = {
  put: single,
  get: single,
  delete: single,
  batchPut: batch,
  batchGet: batch,
  batchDelete: batch,
  scan,
  cas,
  txn,
};

export function operationOf(spec: OpSpec): OperationKind {
  return must(OPERATIONS[spec.op], `operation ${spec.op}`);
}
