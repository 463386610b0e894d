// @module-tag long

import { afterEach, expect, test } from 'vitest';
import { storyOf } from '../../src/engine/testing.ts';
import { groupMenuActionsByTarget } from '../../src/ui/actions/group-menu-actions.ts';
import { refTo } from '../../src/ui/base/refs.ts';
import { allOfferedActions, offeredActionsFor } from '../../src/ui/offers/offers.ts';
import { loadLanguage } from '../../src/ui/strings/index.ts';
import { valueOf } from '../page/tab.ts';
import { RUN_KINDS } from '../run-kinds.ts';
import { startEngine } from '../stories/broken.ts';

afterEach(() => loadLanguage('en'));

/** An SQL database as the target has offers that no other run has. */
const RUNS = [...RUN_KINDS, { name: 'a database as the target', scenario: storyOf('target-says-no') }];

test.each(RUNS)('$name: a grouped menu has each offer once, and no two look alike', async ({ scenario }) => {
  const engine = startEngine();
  valueOf(await engine.load(scenario));
  const { frame } = await engine.advance(1_500_000, Infinity);
  const peers = frame.regions.map((region) => refTo.peer(region.id, region.leader));
  for (const language of ['en', 'zh'] as const) {
    await loadLanguage(language);
    for (const ref of new Set([...peers, ...allOfferedActions(frame).flatMap(({ about }) => about)])) {
      const offers = offeredActionsFor(frame, ref);
      const seen = groupMenuActionsByTarget(
        offers.map((offer) => ({ offer })),
        frame,
      ).flatMap(({ title, lines }) =>
        lines.flatMap(({ label, items }) => items.map(({ name }) => [title, label, name].join())),
      );
      expect(new Set(seen).size, `${ref}: ${seen.join('; ')}`).toBe(offers.length);
    }
  }
});
