import type { CheckSpec } from '../check.ts';
import { ddlCompleteCheck } from './ddl-complete.ts';
import { ddlOnceCheck } from './ddl-once.ts';
import { ddlOrderCheck } from './ddl-order.ts';
import { tablesCoveredCheck } from './tables-covered.ts';

/** The checks of schema changes, for a document with `cluster.tables`. The cell values of rows are checked by `target-contents`. */
export const SCHEMA_CHECKS: readonly CheckSpec[] = [
  ddlOrderCheck,
  ddlCompleteCheck,
  ddlOnceCheck,
  tablesCoveredCheck,
];
