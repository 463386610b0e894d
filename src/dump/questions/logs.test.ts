import { expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { pdCtlOutput } from '../synthetic-cluster.ts';
import { scenarioOfImportedCluster } from '../document/index.ts';
import { examplePdCtlOutput } from '../example.ts';
import { findingsText, clusterFromTexts, logLine, safePointText, tsoSecondsAgo } from '../testing.ts';
import { diagnoseCluster } from './index.ts';

const slowRegion = (agoS: number, Initialized = true): string =>
  `{"RegionID":7788,"ResolvedTs":${tsoSecondsAgo(agoS)},"Initialized":${Initialized},"Created":"2025-03-04T09:40:00Z"}`;
const SLOW_REGION = logLine('event feed finds a initialized slow region', {
  changefeed: 'orders',
  tableID: 210,
  slowRegion: slowRegion(3_600),
});
/** A log line from eight hours before `NOW`. */
const MORNING = logLine(
  'schedulerv3: slow table',
  {
    changefeed: 'orders',
    tableID: 210,
    checkpointTs: tsoSecondsAgo(28_845),
    resolvedTs: tsoSecondsAgo(28_801),
  },
  '10:00:00',
);
const NOW = logLine('started', {}).replace('WARN', 'INFO');
const changefeed = (state: string, agoS: number, code = '', time = '10:00'): string =>
  pdCtlOutput('changefeed list', [
    {
      id: 'orders',
      summary: {
        state,
        tso: tsoSecondsAgo(agoS),
        error: code === '' ? null : { code, time: `2025-03-04T${time}:00Z` },
      },
    },
  ]);
const SESSION = (time?: string): string =>
  logLine('gc safepoint blocked by a running session', { globalMinStartTS: tsoSecondsAgo(72_000) }, time);
const TIMEOUT = (steps: string, time?: string, end = 'timeout'): string =>
  logLine(
    `operator ${end}`,
    { operator: `balance-region (kind:region, region:77(3,5), currentStep:0, steps:[${steps}])` },
    time,
  );
const STEPS =
  'add learner peer 90 on store 4 promote learner peer 90 on store 4 to voter remove peer on store 2';
const actor = (id: number, s: number, call: string): string =>
  `Actor ${id}: \`mv\` [900s]\n  Epoch 7 [!!! ${s}s]\n    HashAgg ${id}02 [!!! 9s]\n      ${call} [!!! 9s]\n`;

/** The test cases for log analysis. `states` has the expected severity of each finding, except those about missing texts. */
const CASES: readonly (readonly [name: string, text: string, states: string, ...says: string[]])[] = [
  [
    'a slow Region of the classic architecture',
    SLOW_REGION,
    'broken',
    'Region 7788 is 1 h old. It is blocking table 210.',
  ],
  ['the same without backslashes', SLOW_REGION.replaceAll('\\', ''), 'broken', 'Region 7788 is 1 h old'],
  ['the same in v7.5', SLOW_REGION.replace('ResolvedTs', 'CheckpointTs'), 'broken', 'Region 7788 is 1 h old'],
  [
    'the same cut in its timestamp',
    SLOW_REGION.replace(/\d{9},\\"Init.*/s, ''),
    'broken',
    'the resolved ts of Region 7788 is lagging',
  ],
  [
    'the same in a log in JSON',
    `{"level":"INFO","time":"2025/03/04 10:00:00.000 +00:00","message":"finds a initialized slow region","slowRegion":${slowRegion(60)}}`,
    'broken',
    'Region 7788 is 1 min old',
  ],
  [
    'a slow Region of the new architecture',
    logLine('subscription client finds a initialized slow region', {
      subscriptionID: 5,
      slowRegion: slowRegion(900),
    }) +
      logLine('resolved ts lag is too large for initialized subscription', {
        subID: 5,
        tableID: 112,
        resolvedTs: tsoSecondsAgo(900),
      }),
    'broken broken',
    'Region 7788 is 15 min old. It is blocking table 112.',
  ],
  [
    'a snapshot of subscriptions',
    logLine('subscription lag snapshot', {
      uninitializedCount: 2,
      slowestInitializedSubscriptions: JSON.stringify(
        [120, 1].map((agoS, i) => ({
          subID: i,
          resolvedTs: tsoSecondsAgo(agoS),
          tableSpan: `tableID: ${7 + i}, startKey: 74`,
        })),
      ),
    }),
    'broken note',
    'Table 7 is already 2 min behind',
    'not finished for 2 subscriptions',
  ],
  [
    'a scan that does not end',
    logLine('event feed initializes a region too slow', { slowRegion: slowRegion(1_200, false) }),
    'broken',
    'Region 7788 has not finished its incremental scan. TiCDC subscribed to it 20 min earlier.',
  ],
  [
    'the schema store',
    logLine('wait resolved ts slow', { resolvedTS: tsoSecondsAgo(900) }),
    'broken',
    'only up to 15 min ago',
  ],
  [
    'a DDL that is being written',
    logLine('barrier event is not resolved', {
      commitTs: tsoSecondsAgo(300),
      selected: 'true',
      writerDispatcherAdvanced: 'false',
    }),
    'broken',
    'A DDL from 5 min ago is blocking the checkpoint. All tables have reached it',
  ],
  [
    'a slow dispatcher',
    logLine('slow dispatcher by checkpointTs', {
      changefeedID: 'default/orders',
      tableID: 9,
      checkpointTs: tsoSecondsAgo(600),
      sentResolvedTs: tsoSecondsAgo(590),
      receivedResolvedTs: tsoSecondsAgo(2),
    }),
    'broken',
    'The event service adds 9 min 48 s.',
    'Changefeed: orders.',
  ],
  [
    'an old line, and a checkpoint that has passed it',
    MORNING + NOW + changefeed('normal', 2),
    'note note',
    'this is resolved',
  ],
  [
    'an old line alone in a log that goes on',
    MORNING + NOW,
    'note',
    'its last line is 8 h old. At 2025-03-04 02:00:00 UTC',
  ],
  [
    'an old line, and a checkpoint that still stands',
    MORNING + NOW + changefeed('normal', 28_845),
    'broken risk risk',
    'The line is from',
  ],
  [
    'gc-ttl exceeded',
    logLine('an error occurred in Owner', {
      error: `[CDC:ErrGCTTLExceeded]the checkpoint-ts(${tsoSecondsAgo(90_000)}) lag of the changefeed(orders) has`,
    }).slice(0, -3),
    'broken',
    'Changefeed orders has failed: it fell further behind than gc-ttl. It needs all versions since 2025-03-03 09:00:00 UTC',
  ],
  [
    'an error after the deadline',
    changefeed('warning', 200_000, 'CDC:ErrReachMaxTry'),
    'broken risk',
    'had to advance before',
  ],
  [
    'a checkpoint after the error',
    changefeed('warning', 0, 'CDC:ErrKafkaSendMessage', '09:00'),
    'note',
    'it has recovered',
  ],
  [
    'a changefeed that is cut in its error',
    changefeed('failed', 60, 'CDC:ErrSinkURIInvalid').replace(/"time.*/s, ''),
    'broken risk',
    'CDC:ErrSinkURIInvalid',
  ],
  [
    'a failed sink',
    changefeed('failed', 3_600, 'CDC:ErrMySQLTxnError'),
    'broken risk',
    'must advance before 2025-03-05 09:00:00',
  ],
  [
    'a failure by GC',
    changefeed('failed', 3_600, 'CDC:ErrSnapshotLostByGC'),
    'broken broken',
    'has passed its checkpoint',
  ],
  [
    'a long-running transaction',
    SESSION() + safePointText(['gc_worker', tsoSecondsAgo(72_000)]),
    'risk',
    `It has run for 20 h. Look for the start ts ${tsoSecondsAgo(72_000)}`,
  ],
  [
    'one that has ended',
    SESSION('17:50:00') + safePointText(['gc_worker', tsoSecondsAgo(600)]),
    'note fine',
    'this is resolved',
  ],
  [
    'an old safe point without a reason',
    NOW + safePointText(['gc_worker', tsoSecondsAgo(72_000)]),
    'unknown',
    'That is 20 h ago.',
  ],
  [
    'a service in the way of GC',
    logLine("[gc worker] there's another service in the cluster requires an earlier safe point. gc will", {
      minSafePoint: tsoSecondsAgo(7_200),
    }),
    'risk',
    'is blocking GC at 2025-03-04 08:00:00 UTC',
  ],
  ['a round that fails', logLine('[gc worker] resolve locks failed', {}), 'broken', 'A GC round failed'],
  [
    'no leader, in the old format',
    '2018/08/03 17:44:28.277 WARN store.rs:28: [region 12] 13 leader missing longer than abnormal_leader_missing_duration',
    'risk',
    'Region 12 has a replica that does not know the leader',
  ],
  ['steps without commas', TIMEOUT(STEPS), 'broken', 'at the step add learner peer on store 4. The snapshot'],
  [
    'an operator that is cut',
    TIMEOUT(STEPS).replace(/ to voter.*/s, ''),
    'broken',
    'at the step add learner peer on store 4.',
  ],
  [
    'a timeout that a later operator made good',
    TIMEOUT(STEPS, '17:55:00') + TIMEOUT(STEPS.replaceAll('90', '91'), '18:00:00', 'finish'),
    'note fine',
    'this is resolved',
  ],
  [
    'actors that wait alike',
    actor(11, 600.001, 'store_flush') + actor(12, 600.003, 'store_try_flush'),
    'risk',
    'No single actor is blocking the barrier: 2 are all waiting for the state store',
  ],
  [
    'any other log',
    logLine('call 17 failed', { region_id: 4, err: 'code = Unavailable' }, '17:00:00') +
      logLine('call 18 failed', { regionID: 9, changefeed: 'orders', error: '[CDC:ErrReachMaxTry]row 5' }) +
      '[2025/03/04 18:00:00.000 +08:00] [ERROR] [a.go:1]\n["no sink"]\n[error="[tikv:9005]region 31 is away"]',
    'risk note',
    '1 error: no sink. At 2025-03-04 10:00:00 UTC. Affects Region 31. Error code: tikv:9005.',
    '2 warnings: call N failed. From 2025-03-04 09:00:00 UTC to 2025-03-04 10:00:00 UTC. Affects 2 Regions (4, 9). Changefeed: orders. Error codes: Unavailable, CDC:ErrReachMaxTry.',
  ],
  [
    'a log of another format, with an address',
    '2025-03-04T10:00:00.1Z  WARN sink: cannot reach mysql://writer:hunter2@ledger.example/ now',
    'note',
    '1 warning: sink: cannot reach … now.',
  ],
  ['a log without trouble', NOW, '', 'No log line is marked as a warning'],
];

test.each(CASES)('%s', (_, text, states, ...says) => {
  const { sections } = diagnoseCluster(clusterFromTexts(text));
  const facts = sections.filter(({ topic }) => topic !== 'missing').flatMap((section) => section.facts);
  for (const each of says) expect(findingsText(text)).toContain(each);
  expect(facts.map(({ state }) => state).join(' ')).toBe(states);
});

test('a line gives words wherever it is cut', () => {
  const wrong = CASES.flatMap(([, text]) =>
    Array.from({ length: text.length / 11 }, (_, i) => findingsText(text.slice(0, 11 * i + 1))),
  ).filter((words) => /NaN|undefined|Infinity|1970/.test(words));
  expect(wrong).toEqual([]);
});

test('a log that is pasted twice counts once', () => {
  const log = logLine('slow disk', {}).repeat(3);
  expect(findingsText(log, log)).toContain('3 warnings');
});

test('a scenario carries nothing of the logs', () => {
  const scenarioOf = (...texts: string[]) =>
    must(scenarioOfImportedCluster(clusterFromTexts(examplePdCtlOutput(), ...texts)).scenario, 'a scenario');
  expect(scenarioOf(...CASES.map(([, text]) => text))).toEqual(scenarioOf());
});

test.each([
  'operator canceled',
  'operator removed',
  'replace old operator',
  'operator expired',
  'stale operator',
])('an operator that ends with "%s" was given up, unless another attempt finishes', (ending) => {
  const operator =
    'balance-leader {transfer leader: store 4 to 5} (kind:leader, region:42(7, 11), currentStep:0, steps:[0:{transfer leader from store 4 to store 5}])';
  const line = (message: string, time: string) =>
    logLine(message, { operator }, time).replace('WARN', 'INFO');
  const log = line('add operator', '18:00:00') + line(ending, '18:00:02');
  expect(findingsText(log)).toContain('balance-leader was canceled for Region 42');
  expect(findingsText(log)).not.toContain('under way');
  expect(findingsText(log + line('operator finish', '18:00:09'))).toContain('has finished for Region 42');
});

test.each([
  ['gc_worker', 'gc_worker has not set a safe point yet.'],
  ['br', 'br is blocking all GC'],
])('a safe point of 0 has no date or distance: %s', (service, words) => {
  const text = safePointText([service, '0'], ['ticdc', tsoSecondsAgo(60)]);
  expect(findingsText(text)).toContain(words);
  expect(findingsText(text)).toContain('ticdc has a safe point at 2025-03-04 09:59:00 UTC.');
  expect(findingsText(text) + findingsText(text.replace(']}', ''))).not.toMatch(/1970|ahead/);
});

test('a failed changefeed is reported although its checkpoint is 0', () => {
  expect(
    findingsText(changefeed('failed', 0, 'CDC:ErrSinkURIInvalid').replace(tsoSecondsAgo(0), '0')),
  ).toContain(
    'Changefeed orders is in state failed, and has no checkpoint yet. Its last error is CDC:ErrSinkURIInvalid.',
  );
});

test.each([
  ['CDC:ErrOwnerUnknown', 'CDC:ErrPDEtcdAPIError'],
  ['CDC:ErrSnapshotLostByGC', 'CDC:ErrSnapshotLostByGC'],
])('a changefeed without a name, with the code %s, reports %s', (code, cause) => {
  const error = { code, message: '[CDC:ErrReachMaxTry]gave up: [CDC:ErrPDEtcdAPIError]no answer' };
  const answer = findingsText(
    JSON.stringify({ info: { state: 'error', error }, status: { 'checkpoint-ts': tsoSecondsAgo(9) } }),
  );
  expect(answer).toContain('The changefeed is in state error');
  expect(answer).toContain(`Its last error is ${cause}.`);
  expect(answer).not.toContain('?');
});

test('a PD leader that loses its lease after a slow fsync is a risk', () => {
  const lines = [
    logLine('slow fdatasync', { took: '4.871203518s' }),
    logLine('no longer a leader because lease has expired, pd leader will step down', {}).replace(
      'WARN',
      'INFO',
    ),
  ];
  expect(findingsText(lines.join('\n'))).toMatch(/lost its lease.*No timestamps.*fsync .* took 4\.9 s/s);
  const statesOf = (text: string) =>
    JSON.stringify(diagnoseCluster(clusterFromTexts(text))).match(/"(risk|note)"/g);
  expect(statesOf(lines.join('\n'))).toContain('"risk"');
  expect(statesOf(lines[0] ?? '')).not.toContain('"risk"');
});

test('the line with which cdc cli announces the new architecture is skipped', () => {
  const text = `=== Command to ticdc(new arch).\n${changefeed('normal', 2)}`;
  expect(findingsText(text)).toBe(findingsText(changefeed('normal', 2)));
});
