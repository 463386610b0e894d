import { ddlVerbAndTable } from '../../model/catalogue.ts';
import type { CommittedDdlJob } from '../../model/catalogue.ts';
import { tableOfKey } from '../../model/record-key.ts';
import { formatFirstKeys } from '../../model/verdict.ts';
import type { Caveat } from '../../model/verdict.ts';
import type { SharedCheckState } from '../shared/shared-state.ts';
import type { CopyOnWriteNumbers } from '../shared/copy-on-write.ts';
import type { WriteProposal } from '../shared/applied-writes.ts';
import type { KeyStatusTally } from '../shared/key-tally.ts';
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
  shared: SharedCheckState,
): void {
  if (shared.replicated.row(changefeed.id, key, ts) !== false || shared.writes.isLate(key, ts)) return;
  const job = lostAt(changefeed, tableOfKey(key), ts, shared);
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
  shared: SharedCheckState,
): readonly Caveat[] {
  const { id, marks } = changefeed;
  return shared.writes.catalogue.jobs.flatMap((job): Caveat[] => {
    const size = marks.get(`lost ${job.version}`) ?? 0;
    const isRename = job.op === 'renameTable';
    if (!loses(changefeed, job, shared) || (isRename && size === 0)) return [];
    const [, table] = ddlVerbAndTable(job);
    return [
      {
        id: `${check}/${id}/${job.version}`,
        kind: 'damage',
        check,
        cause: null,
        size,
        unit: 'changes',
        keys: [],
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
  shared: SharedCheckState,
): readonly Caveat[] {
  const { id, marks } = changefeed;
  const renames = shared.writes.catalogue.jobs.filter(({ op }) => op === 'renameTable');
  return renames.flatMap((job, i): Caveat[] => {
    const name = job.after?.name ?? '';
    const isNameTaken =
      marks.has(`ignored ${job.version}`) &&
      renames
        .slice(0, i)
        .some((earlier) => earlier.after?.name === name && loses(changefeed, earlier, shared));
    if (!isNameTaken) return [];
    return [
      {
        id: `${check}/${id}/${job.version}/taken`,
        kind: 'damage',
        check,
        cause: null,
        size: 1,
        unit: 'changes',
        keys: [],
        says: ['damage.name-taken', id, ddlVerbAndTable(job)[1], name],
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
  shared: SharedCheckState,
): readonly Caveat[] {
  const { replicated, writes, forfeited } = shared;
  const cause = forfeited.command('updateChangefeed', id);
  if (cause === null || startTs === null || !replicated.hasFilter(id)) return [];
  tally.update([startTs, ...replicated.inputs], (keyId) => {
    const key = shared.keys.keyOf(keyId);
    const ts = Math.abs(newest.get(keyId));
    if (ts <= startTs || ts > replicated.takenInAt(id, key) || writes.isLate(key, Infinity)) return null;
    // A delete does not matter to a target that never had the row.
    const targetHadRow = newest.get(keyId) > 0 || replicated.row(id, key, startTs + 1) === true;
    return targetHadRow && replicated.row(id, key, ts) === false && replicated.row(id, key, Infinity) === true
      ? true
      : null;
  });
  const [size, keys] = [tally.count(true), tally.named(true)];
  if (size === 0) return [];
  return [
    {
      id: `${check}/${id}/taken-in`,
      kind: 'damage',
      check,
      size,
      unit: 'rows',
      keys,
      cause,
      says: ['damage.taken-in-late', id, size, formatFirstKeys(keys, size)],
    },
  ];
}

/** True if the changefeed replicates this DDL job, but the job takes its table out of the changefeed. */
function loses(
  { id, startTs }: WatchedChangefeed,
  job: CommittedDdlJob,
  { replicated }: SharedCheckState,
): boolean {
  return (
    job.ts > (startTs ?? Infinity) &&
    job.after !== null &&
    replicated.job(id, job) &&
    !replicated.table(id, job.after, job.ts + 1)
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
  shared: SharedCheckState,
): CommittedDdlJob | null {
  let id: number | undefined = table;
  for (const job of shared.writes.catalogue.jobs.toReversed()) {
    if (job.ts >= ts || job.after === null || job.after.id !== id) continue;
    if (shared.replicated.job(changefeed.id, job)) return loses(changefeed, job, shared) ? job : null;
    id = job.before?.id;
  }
  return null;
}
