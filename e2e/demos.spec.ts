import { libraryDoc } from '../src/scenario/library/index.ts';
import { partOf } from '../tests/matrix.ts';
import { demoOn } from './demo.ts';
import { playStory } from './demos/play-story.ts';
import { expect, test } from './helpers.ts';

/** One of timestamps, one of captures, one of transactions; `npm run demos` plays all. */
for (const id of partOf(['h5-merge-without-flush', 'owner-switch', 'txn-bank'])) {
  test(`the story ${id} is told by its captions, in order, to its verdict`, async ({ page }) => {
    const scenario = libraryDoc(id);
    expect(scenario).not.toBeNull();
    const demo = await demoOn(page, id, { look: 'instruments' });
    if (scenario !== null) await playStory(demo, scenario, { pictures: null });
  });
}
