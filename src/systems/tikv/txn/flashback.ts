import { decodeRawKey } from '../../../model/key.ts';
import { isSyncpointKey } from '../../../model/record-key.ts';
import type { Region } from '../../../model/region.ts';
import { TS_MAX, TS_ZERO } from '../../../model/ts.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import type { KvEngine } from '../engine.ts';
import { readAt } from '../mvcc.ts';
import type { Modify } from '../txn-changes.ts';
import { decodeLock, encodeWrite, SHORT_VALUE_MAX_BYTES, splitVersion, versionKey } from '../txn-records.ts';
import type { KvFlashback, KvFlashbackResponse, KvPrepareFlashback } from './msg.ts';
import type { TxnRules } from './percolator.ts';
import { Actions } from './percolator.ts';
import type { Result } from './result.ts';

/**
 * Runs one step of a Region's flashback (TiKV, FlashbackToVersion). No history is removed: the old values become the newest versions.
 *
 *     prepare ──▶ others get FlashbackInProgress ──▶ locks rolled back ──▶ changed records rewritten ──▶ open again
 *
 * Each step starts from the remaining work, so any step may be repeated.
 */
export function flashback(
  engine: KvEngine,
  region: Region,
  rules: TxnRules,
  message: KvPrepareFlashback | KvFlashback,
  ctx: ActorContext,
): Result {
  if (message.kind === 'kv.prepare-flashback') return { ...resultOf('done', []), inFlashback: true };
  if (region.inFlashback !== true) return resultOf('FlashbackNotPrepared', []);
  const isFull = (count: number) => ctx.reaches('txn.flashback-batch', count, region.id);
  const rollbacks = rollLocksBack(engine, region, rules, message, isFull);
  ctx.sometimes('recovery.flashback-meets-lock', rollbacks.length > 0, region.id);
  const steps = rollbacks.length > 0 ? rollbacks : rewrite(engine, region, message, isFull);
  return steps.length > 0 ? resultOf('more', steps) : { ...resultOf('done', []), inFlashback: false };
}

type Step = Pick<Result, 'modifies' | 'changes'>;

function resultOf(outcome: KvFlashbackResponse['outcome'], steps: readonly Step[]): Result {
  return {
    modifies: steps.flatMap((step) => step.modifies),
    changes: steps.flatMap((step) => step.changes),
    body: { kind: 'kv.flashback-response', keyError: null, outcome },
    memoryLocks: [],
  };
}

/** Rolls back a batch of the Region's locks. This includes locks whose primary is committed, since the flashback undoes that commit too. */
function rollLocksBack(
  engine: KvEngine,
  region: Region,
  rules: TxnRules,
  message: KvFlashback,
  isFull: (steps: number) => boolean,
): Step[] {
  const steps: Step[] = [];
  engine.scanCf('lock', region, (encoded, bytes) => {
    const key = decodeRawKey(encoded);
    const { startTs } = decodeLock(bytes);
    if (!isSyncpointKey(key))
      steps.push(
        new Actions(engine, rules).run({ ...message, kind: 'kv.rollback', keys: [key], startTs }, TS_ZERO),
      );
    return !isFull(steps.length);
  });
  return steps;
}

function rewrite(
  engine: KvEngine,
  region: Region,
  message: KvFlashback,
  isFull: (steps: number) => boolean,
): Step[] {
  const steps: Step[] = [];
  let last = '';
  engine.scanCf('write', region, (storageKey) => {
    const { encodedKey: key } = splitVersion(storageKey);
    if (key === last) return true;
    last = key;
    const oldValue = readAt(engine, key, message.version)?.value ?? null;
    const now = readAt(engine, key, TS_MAX)?.value ?? null;
    if (oldValue !== now && !isSyncpointKey(decodeRawKey(key)))
      steps.push(newVersion(key, oldValue, message));
    return !isFull(steps.length);
  });
  return steps;
}

function newVersion(key: string, value: string | null, { startTs, commitTs }: KvFlashback): Step {
  const type = value === null ? 'delete' : 'put';
  const shortValue = value !== null && value.length <= SHORT_VALUE_MAX_BYTES ? value : null;
  const record = encodeWrite({ type, startTs, shortValue, overlappedRollback: false });
  const modifies: Modify[] = [{ cf: 'write', key: versionKey(key, commitTs), value: record }];
  if (value !== shortValue) modifies.push({ cf: 'default', key: versionKey(key, startTs), value });
  return {
    modifies,
    changes: [{ type: 'commit', key, lock: { type, startTs }, value, commitTs, sourceTs: TS_ZERO }],
  };
}
