import { ddlVerbAndTable } from '../../model/catalogue.ts';
import type { CommittedDdlJob } from '../../model/catalogue.ts';
import { tableOfKey } from '../../model/record-key.ts';
import { formatFirstKeys } from '../../model/verdict.ts';
import type { Caveat } from '../../model/verdict.ts';
import type { SharedCheckState } from '../basis/shared-state.ts';
import type { CopyOnWriteNumbers } from '../basis/copy-on-write.ts';
import type { WriteProposal } from '../basis/applied-writes.ts';
import type { KeyStatusTally } from '../basis/key-tally.ts';
import { raiseHighWaterMark } from './schema-check.ts';
import type { WatchedChangefeed } from './schema-check.ts';

/** Finds what a target lacks because a table left its changefeed, or joined it late. That breaks no guarantee, and is reported as a warning. */

/**
 * Counts an upstream write that the changefeed does not replicate because a schema change took its table out. Call with each upstream
 * write.
 */
export function countWriteToExcludedTable(
  changefeed: WatchedChangefeed,
  { key, ts }: WriteProposal,
  basis: SharedCheckState,
): void {
  if (basis.owed.row(changefeed.id, key, ts) !== false || basis.writes.isLate(key, ts)) return;
  const job = lostAt(changefeed, tableOfKey(key), ts, basis);
  if (job === null) return;
  const name = `lost ${job.version}`;
  raiseHighWaterMark(changefeed, name, (changefeed.marks.get(name) ?? 0) + 1);
}

/**
 * Returns a warning for each schema change that took a table out of the changefeed. Leaving the key range is never intended, so it is
 * always reported; a rename out of the filter is reported once it has cost a change.
 */
export function tableLeftChangefeedCaveats(
  changefeed: WatchedChangefeed,
  check: string,
  basis: SharedCheckState,
): readonly Caveat[] {
  const { id, marks } = changefeed;
  return basis.writes.catalogue.jobs.flatMap((job): Caveat[] => {
    const size = marks.get(`lost ${job.version}`) ?? 0;
    const isRename = job.op === 'renameTable';
    if (!loses(changefeed, job, basis) || (isRename && size === 0)) return [];
    const [, table] = ddlVerbAndTable(job);
    return [
      {
        ...{ id: `${check}/${id}/${job.version}`, kind: 'damage', check, cause: null },
        ...{ size, unit: 'changes', keys: [] },
        says: isRename
          ? ['damage.renamed-out', id, table, job.after?.name ?? '', size]
          : ['damage.out-of-range', id, table, job.after?.id ?? 0, size],
      },
    ];
  });
}

/**
 * Returns a warning for each RENAME that the target ignored because an earlier RENAME had moved a table out of the filter under the same
 * name. A target keeps such a table, so the later RENAME fails with “table exists”, which a sink treats as success.
 */
export function nameConflictCaveats(
  changefeed: WatchedChangefeed,
  check: string,
  basis: SharedCheckState,
): readonly Caveat[] {
  const { id, marks } = changefeed;
  const renames = basis.writes.catalogue.jobs.filter(({ op }) => op === 'renameTable');
  return renames.flatMap((job, i): Caveat[] => {
    const name = job.after?.name ?? '';
    const isTaken =
      marks.has(`ignored ${job.version}`) &&
      renames
        .slice(0, i)
        .some((earlier) => earlier.after?.name === name && loses(changefeed, earlier, basis));
    if (!isTaken) return [];
    return [
      {
        ...{ id: `${check}/${id}/${job.version}/taken`, kind: 'damage', check, cause: null },
        ...{
          size: 1,
          unit: 'changes',
          keys: [],
          says: ['damage.name-taken', id, ddlVerbAndTable(job)[1], name],
        },
      },
    ];
  });
}

/**
 * Returns a warning about rows that were last changed before a new filter added their table to the changefeed. `newest` has each key's last
 * commit ts, negated for a delete.
 */
export function tableAddedLateCaveats(
  { id, startTs }: WatchedChangefeed,
  newest: CopyOnWriteNumbers,
  tally: KeyStatusTally<true>,
  check: string,
  basis: SharedCheckState,
): readonly Caveat[] {
  const { owed, writes, choices } = basis;
  const cause = choices.command('updateChangefeed', id);
  if (cause === null || startTs === null || !owed.hasFilter(id)) return [];
  tally.update([startTs, ...owed.inputs], (keyId) => {
    const key = basis.keys.keyOf(keyId);
    const ts = Math.abs(newest.get(keyId));
    if (ts <= startTs || ts > owed.takenInAt(id, key) || writes.isLate(key, Infinity)) return null;
    // A delete does not matter to a target that never had the row.
    const matters = newest.get(keyId) > 0 || owed.row(id, key, startTs + 1) === true;
    return matters && owed.row(id, key, ts) === false && owed.row(id, key, Infinity) === true ? true : null;
  });
  const [size, keys] = [tally.count(true), tally.named(true)];
  if (size === 0) return [];
  return [
    {
      ...{ id: `${check}/${id}/taken-in`, kind: 'damage', check, size, unit: 'rows', keys },
      cause,
      says: ['damage.taken-in-late', id, size, formatFirstKeys(keys, size)],
    },
  ];
}

/** True if the changefeed replicates this DDL job, but the job takes its table out of the changefeed. */
function loses(
  { id, startTs }: WatchedChangefeed,
  job: CommittedDdlJob,
  { owed }: SharedCheckState,
): boolean {
  return (
    job.ts > (startTs ?? Infinity) &&
    job.after !== null &&
    owed.job(id, job) &&
    !owed.table(id, job.after, job.ts + 1)
  );
}

/**
 * Returns the DDL job that removed a table from the changefeed before `ts`, or null. A table's id can change, so this follows its ids back
 * to the last job that the changefeed replicated.
 */
function lostAt(
  changefeed: WatchedChangefeed,
  table: number,
  ts: number,
  basis: SharedCheckState,
): CommittedDdlJob | null {
  let id: number | undefined = table;
  for (const job of basis.writes.catalogue.jobs.toReversed()) {
    if (job.ts >= ts || job.after === null || job.after.id !== id) continue;
    if (basis.owed.job(changefeed.id, job)) return loses(changefeed, job, basis) ? job : null;
    id = job.before?.id;
  }
  return null;
}
