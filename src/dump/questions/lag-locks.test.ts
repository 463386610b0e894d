import { expect, test } from 'vitest';
import { findingsText, clusterFromTexts, logLine, NOW_S, slowTableLine, tsoSecondsAgo } from '../testing.ts';

const TS = tsoSecondsAgo(600, 1);
const KEY = '7480000000000000685F728000000000000457';
const ENCODED = '7480000000000000FF685F728000000000FF0004570000000000FA';
const attempt = (reason: string, key = `Some(${KEY})`) =>
  `{ success=false, ts=${TS}, reason=${reason}, key=${key} }`;
const txnLocks = (ts: string) =>
  `Some((TimeStamp(${ts}), TxnLocks { lock_count: 800, sample_lock: Some(${KEY}) }))`;
const gapLine = (fields: Readonly<Record<string, string | number>> = {}) =>
  logLine('the max gap of leader resolved-ts is large', {
    last_resolve_attempt: attempt('lock'),
    min_memory_lock: 'None',
    txn_num: 2,
    lock_num: 900,
    min_lock: txnLocks(TS),
    gap: '600000ms',
    region_id: 412,
    ...fields,
  });

const STARTED = `Its transaction has start ts ${TS} (2025-03-04 09:50:00 UTC).`;
const STOPPED = `stopped at a lock on t104_r1111. ${STARTED}`;

test.each([
  ['with a count of its own', {}, `${STOPPED} It holds 800 locks`],
  [
    'of release 6.5.5',
    { min_lock: `Some((TimeStamp(${TS}), ${KEY}))`, txn_num: 1 },
    `${STOPPED} It holds 900 locks`,
  ],
  [
    'as the manual shows it',
    {
      last_resolve_attempt: `Some(LastAttempt { success: false, ts: TimeStamp(${TS}), reason: "lock", lock: Some(${KEY}) })`,
      min_lock: 'None',
      lock_num: 0,
    },
    `${STOPPED} The lock has been released`,
  ],
  ['with a redacted key', { last_resolve_attempt: attempt('lock', 'Some(?)') }, `a lock on ?. ${STARTED}`],
  [
    'in memory',
    { last_resolve_attempt: attempt('rts_cm_min_lock', `Some(${ENCODED})`) },
    `stopped at a memory lock on t104_r1111, which blocks every Region whose leader is on this store. ${STARTED}`,
  ],
  [
    'without an attempt',
    { last_resolve_attempt: 'None' },
    `oldest lock is on t104_r1111. ${STARTED} It holds 800`,
  ],
  [
    'in memory, without an attempt',
    { last_resolve_attempt: 'None', min_memory_lock: `Some((TimeStamp(${TS}), ${ENCODED}))` },
    `oldest memory lock is on t104_r1111. ${STARTED}`,
  ],
])('a lock %s is named', (_, fields, answer) => {
  expect(findingsText(gapLine(fields))).toContain(answer);
});

test.each([
  ['the count is a later transaction’s', { min_lock: txnLocks(tsoSecondsAgo(1)) }, 'It holds'],
  ['the count is of two transactions', { min_lock: `Some((TimeStamp(${TS}), ${KEY}))` }, 'It holds'],
  ['the attempt reached PD’s timestamp', { last_resolve_attempt: attempt('pd_tso', 'None') }, 'stopped at'],
  [
    'only a memory lock is left',
    { last_resolve_attempt: attempt('rts_cm_min_lock'), lock_num: 0 },
    'is gone',
  ],
])('no more is claimed than the line shows where %s', (_, fields, claim) => {
  const answer = findingsText(gapLine(fields));
  expect(answer).toContain('t104_r1111');
  expect(answer).not.toContain(claim);
});

test.each([
  ['TiKV kv-1.example:20160', gapLine()],
  [
    'TiKV [2001:db8::1]:20160',
    logLine('the max gap of follower safe-ts is large', { gap: '45000ms', region_id: 9 }),
  ],
  ['TiCDC cdc-1.example:8300', slowTableLine(600, 2)],
  [
    'PD pd-1.example:2379',
    logLine('update service GC safe point', {
      'service-id': 'br',
      'expire-at': NOW_S + 60,
      safepoint: tsoSecondsAgo(60),
    }),
  ],
])('a line of %s from TiDB Dashboard reads like the line in its file', (server, line) => {
  for (const between of ['', ' ', '\t', '\n', '\r\n']) {
    const columns = ['2025-03-04 05:00:00 (UTC-05:00)', server, line.slice(line.indexOf('[file.go'))];
    expect(findingsText(columns.join(between))).toBe(findingsText(line));
    expect(clusterFromTexts(columns.join(between)).latestMs).toBe(NOW_S * 1_000);
  }
});
