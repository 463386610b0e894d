// @module-tag long
// @module-tag unbundled

import { afterEach, expect, test, vi } from 'vitest';
import type { ObjectResponse } from '../../systems/object-store/msg.ts';
import { Matcher } from '../../systems/ticdc/matcher.ts';
import { ServerSink } from '../../systems/ticdc/sinks/server-sink.ts';
import type { CdcRow } from '../../systems/tikv/msg.ts';
import { QueryableTestRun, SECOND_US, storyVariantOf } from '../recovery/testing.ts';
import { engineOf } from '../testing.ts';

const CANAL = 'kafka://kafka-1/canal?protocol=canal-json';
const OPEN = 'kafka://kafka-1/open?protocol=open-protocol&partition=ts';
const CSV = 's3://b/csv?protocol=csv&flush-interval=2s';
const JSON_FILES = 's3://b/json?protocol=canal-json&enable-tidb-extension=true&flush-interval=2s';
const MYSQL = 'mysql://mysql-1/';
const TIDB = 'tidb://tidb-1/';
const ALL = [CANAL, OPEN, CSV, JSON_FILES, MYSQL, TIDB];

/** A slow bank that ends after three seconds, with one changefeed for each sink. */
function bank(
  sinks: readonly string[],
  commands: readonly string[] = [],
  set: readonly string[] = [],
  off: readonly string[] = [],
) {
  const changefeeds = sinks.map((sink, i) => ({ id: `cf-${i + 1}`, sink }));
  return storyVariantOf(
    'mq-consumer',
    commands,
    [
      ...[`cluster.changefeeds=${JSON.stringify(changefeeds)}`, 'untilUs=60s', 'workload[0].threads=1'],
      ...['workload[0].thinkUs=200ms', 'workload[0].endAtUs=3s', ...set],
    ],
    off,
  );
}

const checkOf = (run: QueryableTestRun) =>
  run.engine.report().checks.find(({ id }) => id === 'target-contents');

/** The changefeeds in whose target the check found something. */
const blamed = (run: QueryableTestRun) =>
  [...new Set(run.engine.violations.map(({ says }) => String(says[1])))].toSorted();

/** Injects a bug between the stores and every sink, which alters each row with `spoil`. */
function plant(spoil: (row: CdcRow) => CdcRow): void {
  const take = Object.getOwnPropertyDescriptor(Matcher.prototype, 'take')?.value as Matcher['take'];
  vi.spyOn(Matcher.prototype, 'take').mockImplementation(function (this: Matcher, ...given) {
    const row = take.apply(this, given);
    return row === null ? null : spoil(row);
  });
}

afterEach(() => vi.restoreAllMocks());

test.each([0, 17_000])('every format reads back as upstream wrote it, with notes of %i bytes', (bytes) => {
  const run = new QueryableTestRun(
    bank(ALL, [], [`workload[0].noteBytes=${bytes}`, 'workload[0].thinkUs=500ms']),
    8,
  );
  // TiDB gets short rows in one UPDATE.
  expect(run.all('sql.committed').some(({ texts }) => texts.join().includes('CASE'))).toBe(bytes === 0);
  expect(run.engine.report()).toMatchObject({ ok: true, drained: true, warnings: [] });
  expect(checkOf(run)?.evaluations).toBeGreaterThan(100);
});

test('raw keys read back with their deletes, expiry and UTF-8', () => {
  const commands = [
    `at=0.5s createChangefeed changefeed=raw startKey=zz sink="${OPEN}"`,
    ...['put key=zz1 value=你好 ttl=1000s', 'put key=zz2 value=a bytes=20000', 'put key=zz3 value=""'].map(
      (action) => `at=1.5s ${action}`,
    ),
    'at=1.6s delete key=zz2',
  ];
  const run = new QueryableTestRun(
    storyVariantOf('mq-consumer', commands, ['workload=[]', 'cluster.changefeeds=[]']),
    3,
  );
  expect(checkOf(run)).toMatchObject({ evaluations: 7, violations: 0 });
});

test('updates that arrive as inserts are caught in every queue and file', () => {
  plant((row) => ({ ...row, oldValue: null }));
  const run = new QueryableTestRun(bank([CANAL, OPEN, CSV, JSON_FILES]), 4);
  expect([run.violated, blamed(run)]).toEqual([['target-contents'], ['cf-1', 'cf-2', 'cf-3', 'cf-4']]);
  expect(checkOf(run)?.first?.words).toMatch(
    /wrote INSERT t1_r\d to kafka-1, but the upstream change was of type UPDATE$/,
  );
});

test('a wrong old value is caught where the format has one', () => {
  plant((row) => ({ ...row, oldValue: row.oldValue === null ? null : row.value }));
  const run = new QueryableTestRun(bank([CANAL, OPEN, JSON_FILES]), 4);
  expect(blamed(run)).toEqual(['cf-1', 'cf-2', 'cf-3']);
  expect(checkOf(run)?.first?.words).toContain('its old value');
});

test('sinks that write the old row are caught in every format', () => {
  plant((row) => ({ ...row, value: row.oldValue ?? row.value }));
  const run = new QueryableTestRun(bank(ALL), 4);
  expect([run.violated, blamed(run).length]).toEqual([['target-contents'], ALL.length]);
});

