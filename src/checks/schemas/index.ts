import type { CheckSpec } from '../check.ts';
import { ddlComplete } from './ddl-complete.ts';
import { ddlOnce } from './ddl-once.ts';
import { ddlOrder } from './ddl-order.ts';
import { tablesCovered } from './tables-covered.ts';

/** The checks of schema changes, for a document with `cluster.tables`. The cell values of rows are checked by `target-contents`. */
export const SCHEMA_CHECKS: readonly CheckSpec[] = [ddlOrder, ddlComplete, ddlOnce, tablesCovered];
