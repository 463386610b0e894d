// @module-tag long

import { expect, test } from 'vitest';
import { engineOf, storyOf } from '../../src/engine/testing.ts';
import type { Frame } from '../../src/model/frame.ts';
import { US_PER_MS } from '../../src/model/time.ts';
import { advancePlayhead, slowMotionForSteps } from '../../src/ui/narration/pace.ts';
import { narrateRun } from '../../src/ui/narration/testing.ts';
import { raftLogPictureAt } from '../../src/ui/subjects/log.ts';
import { regionsApplyingLate } from '../../src/ui/subjects/expanded-raft-log.ts';
import { wrongLanes, wrongStripes } from './lanes-and-logs.ts';
import { recordsOf } from './recount.ts';

const ms = (count: number) => count * US_PER_MS;
const gapsIn = ({ captures }: Frame) =>
  captures.flatMap(({ spans }) => spans.flatMap(({ gaps = [] }) => gaps));

test.each([
  ['merged-away', storyOf('merged-away')],
  [
    'two changefeeds',
    {
      ...storyOf('two-feeds'),
      commands: [
        { at: ms(2_100), do: 'splitRegion', region: 1 },
        { at: ms(2_800), do: 'kill', process: 'store-1' },
      ],
    },
  ],
] as const)('%s: lanes and stripes agree with the trace, played or sought', (_, scenario) => {
  const engine = engineOf(scenario, true);
  const records = recordsOf(scenario, ms(4_500));
  const cut: Frame[] = [];
  for (let at = ms(2_000); at < ms(4_500); at += ms(37)) {
    engine.advance(at);
    const [frame, past] = [engine.frame(), records.filter((record) => record.at <= at)];
    expect([...wrongLanes(frame, past), ...wrongStripes(frame, past)], `${at} µs`).toEqual([]);
    if (gapsIn(frame).length > 0) cut.push(frame);
  }
  expect(cut).not.toEqual([]);
  for (const { at, captures, peers } of cut.filter((_frame, i) => i % 8 === 0).toReversed()) {
    engine.seek(at);
    expect([engine.frame().captures, engine.frame().peers]).toEqual([captures, peers]);
  }
});

test('a merge that two stores have not applied is named and striped, and cuts the lane', () => {
  const engine = engineOf(storyOf('merged-away'), false);
  engine.advance(ms(2_350));
  const [frame, records] = [engine.frame(), recordsOf(engine.doc, engine.at)];
  expect(regionsApplyingLate(frame)[0]).toBe(2);
  const { rows, indexes } = raftLogPictureAt(records, 2, frame.at, null, frame.peers);
  expect(indexes.slice(0, 2)).toEqual([85, 80]);
  expect(rows.map(({ appliedTo }) => appliedTo)).toEqual([80, 80, undefined]);
  expect(rows[0]?.slots[0]?.entry?.kind).toBe('commit-merge');
  expect(gapsIn(frame)).toMatchObject([{ startKey: '', state: 'ended', error: 'EpochNotMatch' }]);

  const captures = frame.captures.map((each) => ({
    ...each,
    spans: each.spans.map((span) => ({ ...span, gaps: [] })),
  }));
  expect(wrongLanes({ ...frame, captures }, records)).toHaveLength(1);
  const peers = frame.peers.map((peer) => ({ ...peer, applied: peer.applied + 1 }));
  expect(wrongStripes({ ...frame, peers }, records)).toHaveLength(2);
});

test.each([
  { do: 'splitRegion', region: 2 },
  { do: 'mergeRegion', region: 3 },
  { do: 'transferLeader', region: 2, store: 3 },
] as const)('the slow motion of $do shows a lane break, scan and mend', (action) => {
  const story = storyOf('first-light');
  const from = ms(2_030);
  const engine = engineOf({ ...story, commands: [{ ...action, at: from }] }, true);
  engine.advance(from);
  expect(gapsIn(engine.frame())).toEqual([]);
  const { steps, stepsFrom } = narrateRun(engine, story, ms(1_000));
  const pace = slowMotionForSteps(stepsFrom, steps, story.rate);
  const end = Math.max(...steps.map(({ at }) => at ?? 0)) + ms(200);
  const seenUs = { ended: 0, scanning: 0 };
  for (let at = from; at < end; at = advancePlayhead(pace, at, ms(20), story.rate)) {
    engine.advance(Math.floor(at));
    const states = new Set(gapsIn(engine.frame()).map((gap) => gap.state));
    for (const state of states) seenUs[state] += ms(20);
  }
  // The stage's words change every 200 ms.
  expect(Math.min(seenUs.ended, seenUs.scanning)).toBeGreaterThanOrEqual(ms(300));
  expect(gapsIn(engine.frame())).toEqual([]);
});
