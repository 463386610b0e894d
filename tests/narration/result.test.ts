import { expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { createEngine } from '../../src/engine/index.ts';
import { US_PER_S } from '../../src/model/time.ts';
import type { ScenarioDoc } from '../../src/scenario/document/document.ts';
import { libraryDoc, libraryList } from '../../src/scenario/library/index.ts';
import { resultOf } from '../../src/ui/narration/result.ts';
import { kindsToKeep } from '../../src/ui/subjects/for-story.ts';

const stories = libraryList().map(({ id }) => id);

test.each(stories.filter((id) => id.startsWith('rawkv-case-')))(
  '%s ends with how many keys hold v + 1',
  async (id) => {
    const scenario = must(libraryDoc(id), 'a story');
    const [load] = scenario.workload;
    const keys = load?.kind === 'counter' ? load.threads * load.keys : 0;
    expect(await resultAtEnd(scenario)).toMatch(
      `${keys} of ${keys} keys hold v + 1, and ${keys} have the same value`,
    );
  },
);

test('a result tells of the keys that a broken rule has cost', async () => {
  const scenario = must(libraryDoc('rawkv-case-3-3-transfer'), 'a story');
  const result = await resultAtEnd({
    ...scenario,
    stopOnViolation: false,
    untilUs: 6 * US_PER_S,
    rules: { off: ['R-FLUSH-LEADER'] },
  });
  const [holding, keys] = result.match(/\d+/g)?.map(Number) ?? [];
  expect(holding, result).toBeLessThan(keys ?? 0);
  expect(result).toMatch(/violated\.$/);
});

test.each(['first-light', 'txn-bank'])('the end of %s does not hide that writes wait', async (id) => {
  const kill = (process: string) => ({ at: US_PER_S, do: 'kill', process }) as const;
  const commands = [kill('store-1'), kill('store-2')];
  const result = await resultAtEnd({ ...must(libraryDoc(id), 'a story'), untilUs: 5 * US_PER_S, commands });
  expect(result).toMatch(/no service for.* No guarantee was broken, but the run is degraded\.$/);
});

test.each([
  ['reads-zone-cut', /Reader “nearest” had no answer for 8\.2 s, from 6\.0 s on\..* held\.$/],
  ['reads-too-old', /Reader “far” has had no answer for 3\.0 s\. 59 reads failed\..* degraded\.$/],
])('the end of %s does not hide what readers lacked', async (id, words) => {
  expect(await resultAtEnd(must(libraryDoc(id), 'a story'))).toMatch(words);
});

function resultAtEnd(scenario: ScenarioDoc): Promise<string> {
  const built = createEngine(scenario, { history: true, keptKinds: kindsToKeep(scenario) });
  if (!built.ok) throw new Error(built.error);
  built.value.advance(scenario.untilUs);
  return resultOf(scenario, built.value.frame(), (filter) => Promise.resolve(built.value.trace(filter)));
}
