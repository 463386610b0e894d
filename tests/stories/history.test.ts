// @module-tag long

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import type { ScenarioDoc } from '../../src/scenario/document/document.ts';
import { libraryDoc } from '../../src/scenario/library/index.ts';
import { runWithAndWithoutRule } from '../../src/ui/breaking/run-both.ts';
import { ruleById } from '../../src/ui/state/rules.ts';
import { TEST_ALL } from '../matrix.ts';
import { forkOf, startEngine } from './broken.ts';
import { falsehoodsIn } from './history-judge.ts';
import { RACES } from './races.ts';

/** `broken-rules.test.ts` has the histories of the rules' own stories. */

/** Another seed, and each moment of the script up to 40 ms later. */
async function varied(story: ScenarioDoc, seed: number): Promise<ScenarioDoc> {
  const moments = [...new Set(story.commands.map(({ at }) => at))];
  const delays = await fc.sample(fc.nat(40_000), { seed, numRuns: moments.length });
  let last = 0;
  const later = moments.map((at, i) => (last = Math.max(last, at + (delays[i] ?? 0))));
  const commands = story.commands.map((each) => ({ ...each, at: later[moments.indexOf(each.at)] ?? 0 }));
  return { ...story, seed, commands };
}

/** Short stories, about votes, reads, a merge, a repeated request and a resolved ts. */
const SAMPLE = ['R-PREVOTE', 'R-READ-QUORUM', 'R-LEASE-SUSPECT-EARLY', 'R-CAS-ONCE', 'R-LOCK-BEFORE-TS'];

test.each(TEST_ALL ? RACES : SAMPLE)(
  '%s: every bar and arrow is in a variation of its run',
  async (id) => {
    const rule = must(ruleById(id), 'the rule');
    const story = must(libraryDoc(rule.story), 'the story');
    // Some races are lost by chance, so this takes the first seed on which it is one.
    for (let seed = 101; seed <= 112; seed++) {
      const both = await runWithAndWithoutRule(startEngine, rule, await varied(story, seed));
      if (!both.ok || both.value === null) continue;
      const { history, origin } = await forkOf(both.value);
      if (history === null) continue;
      expect(falsehoodsIn(both.value.scenario, history, origin.at), `seed ${seed}`).toEqual([]);
      return;
    }
    expect.unreachable('no variation is a race');
  },
  180_000,
);
