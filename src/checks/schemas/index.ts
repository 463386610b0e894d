import type { CheckSpec } from '../check.ts';
import { ddlComplete } from './ddl-complete.ts';
import { ddlOnce } from './ddl-once.ts';
import { ddlOrder } from './ddl-order.ts';
import { tablesCovered } from './tables-covered.ts';

/** The checks of a document with `cluster.tables`. What the cells of a row must be is judged by `target-contents`. */
export const SCHEMA_CHECKS: readonly CheckSpec[] = [ddlOrder, ddlComplete, ddlOnce, tablesCovered];
