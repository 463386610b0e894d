import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { orThrow } from '../../model/arguments.ts';
import { sqlTargetOf } from '../../model/sink-uri.ts';
import { NO_VARIANT_CHANGES, applyVariantChanges } from '../document/variant.ts';
import { libraryDoc } from '../library/index.ts';
import { variableFieldsOf, proposedValues, searchFields } from './fields.ts';
import { notesOnTradeOff } from './notes.ts';
import { planVary } from './plan.ts';
import { formatVary, parseVary, parseValueLists } from './request.ts';

const story = (id: string) => must(libraryDoc(id), 'a story');

test('flags survive a link, whatever their quotes', async () => {
  await fc.assert(
    fc.property(
      fc.record({
        over: fc.array(fc.string()),
        against: fc.string(),
        until: fc.integer({ min: 1, max: 1e9 }),
      }),
      (request) => {
        expect(orThrow(parseVary(formatVary(request)))).toEqual(request);
      },
    ),
  );
});

test('a comma inside JSON belongs to its value', () => {
  expect(orThrow(parseValueLists(['cluster.splitKeys=["a","b]"], ["c"]']))[0]?.values).toEqual([
    '["a","b]"]',
    '["c"]',
  ]);
});

test.each([
  [['commands.1.at=500ms,4s'], ['fault', 'kill']],
  [['commands.0.at=1s,4s'], ['drainCapture', 'kill']],
  [
    ['commands.0.at=1s,1.5s', 'commands[1].at=2s,2.5s'],
    ['fault', 'kill'],
  ],
  [['workload.threads=1,2'], ['fault', 'drainCapture']],
])('over %s, the second line leaves out one click, and keeps %s', (over, kept) => {
  const clicked = orThrow(
    applyVariantChanges(
      { ...story('a-store-dies'), commands: [] },
      {
        ...NO_VARIANT_CHANGES,
        do: [
          'at=1s fault id=f fault=cut-link from=capture-b to=store-3',
          'at=2s drainCapture process=capture-b',
          'at=3s kill process=store-1',
        ],
      },
    ),
  );
  const { points } = orThrow(planVary(clicked, [0, 1, 2], { over }));
  const others = points.filter(({ line }) => line === 'baseline');
  expect(others.map(({ run }) => run.commands.map((each) => each.do))).toEqual([kept, kept]);
});

test('a click that is varied is still left out of the baseline, which is run once', () => {
  const clicked = orThrow(
    applyVariantChanges(story('a-store-dies'), {
      ...NO_VARIANT_CHANGES,
      do: ['at=1s kill process=capture-b'],
    }),
  );
  const { points, runs } = orThrow(planVary(clicked, [0], { over: ['commands.0.at=1s,5s'] }));
  expect(points.map(({ clicks }) => clicks)).toEqual([[0], [], [1], []]);
  expect(runs).toHaveLength(3);
});

test.each([
  ['capture lease', 'config.ticdc.sessionTtlUs'],
  ['pessimistic-txn.wait-for-lock-timeout', 'config.txn.lockWaitUs'],
  ['scan speed', 'config.cdc.scanBytesPerS'],
  ['store limit', 'config.pd.storeLimitPerMinute'],
  ['raft-election-timeout', 'config.raft.electionTicks'],
  ['Syncpoint interval', 'cluster.changefeeds.0.syncpointIntervalUs'],
])('“%s” finds %s', (words, path) => {
  expect(
    searchFields(variableFieldsOf(story('dr-undo')), words, () => '')
      .slice(0, 3)
      .map((each) => each.path),
  ).toContain(path);
});

const planOver = (id: string, ...over: string[]) => orThrow(planVary(story(id), [], { over }));

test.each([
  ['sql-sink', 'worker-count', 'sink.worker-count'],
  ['sql-sink', 'max-txn-row', 'sink.max-txn-row'],
  ['mq-consumer', 'partition-num', 'sink.partition-num'],
  ['storage-sink', 'flush-interval', 'sink.flush-interval'],
  ['dr-redo', 'consistent.flush-interval', 'redo.flushUs'],
  ['ckpt-whole-way', 'barrier_interval_ms', 'barrierIntervalUs'],
  ['ckpt-whole-way', 'checkpoint_frequency', 'checkpointFrequency'],
])('in %s, the real name %s leads to values that can be run', (id, name, path) => {
  const field = must(searchFields(variableFieldsOf(story(id)), name, () => '')[0], 'a field');
  expect(field.path).toContain(path);
  expect(planOver(id, `${field.path}=${proposedValues(story(id), field).join(', ')}`).warnings).toEqual([]);
});

test('a parameter of a sink is set in its URI, and the others stay', () => {
  const { runs } = planOver('sql-sink', 'cluster.changefeeds.0.sink.worker-count=1,4');
  const [before, ...after] = [story('sql-sink'), ...runs].map(({ cluster }) =>
    sqlTargetOf(cluster.changefeeds[0]?.sink),
  );
  expect(after).toEqual([1, 4].map((workers) => ({ ...before, workers })));
});

test('the leader lease follows a shorter election timeout', () => {
  const field = must(
    variableFieldsOf(story('a-store-dies')).find(({ path }) => path.endsWith('.electionTicks')),
    'a field',
  );
  const plan = planOver(
    'a-store-dies',
    `${field.path}=${proposedValues(story('a-store-dies'), field).join()}`,
  );
  expect(plan.values).toEqual(['5', '10', '20', '50']);
  expect(plan.runs.map(({ config }) => config.raft.leaderLeaseUs / 1_000)).toEqual([450, 900, 900, 900]);
  expect(notesOnTradeOff(plan)).toMatchObject([{ is: 'leaseShortened' }]);
});

test('sizes may have units, and only the axis is sorted', () => {
  const { values, runs } = planOver('one-write', 'config.raft.maxSizePerMsgBytes=128MiB,1KB,2000');
  expect(runs.map(({ config }) => config.raft.maxSizePerMsgBytes)).toEqual([134_217_728, 1_000, 2_000]);
  expect(values).toEqual(['1KB', '2000', '128MiB']);
});

test('values that TiCDC accepts get no caution', () => {
  expect(
    notesOnTradeOff(
      planOver(
        'dr-undo',
        'cluster.changefeeds.syncpointIntervalUs=30s,60s',
        'config.ticdc.sessionTtlUs=5s,10s',
      ),
    ),
  ).toEqual([]);
});

test.each(['dr-undo', 'ckpt-global-vs-partial'])(
  'every field of %s has a meaning, and proposed values that can be run @full',
  (id) => {
    const problems = variableFieldsOf(story(id)).flatMap((field) => {
      const plan = planVary(story(id), [], {
        over: [`${field.path}=${proposedValues(story(id), field).join()}`],
      });
      return [...(plan.ok ? [] : [plan.error]), ...(field.meaning === '' ? [field.path] : [])];
    });
    expect(problems).toEqual([]);
  },
);

test.each([
  ['concurrency', 'config.ticdc.sinkWorkers'],
  ['lease', 'config.pd.leaderLeaseUs'],
  ['ManagedLockTTL', 'config.txn.managedTtlUs'],
  ['resolved-ts-safe-interval', 'config.ticdc.safeIntervalUs'],
  ['threadcount', 'workload.0.threads'],
])('the real name %s leads to %s', (name, path) => {
  expect(() => orThrow(planVary(story('ycsb-a'), [], { over: [`${name}=1,4`] }))).toThrow(
    `did you mean ${path}?`,
  );
});
