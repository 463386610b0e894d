// @module-tag long

import { expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { performClickedAction } from '../../src/engine/free-play.ts';
import { engineAt, storyOf } from '../../src/engine/testing.ts';
import type { Action } from '../../src/model/command.ts';
import { encodeRawKey } from '../../src/model/key.ts';
import { rangeContains } from '../../src/model/region.ts';
import { US_PER_S } from '../../src/model/time.ts';
import { paletteRowsForActionKinds } from '../../src/ui/actions/palette-rows.ts';
import { upstreamRegions } from '../../src/ui/base/lookup.ts';
import { refTo } from '../../src/ui/base/refs.ts';
import { statusNotesInFrame } from '../../src/ui/causes/status-notes.ts';
import { narrateRun } from '../../src/ui/narration/testing.ts';
import { offeredLoadFactors } from '../../src/ui/offers/load-offers.ts';
import { offeredActionsFor } from '../../src/ui/offers/offers.ts';
import { idleCaptureLabels } from '../../src/ui/stage/idle-capture.ts';
import { keyAxisOf } from '../../src/ui/stage/key-axis.ts';
import { targetBarWords } from '../../src/ui/stage/target-bar-words.ts';
import { judgedBy } from '../offers.ts';

function visit(id = 'a-store-dies', seconds = 3) {
  const story = storyOf(id);
  const engine = engineAt(story, seconds * US_PER_S);
  const click = (action: Action, forS: number) => {
    expect(performClickedAction(engine, action, { keeps: 'nothing', continues: 'always' }).ok).toBe(true);
    engine.advance(engine.at + forS * US_PER_S);
  };
  return { engine, click, sentence: () => narrateRun(engine, story).plain };
}

test('the bar does not say that the sink keeps pace while it gets nothing', () => {
  const { engine, click } = visit('a-store-dies', 2);
  click({ do: 'kill', process: 'store-1' }, 0);
  click({ do: 'kill', process: 'store-2' }, 5);
  const bar = targetBarWords({ frame: engine.frame(), scenario: engine.doc, changefeed: 'cf-1' }, undefined);
  expect(bar.join('')).toMatch(/; the backlog is \d+ changes$/);
});

test('the page tells of a higher load, its backlog, and how long that took to drain', () => {
  const { engine, click, sentence } = visit();
  click({ do: 'setLoad', times: 30 }, 3.106);
  expect(sentence()).toMatch(
    /^You set the load to × 30\. Writes went from 2\d to [67]\d\d per second\. Latency is unchanged\. Try slowing down Downstream\.$/,
  );

  click(
    { do: 'fault', id: 's', fault: 'slow-disk', with: { process: 'r-store-101', addUs: 500_000 } },
    5.108,
  );
  const frame = engine.frame();
  const bar = targetBarWords({ frame, scenario: engine.doc, changefeed: 'cf-1' }, undefined).join('');
  expect(bar).toMatch(/^\d\.\d s behind; the backlog is [23],\d{3} changes and growing$/);
  expect(statusNotesInFrame(frame).map(({ words }) => words)).toEqual(['slow disk +500 ms']);

  const repairedAt = engine.at;
  click({ do: 'heal', id: 's' }, 0.5);
  expect(sentence()).toMatch(/The sink is draining its backlog\.$/);
  while (engine.frame().outcome.delivery[0]?.cause !== null) engine.advance(engine.at + 100_000);
  const took = ((engine.at - repairedAt) / US_PER_S).toFixed(1);
  expect(sentence()).toBe(`You repaired the disk of the downstream store. Catching up took ${took} s.`);
  engine.advance(engine.at + US_PER_S);
  expect(engine.frame().sinkBacklogs[0]?.latePeriods.length).toBeGreaterThan(1);
  expect(sentence()).toContain(`Catching up took ${took} s.`);
});

test('without writes, the resolved ts is said and seen to go on', () => {
  const { engine, click, sentence } = visit();
  click({ do: 'setLoad', times: 0 }, 2);
  expect(sentence()).toMatch(
    /^You stopped the load\. Writes went from 2\d to 0 per second\. The resolved ts keeps advancing/,
  );
  const before = engine.frame().changefeeds[0]?.resolvedTs ?? Infinity;
  engine.advance(engine.at + US_PER_S);
  expect(engine.frame().changefeeds[0]?.resolvedTs).toBeGreaterThan(before);
});

test.each([
  ['txn-bank', /^You stopped the load\. Writes went from \d+ to 0 per second\./],
  ['hlc-transfer', /^You stopped the load\.( The resolved ts.*)?$/],
])('stopping the load of %s reports no writes that were under way, and no change from 0 to 0', (id, text) => {
  const { click, sentence } = visit(id, 2);
  click({ do: 'setLoad', times: 0 }, 2);
  expect(sentence()).toMatch(text);
});

test('more threads on a bank are said to raise its conflicts', () => {
  const { click, sentence } = visit('dr-undo', 2);
  click({ do: 'setLoad', times: 10 }, 2.5);
  expect(sentence()).toMatch(
    /Writes went from \d+ to \d{3} per second\. Conflicts abort \d\d% of attempts, compared with \d+% before/,
  );
});

test.each([
  ['a-store-dies', [0, 1, 10, 30]],
  ['dr-undo', [0, 1, 10]],
  ['txn-bank', [0, 1, 3]],
  ['write-without-pd', [0, 1]],
])('%s offers the factors that the page can play', (id, playable) => {
  const offers = offeredLoadFactors(engineAt(storyOf(id), 0).frame());
  expect(offers.filter(({ impossible }) => impossible === '').map(({ times }) => times)).toEqual(playable);
  for (const { impossible } of offers.filter(({ times }) => !playable.includes(times)))
    expect(impossible).toContain('1,000 writes per second');
});

test('each key of a hot Region that was split is drawn in the half that has it', () => {
  const { engine, click } = visit();
  click({ do: 'hotRegion', region: 4, perSecond: 200, forUs: 10 * US_PER_S }, 1);
  click({ do: 'splitRegion', region: 4 }, 0.5);
  const regions = upstreamRegions(engine.frame().regions);
  const firstKeys = engine.doc.cluster.splitKeys.map(encodeRawKey);
  const axis = keyAxisOf(regions, { firstKeys, splitKeys: [] }, { x: 0, w: 760 }, 0);
  const halves = Array.from({ length: 16 }, (_, i) => `m!hot!${12 + i}`).map((key) => {
    const { id } = must(
      regions.find((region) => rangeContains(region, encodeRawKey(key))),
      key,
    );
    const { x, w } = must(axis.columnOf(id), 'a column');
    expect(axis.xOfRow(key)).toBeGreaterThan(x + 4);
    expect(axis.xOfRow(key)).toBeLessThan(x + w - 4);
    return id;
  });
  expect(new Set(halves).size).toBe(2);
});

test('a capture that the owner has no span for says so', () => {
  const { engine, click } = visit();
  const labelOf = (index: number) => {
    const frame = engine.frame();
    return idleCaptureLabels(frame, must(frame.captures[index], 'a capture'), 'cf-1')[0];
  };
  click({ do: 'addCapture', az: 'az-3' }, 3);
  expect(labelOf(2)).toBe('idle: already balanced, with at most 2 of 4 spans per capture');
  click({ do: 'pauseChangefeed', changefeed: 'cf-1' }, 1);
  expect(labelOf(0)).toBe('idle: no changefeed is running');
});

test('a zone’s menu cuts each of its links, and a lossy link gives its loss in per cent', () => {
  const { engine, click } = visit('a-store-dies', 0.5);
  const words = offeredActionsFor(engine.frame(), refTo.zone('az-1')).map((offer) => offer.words);
  expect(words.filter((each) => each.startsWith('Partition '))).toHaveLength(3);
  click(
    { do: 'fault', id: 'l', fault: 'lossy-link', with: { from: 'az:az-1', to: 'az:az-2', lossPpm: 10_000 } },
    0,
  );
  expect(statusNotesInFrame(engine.frame()).map((note) => note.words)).toContain('1% loss');
});

test('the palette opens no form for an action that any values would get refused', () => {
  const refusedIn = (id: string) => {
    const ignore = () => undefined;
    const offers = paletteRowsForActionKinds(ignore, ignore).flatMap(({ offer }) => offer ?? []);
    const judged = judgedBy(visit(id, 0.5).engine, offers);
    return judged.filter(({ impossible }) => impossible !== '').map(({ action }) => action.do);
  };
  const [ofRaw, ofBank] = [refusedIn('a-store-dies'), refusedIn('txn-bank')];
  expect(ofRaw).toEqual(expect.arrayContaining(['txnBegin', 'txnCommit', 'ddl', 'sql', 'heal', 'recover']));
  // The examples of these name a key, store or Region that the run does not have.
  for (const kind of ['splitRegion', 'addPeer', 'mergeRegion'])
    expect([...ofRaw, ...ofBank]).not.toContain(kind);
  expect(ofBank).not.toContain('txnBegin');
});