test("a new writer that reuses the newest file's number is caught, although the newest rows are all there", () => {
  // Inject a bug: the sink does not see the newest file, and so reuses its number.
  const receive = Object.getOwnPropertyDescriptor(ServerSink.prototype, 'receive')
    ?.value as ServerSink['receive'];
  vi.spyOn(ServerSink.prototype, 'receive').mockImplementation(function (
    this: ServerSink,
    from,
    message,
    context,
  ) {
    const isRows = (message as ObjectResponse).body?.startsWith('"I"') === true;
    const spoilt: ObjectResponse = { ...(message as ObjectResponse), body: null };
    return receive.call(this, from, isRows ? spoilt : message, context);
  });
  const restart = ['at=4s pauseChangefeed changefeed=cf-1', 'at=4.5s resumeChangefeed changefeed=cf-1'];
  const run = new QueryableTestRun(bank([CSV], restart, ['workload[0].endAtUs=4s']), 9);
  expect(run.violated).toEqual(['target-contents']);
  expect(checkOf(run)?.first?.words).toMatch(/^s3 is missing \d+ of .* overwrote b\/csv\/.*CDC0+1\.csv at /);
});

test('a former writer’s transaction that lands late is reported with the money lost, also after a seek (ticdc#1882)', () => {
  const faults = [
    // BEGIN is delayed, so the former writer has no row locks that would make its successor wait.
    'at=1.8s fault id=far fault=slow-link from=capture-a to=mysql-1 ways=one addUs=7s',
    'at=3s heal id=far',
    ...[1, 2, 3].map((n) => `at=2.5s fault id=s${n} fault=cut-link from=store-${n} to=capture-a`),
    'at=2s fault id=cut fault=cut-link from=capture-a to=etcd-1',
  ];
  const set = ['untilUs=11s', 'stopWhenDrained=false', 'workload[0].endAtUs=4s'];
  // A capture that notices the loss of its session sends no more statements.
  const engine = engineOf(bank([MYSQL], faults, set, ['R-SUICIDE']), true);
  engine.advance(11 * SECOND_US);
  const { ok, checks, incidents } = engine.report();
  const balances = engine.frame().targets[0]?.balances;
  expect([ok, balances?.sum === balances?.expected]).toEqual([false, false]);
  expect(incidents.at(-1)?.words).toMatch(
    new RegExp(
      `of 10 rows .* add up to ${balances?.sum} there and to 1000 upstream.* from capture-a arrived at`,
    ),
  );
  // An action in the past makes the checks resume from a saved copy.
  engine.seek(8 * SECOND_US);
  expect(engine.act({ do: 'get', key: 'a' }).ok).toBe(true);
  engine.advance(11 * SECOND_US);
  const words = (all: typeof checks) =>
    all.find(({ violations }) => violations > 0)?.first?.words.split('. ')[0];
  expect(words(engine.report().checks)).toBe(words(checks));
});

test.each([
  [
    'a database that was never given the older rows',
    [`at=2s createChangefeed changefeed=cf-1 sink=${MYSQL}`],
    /^at=2s createChangefeed .*the database is missing \d+ rows? from before/,
  ],
  [
    'a raw key in the range of a table format',
    [`at=0.5s createChangefeed changefeed=cf-1 sink=${CANAL}`, 'at=2s put key=a value=1'],
    /^at=\S+ createChangefeed .*dropped 1 change to raw keys/,
  ],
  [
    'a queue whose disk lied',
    [
      `at=0.5s createChangefeed changefeed=cf-1 sink=${CANAL}`,
      'at=1.5s fault id=f fault=lying-disk process=kafka-1',
      ...['at=2.5s kill process=kafka-1', 'at=2.6s restart process=kafka-1'],
    ],
    /^at=\S+ fault .*the disk on kafka-1 lost \d+ changes/,
  ],
])('%s is damage that names its action', (_, commands, words) => {
  const { ok, damage } = new QueryableTestRun(
    bank([], commands, ['workload[0].accounts=40', 'workload[0].endAtUs=4s']),
    6,
  ).engine.report();
  expect(ok).toBe(true);
  expect(damage.map((each) => `${each.cause}: ${each.words}`)).toEqual([expect.stringMatching(words)]);
});

test('a put that the document’s changefeed cannot carry is named as the cause', () => {
  const { damage } = new QueryableTestRun(bank([MYSQL], ['at=1s put key=a value=1']), 2.5).engine.report();
  expect(damage).toMatchObject([{ cause: 'at=1s put key=a value="1"', size: 1, unit: 'changes' }]);
});

test('two changefeeds of a document that overwrite each other’s files lose changes that no command gave up', () => {
  const changefeeds = [
    { id: 'low', endKey: 't1_r5', sink: CSV },
    { id: 'high', startKey: 't1_r5', sink: CSV },
  ];
  // With this seed both changefeeds flush at once. Otherwise the second finds the first one's file, and takes the next number.
  const { checks, damage } = new QueryableTestRun(
    bank([], [], [`cluster.changefeeds=${JSON.stringify(changefeeds)}`, 'seed=1']),
    8,
  ).engine.report();
  expect(damage).toEqual([]);
  expect(checks.find(({ id }) => id === 'target-contents')?.first?.words).toContain('overwrote');
});

test('changes beyond the checkpoint are not judged once the changefeed is removed or stops following', () => {
  const run = new QueryableTestRun(
    bank([CSV, JSON_FILES], ['at=2s removeChangefeed changefeed=cf-1'], ['untilUs=2900ms']),
    2.8,
  );
  const unjudged = ({ engine }: QueryableTestRun) =>
    engine.report().notJudged.map(({ why, words }) => (why === 'check' ? words.split(' ')[1] : why));
  expect(unjudged(run)).toEqual(['cf-1']);
  run.engine.advance(3 * SECOND_US);
  // A running changefeed is always a little behind.
  expect(unjudged(run)).toEqual(['cf-1', 'rest']);
  expect(run.engine.frame().caveats).toHaveLength(2);

  const paused = bank([CSV, JSON_FILES], ['at=2s pauseChangefeed changefeed=cf-2'], ['untilUs=2900ms']);
  expect(unjudged(new QueryableTestRun(paused, 3))).toEqual(['cf-2', 'rest']);
});
