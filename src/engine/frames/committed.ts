import type { SqlHistory, SqlHistoryPosition } from '../../model/sql-history.ts';
import type { ProcessId } from '../../model/ids.ts';
import type { World } from '../../sim/world.ts';
import { sqlServerActor } from '../servers/targets.ts';

/**
 * Returns the transactions that a database has executed after the position `since`; all of them if `since` is not an earlier position of
 * this run.
 */
export function committedTxnsIn(
  world: World,
  process: ProcessId,
  since: SqlHistoryPosition,
): SqlHistory | null {
  if (!world.hasProcess(process) || world.process(process).kind !== 'sql-server') return null;
  const { log, initial: tables } = sqlServerActor(world.process(process));
  const digestAt = (length: number): number => log.at(length - 1)?.digest ?? 0;
  const { length } = log;
  const from = since.length <= length && digestAt(since.length) === since.digest ? since.length : 0;
  const txns = log.slice(from).map(({ statements }) => statements);
  return { from, tables, txns, length, digest: digestAt(length) };
}
