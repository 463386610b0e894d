import { expect, test } from 'vitest';
import { orThrow } from '../../model/arguments.ts';
import { runbookWordsEn } from '../../model/words/runbook.ts';
import type { ScenarioDoc } from '../document/document.ts';
import { aStoreDiesStory as RAW } from '../library/a-store-dies.ts';
import { sqlSinkStory as TABLES } from '../library/sql-sink.ts';
import { parseTry } from './parse-try.ts';
import { runbookOf } from './runbook.ts';

const PASTED = {
  ...RAW,
  cluster: {
    ...RAW.cluster,
    firstNewIds: { store: 14, region: 1 },
    stores: RAW.cluster.stores.map((each, i) => ({ ...each, realId: 11 + i })),
  },
};

const of = (text: string, scenario: ScenarioDoc = RAW) =>
  runbookOf(orThrow(parseTry(text, 0)).commands, scenario, runbookWordsEn);

test('a runbook has the commands, how to see that they worked, and how to take them back', () => {
  expect(of('evictLeader store=2')).toEqual({
    steps: ['pd-ctl -u <PD> scheduler add evict-leader-scheduler <id of store-2>'],
    check: ['pd-ctl -u <PD> store <id of store-2>', '# Its leader_count falls to 0.'],
    undo: ['pd-ctl -u <PD> scheduler remove evict-leader-scheduler-<id of store-2>'],
  });
});

test('steps that one check covers list it once', () => {
  expect(of('evictLeader store=1 state=off; evictLeader store=2 state=off')?.check).toEqual([
    'pd-ctl -u <PD> scheduler config evict-leader-scheduler',
    '# The evict-leader-scheduler no longer lists the store.',
  ]);
});

test('a step that a later one takes back leaves nothing to undo, and waits are on production timers', () => {
  expect(of('terminate process=pd-1; at=0.5s restart process=pd-1')).toMatchObject({
    steps: [
      expect.stringMatching(/^tiup cluster stop/),
      '# Wait 5.0 s.',
      expect.stringMatching(/^tiup cluster start/),
    ],
    undo: ['# Nothing is left to take back.'],
  });
  expect(of('addStore az=az-1; deleteStore store=1')?.undo).toEqual(['# This cannot be taken back.']);
});

test.each<[string, ScenarioDoc, RegExp]>([
  ['deleteStore store=12; deleteStore store=14', PASTED, /delete 12\n.*delete <id of store-14>$/],
  ['removeFailedStores stores="12, 13"', PASTED, /remove-failed-stores 12,13$/],
  ['kill process=store-1', RAW, /kill -s KILL.*\n#.*\ntiup cluster stop/],
  ['placeLeaders az=az-3 where=out', RAW, /rule-bundle load .*Keep all other rules.*rule-bundle save/s],
  ['pdConfig name=max-store-down-time value="9 s"', RAW, /config set max-store-down-time 90s$/],
  [
    'storeConfig name=cdc.sink-memory-quota value=1gb',
    TABLES,
    /SET CONFIG tikv `cdc.sink-memory-quota` = '1GiB';$/,
  ],
  [
    'storeConfig name=cdc.sink-memory-quota value=1gb',
    RAW,
    /\/config -d '\{"cdc.sink-memory-quota":"1GiB"\}'$/,
  ],
  ['resignOwner', TABLES, /api\/v2\/owner\/resign$/],
  [
    'resignOwner; pauseChangefeed changefeed=cf-1',
    RAW,
    /api\/v1\/owner\/resign\ntikv-cdc cli changefeed pause/,
  ],
  ['drainCapture process=capture-b', RAW, /^# TiKV-CDC has no command for/],
  ['splitSpans changefeed=cf-1', TABLES, /^# TiCDC has no command for/],
  ['resignPd; loseDisk store=1', RAW, /member leader resign\n# Raftide knows no real command/],
])('%s', (text, scenario, steps) => {
  expect(of(text, scenario)?.steps.join('\n')).toMatch(steps);
});

test.each([
  'pdConfig name=max-store-down-time value="1s; touch x"',
  `storeConfig name=cdc.min-ts-interval value="1s'; DROP"`,
  'setLoad times=0',
])('%s has none', (text) => {
  expect(of(text)).toBeNull();
});
