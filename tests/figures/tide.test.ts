// @module-tag long

import { expect, test } from 'vitest';
import { changedScenario } from '../../src/engine/outcome/testing.ts';
import { engineOf, storyOf } from '../../src/engine/testing.ts';
import type { Frame } from '../../src/model/frame.ts';
import { rangeContains } from '../../src/model/region.ts';
import type { KeyRange } from '../../src/model/region.ts';
import { US_PER_MS, US_PER_S } from '../../src/model/time.ts';
import { upstreamRegions } from '../../src/ui/base/lookup.ts';
import { columnResolvedTs } from '../../src/ui/stage/column-resolved-ts.ts';

const tideOf = (frame: Frame) =>
  upstreamRegions(frame.regions).map(({ id }) => columnResolvedTs(frame, [id]));

test.each([
  ['a paused capture', ['2s pause process=capture-a']],
  ['a dead store', ['2s kill process=store-1']],
  ['a split without a subscriber', ['2s kill process=capture-a', '2.8s splitRegion region=1 key=c']],
  ['a merge of a stuck Region', ['2s kill process=capture-a', '3s mergeRegion region=1 target=2']],
])('after %s, playing and seeking show the resolved ts that the trace has', (_, clicks) => {
  const engine = engineOf(changedScenario(storyOf('a-store-dies', { commands: [] }), clicks));
  const first = upstreamRegions(engine.frame().regions);
  // The recount goes by keys, so it needs no rule for a split or a merge.
  const ranges = new Map<string, KeyRange>(
    first.flatMap((region) => region.stores.map((store) => [`${region.id}@${store}`, region] as const)),
  );
  const published: { range: KeyRange | undefined; ts: number }[] = [];
  engine.observe({
    onRecord: ({ event }) => {
      if (event.kind === 'region.updated') ranges.set(`${event.region}@${event.store}`, event);
      if (event.kind === 'cdc.resolved')
        for (const id of event.regions)
          published.push({ range: ranges.get(`${id}@${event.store}`), ts: event.ts });
    },
  });
  const ofKey = (key: string) =>
    Math.max(0, ...published.map(({ range, ts }) => (range && rangeContains(range, key) ? ts : 0)));
  const recount = (region: KeyRange) =>
    Math.min(
      ...[region, ...first].flatMap(({ startKey }) =>
        rangeContains(region, startKey) ? ofKey(startKey) : [],
      ),
    );

  const played: Frame[] = [];
  for (let at = 0; at < 5 * US_PER_S; at += 190 * US_PER_MS) {
    engine.advance(at);
    const frame = engine.frame();
    expect(tideOf(frame), `at ${at}`).toEqual(upstreamRegions(frame.regions).map(recount));
    played.push(frame);
  }
  expect(engine.refusals).toEqual([]);
  const remembered = played.filter(({ regions }) => regions.some((row) => row.publishedTs !== undefined));
  expect(remembered).not.toEqual([]);
  for (const frame of remembered.toReversed()) {
    engine.seek(frame.at);
    expect(tideOf(engine.frame())).toEqual(tideOf(frame));
  }
});
