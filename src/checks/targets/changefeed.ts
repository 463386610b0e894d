import type { ChangefeedId, ProcessId } from '../../model/ids.ts';
import { isRowKey } from '../../model/record-key.ts';
import type { Ts } from '../../model/ts.ts';
import { firstKeysSorted, formatFirstKeys } from '../../model/verdict.ts';
import type { CausingCommand, Caveat } from '../../model/verdict.ts';
import { scopeCoversChange } from '../shared/changefeed-scopes.ts';
import type { ChangefeedScopes } from '../shared/changefeed-scopes.ts';
import type { ForfeitedGuarantees } from '../shared/forfeited-guarantees.ts';
import type { PlannedChangefeed } from '../shared/shared-state.ts';
import type { ReplicatedTables } from '../shared/replicated-tables.ts';

/** What the check of target contents knows of a changefeed, for as long as it writes to one target. */
export interface WatchedChangefeed {
  readonly id: ChangefeedId;
  readonly sink: string;
  readonly server: ProcessId;
  /**
   * Identifies the changefeed's destination by its server and its topic or prefix. The check stores the destination's contents under this
   * key.
   */
  readonly place: string;
  readonly isDatabase: boolean;
  readonly tablesOnly: boolean;
  /** The changefeed as the scenario defines it; undefined if a command chose its sink. */
  readonly planned: PlannedChangefeed | undefined;
  readonly scopes: ChangefeedScopes;
  checkpoint: Ts;
  /** The number of the last upstream version that was added to `due`, the versions waiting to be compared with the sink's destination. */
  seen: number;
  readonly due: Set<number>;
  /** How many changes that the changefeed must replicate are later than its checkpoint. */
  ahead: number;
  /** How many changes of raw keys in the changefeed's range were dropped because its format cannot carry them. */
  dropped: number;
  /** By span, the process that replicates that span. */
  readonly holders: Map<string, ProcessId>;
  /** The keys of rows that are older than the changefeed, and that nobody had copied into the target database. */
  readonly neverCopied: Set<string>;
  /** A few keys of `neverCopied`, cached as examples for the warning about them; null after that set has changed. */
  neverCopiedNamed: readonly string[] | null;
  /** The keys that differed from upstream when they were last judged. */
  readonly wrong: Set<number>;
  /** By version number, the key of each change that the target lacks because a lying disk forgot it. */
  readonly forgotten: Map<number, string>;
  /** The lying disk that last made the target's server forget changes. */
  forgottenBy: CausingCommand | null;
}

export function mustReplicate(
  { id, scopes, tablesOnly }: WatchedChangefeed,
  key: string,
  ts: number,
  replicated: ReplicatedTables,
): boolean {
  const scope = scopes.get(id);
  return (
    scope !== null &&
    ts > scope.startTs &&
    (!tablesOnly || isRowKey(key)) &&
    scopeCoversChange(scope, key, ts, replicated)
  );
}

/** Returns a changefeed's warnings: what its target lacks by the user's choice, and what is not judged if the run ends now. */
export function changefeedTargetCaveats(
  changefeed: WatchedChangefeed,
  check: string,
  forfeited: ForfeitedGuarantees,
): readonly Caveat[] {
  const allCaveats: Caveat[] = [];
  const { id, ahead, dropped, neverCopied } = changefeed;
  const { size } = neverCopied;
  changefeed.neverCopiedNamed ??= firstKeysSorted(neverCopied);
  const keys = changefeed.neverCopiedNamed;
  const cause = forfeited.command('updateChangefeed', id) ?? forfeited.command('createChangefeed', id);
  const damage = { kind: 'damage', check, cause } as const;
  if (size > 0)
    allCaveats.push({
      ...damage,
      id: `${check}/never-copied/${id}`,
      size,
      unit: 'rows',
      keys,
      cause: forfeited.newestSkip(id) ?? cause,
      says: ['damage.never-copied', id, size, formatFirstKeys(keys, size)],
    });
  if (dropped > 0)
    allCaveats.push({
      ...damage,
      id: `${check}/dropped/${id}`,
      size: dropped,
      unit: 'changes',
      keys: [],
      cause: cause ?? newestRawWrite(forfeited),
      says: ['damage.not-carried', id, dropped],
    });
  if (changefeed.forgotten.size > 0) allCaveats.push(forgottenCaveat(changefeed, check));
  if (ahead > 0)
    allCaveats.push({
      id: `${check}/unfinished/${id}`,
      kind: 'not-judged',
      check,
      cause: null,
      unfinishedBy: id,
      size: ahead,
      unit: 'changes',
      keys: [],
      says: ['unjudged.unfinished', id, ahead],
    });
  return allCaveats;
}

function forgottenCaveat(
  { id, server, forgotten, forgottenBy: cause }: WatchedChangefeed,
  check: string,
): Caveat {
  const { size } = forgotten;
  const allKeys = new Set(forgotten.values());
  const keys = firstKeysSorted(allKeys);
  return {
    id: `${check}/forgotten/${id}`,
    kind: 'damage',
    check,
    cause,
    size,
    unit: 'changes',
    keys,
    says: ['damage.changes-forgotten', id, server, size, formatFirstKeys(keys, allKeys.size)],
  };
}

function newestRawWrite(forfeited: ForfeitedGuarantees): CausingCommand | null {
  const writes = (['put', 'delete', 'cas', 'batchPut', 'batchDelete'] as const).flatMap(
    (action) => forfeited.command(action) ?? [],
  );
  return writes.toSorted((a, b) => a.command - b.command).at(-1) ?? null;
}
