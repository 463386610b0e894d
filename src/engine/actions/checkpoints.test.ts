// @module-tag long

import { expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { physicalMs } from '../../model/ts.ts';
import { formatRealTso } from '../../model/wire-time.ts';
import { QueryableTestRun, SECOND_US, storyVariantOf } from '../recovery/testing.ts';

const RAW = 'br-restore-then-follow';
const KAFKA = '"kafka://kafka-1:9092/t?protocol=open-protocol"';
const PAUSED = (sink: string): readonly string[] => [
  `at=0.1s createChangefeed changefeed=cf-1 startTs=beginning sink=${sink}`,
  'at=2s pauseChangefeed changefeed=cf-1',
];

/** The physical commit times, in ms, of the changes that reached the target after `fromS`. */
function arrivals(run: QueryableTestRun, fromS: number): readonly number[] {
  const rows = [
    ...run.all('sink.wrote').map(({ at, ts }) => ({ at, tss: [ts] })),
    ...run.all('queue.appended'),
  ];
  return rows.filter(({ at }) => at > fromS * SECOND_US).flatMap(({ tss }) => tss.map(physicalMs));
}

test.each(['tikv://', KAFKA])(
  'a changefeed to %s that is resumed from a later checkpoint skips the gap, and no check asks for it',
  (sink) => {
    const run = new QueryableTestRun(storyVariantOf(RAW, PAUSED(sink)), 4);
    expect(run.type('resumeChangefeed changefeed=cf-1 overwriteCheckpointTs=9s')).toContain(
      'ErrCliCheckpointTsIsInFuture',
    );
    expect(run.type('cdc cli changefeed resume -c cf-1 --overwrite-checkpoint-ts now', 3)).toBe('');
    expect(Math.min(...arrivals(run, 4))).toSatisfy((ms: number) => ms > 3_600 && ms < 4_500);
    expect([run.engine.drained, run.violated]).toEqual([true, []]);
  },
);

test('one that is resumed from an earlier checkpoint writes changes again', () => {
  const run = new QueryableTestRun(storyVariantOf(RAW, PAUSED('tikv://')), 3);
  expect(run.type('resumeChangefeed changefeed=cf-1 overwriteCheckpointTs=300ms', 4)).toBe('');
  expect(Math.min(...arrivals(run, 3))).toSatisfy((ms: number) => ms >= 300 && ms < 800);
  expect([run.engine.drained, run.violated]).toEqual([true, []]);
});

test('a changefeed starts at a moment of the past', () => {
  const run = new QueryableTestRun(storyVariantOf(RAW, []), 3);
  expect(run.type('createChangefeed changefeed=cf-1 startTs=4s')).toContain('smaller than current TSO');
  expect(run.type('createChangefeed changefeed=cf-1 startTs=2s targetTs=1s')).toContain(
    'ErrTargetTsBeforeStartTs',
  );
  expect(run.type('createChangefeed changefeed=cf-1 startTs=soon')).toContain(
    'now, beginning, backup or a time',
  );
  expect(run.type('createChangefeed changefeed=cf-1 startTs=2s', 4)).toBe('');
  expect(Math.min(...arrivals(run, 3))).toSatisfy((ms: number) => ms >= 2_000 && ms < 2_500);
  expect([run.engine.drained, run.violated]).toEqual([true, []]);
});

test('a changefeed between two timestamps of a topic gets exactly the changes between them', () => {
  const run = new QueryableTestRun(storyVariantOf('mq-consumer', [], ['commands=[]']), 3);
  const written = (changefeed: string) => {
    const all = run.all('queue.appended').filter((event) => event.changefeed === changefeed);
    return [...new Set(all.flatMap(({ tss }) => tss))].toSorted((a, b) => a - b);
  };
  const all = written('cf-1');
  const [start, target] = [formatRealTso(must(all[20], 'start')), formatRealTso(must(all[30], 'target'))];
  const create = 'cdc cli changefeed create -c again --sink-uri=kafka://kafka-1/again?protocol=canal-json';
  expect(run.type(`${create} --start-ts=${target} --target-ts=${start}`)).toContain(
    'ErrTargetTsBeforeStartTs',
  );
  expect(run.type(`${create} --start-ts=463267598394451245`)).toContain('smaller than current TSO');
  expect(run.type(`${create} --start-ts=${start} --target-ts=${target}`, 3)).toBe('');
  expect(written('again')).toEqual(all.slice(21, 31));
  expect(run.violated).toEqual([]);
});

test('with captureRemoveTtlUs the spans of a dead capture wait so much longer, as in TiCDC', () => {
  const [atOnce = 0, later = 0] = ['0s', '1500ms'].map((ttl) => {
    const run = new QueryableTestRun(
      storyVariantOf(
        'dr-nothing',
        ['at=1.5s kill process=capture-a'],
        ['workload=[]', `config.ticdc.captureRemoveTtlUs=${ttl}`],
      ),
      7,
    );
    const gone = must(run.all('capture.gone')[0], 'end of the lease').at;
    return (
      must(
        run.all('span.state-changed').find(({ at }) => at >= gone),
        'take-over',
      ).at - gone
    );
  });
  // The TiCDC owner checks every 200 ms.
  expect([atOnce, later]).toEqual([0, 1.6 * SECOND_US]);
});
