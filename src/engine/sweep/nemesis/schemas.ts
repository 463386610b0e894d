import type { Rng } from '../../../base/rng.ts';
import { DDL_OPS } from '../../../model/catalogue.ts';
import type { Action } from '../../../model/command.ts';
import type { TableSpec } from '../../../model/catalogue.ts';
import { oneOf } from './chance.ts';

/** The table and column names are few, so that dropped ones are created again. */
const TABLES = ['accounts', 'journal', 'ledger'] as const;
const COLUMNS = ['amount', 'note', 'fee', 'tax'] as const;

/** Draws a schema change, which may well be impossible; the engine then refuses it. */
export function drawDdl(given: readonly TableSpec[], rng: Rng): Action {
  const anyTable = () => oneOf([...TABLES, ...given.slice(0, 2).map(({ name }) => name)], rng);
  const [op, table, column] = [oneOf(DDL_OPS, rng), anyTable(), oneOf(COLUMNS, rng)];
  const ddl = { do: 'ddl', op, table } as const;
  if (op === 'addColumn') return { ...ddl, column, ...(rng.chance(2, 3) ? { default: rng.below(10) } : {}) };
  if (op === 'dropColumn' || op === 'addIndex') return { ...ddl, column };
  return op === 'renameTable' ? { ...ddl, to: anyTable() } : ddl;
}
