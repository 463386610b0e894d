import { describeKey } from '../keys.ts';
import type { LogLine } from '../read/parsed-text.ts';
import { tsoPhysicalMs } from '../time.ts';
import type { Sentence } from '../words/index.ts';
import type { ConditionalList } from './fact.ts';

/**
 * Describes the locks named in a leader's resolved-ts log line, the one with `the max gap of`. A follower's line names none (tikv:
 * components/resolved_ts/src/endpoint.rs, resolver.rs).
 */
export function describeResolvedTsLocks({ fields }: LogLine): ConditionalList<Sentence> {
  const { lastresolveattempt: attempt = '', minlock = '', minmemorylock = '', locknum } = fields;
  const reason = /reason(?:=|: \W*)(\w+)\W/.exec(attempt)?.[1];
  const blockingLock = lockIn(attempt);
  if (reason === 'rts_cm_min_lock') return [['lag.memory-lock', blockingLock.key], startOf(blockingLock)];
  const oldestLock = lockIn(minlock);
  const count = /lock_count: (\d{1,15}),/.exec(minlock)?.[1] ?? (fields['txnnum'] === '1' ? locknum : '');
  const lockCountNote: Sentence | false = Number(count) > 0 && ['lag.lock-count', Number(count)];
  if (reason === 'lock')
    return [
      ['lag.lock', blockingLock.key],
      startOf(blockingLock),
      // TiKV reads the Region's locks for the log line only after trying to advance the resolved ts, and by then they may belong to another
      // transaction.
      oldestLock.ts === blockingLock.ts && lockCountNote,
      locknum === '0' && ['lag.lock-gone'],
    ];
  // A busy store always holds some lock. So if the log does not give a lock as the reason for the stalled resolved ts, list the oldest
  // locks without blaming them.
  const inMemory = lockIn(minmemorylock);
  const ofRegion: ConditionalList<Sentence> = [
    ['lag.oldest-lock', oldestLock.key],
    startOf(oldestLock),
    lockCountNote,
  ];
  const ofStore: ConditionalList<Sentence> = [['lag.oldest-memory-lock', inMemory.key], startOf(inMemory)];
  return [...(oldestLock.ts === undefined ? [] : ofRegion), ...(inMemory.ts === undefined ? [] : ofStore)];
}

interface Lock {
  /** The locked key; `?` if the log redacts it, or the line is cut off. */
  readonly key: string;
  readonly ts: string | undefined;
}

/**
 * Parses a lock as TiKV logs it: `ts=1, …, key=Some(74…)`, `(TimeStamp(1), 74…)` or `(TimeStamp(1), TxnLocks { …, sample_lock: Some(74…)
 * })`.
 */
function lockIn(text: string): Lock {
  const hex = /(?:Some\(|\), )([\da-f]+)\)/i.exec(text)?.[1];
  return {
    key: hex === undefined ? '?' : describeKey(hex.toLowerCase()),
    ts: /(?:\bts=|TimeStamp\()(\d+)[,)]/.exec(text)?.[1],
  };
}

function startOf({ ts = '' }: Lock): Sentence | false {
  const physicalTimeMs = tsoPhysicalMs(ts);
  return physicalTimeMs !== null && ['lag.lock-ts', ts, physicalTimeMs];
}
