// @module-tag long

import { expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { US_PER_S } from '../../src/model/time.ts';
import type { ScenarioDoc } from '../../src/scenario/document/document.ts';
import { libraryDoc, libraryList } from '../../src/scenario/library/index.ts';
import { RULES } from '../../src/scenario/rules/index.ts';
import { storyResultText } from '../../src/ui/narration/result.ts';
import { measured } from '../measured.ts';

const stories = libraryList().map(({ id }) => id);

test.each(stories.filter((id) => id.startsWith('rawkv-case-')))(
  '%s ends with how many keys hold v + 1',
  async (id) => {
    const scenario = must(libraryDoc(id), 'a story');
    const [load] = scenario.workload;
    const keys = load?.kind === 'counter' ? load.threads * load.keys : 0;
    expect(await resultAtEnd(scenario)).toMatch(
      `${keys} of ${keys} keys have the value v + 1, and ${keys} have the same value`,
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
  const [holding, keys] = /(\d+) of (\d+) keys have the value/.exec(result)?.slice(1).map(Number) ?? [];
  expect(holding, result).toBeLessThan(keys ?? 0);
  expect(result).toMatch(/ checks? failed\.$/);
});

test.each(['first-light', 'txn-bank'])('the end of %s does not hide that writes wait', async (id) => {
  const kill = (process: string) => ({ at: US_PER_S, do: 'kill', process }) as const;
  const commands = [kill('store-1'), kill('store-2')];
  const result = await resultAtEnd({ ...must(libraryDoc(id), 'a story'), untilUs: 5 * US_PER_S, commands });
  expect(result).toMatch(/unavailable for.* No invariant was violated.*, but the run is degraded\.$/);
});

test.each([
  [
    'reads-zone-cut',
    /Reader “nearest” got no response for 6\.1 s, starting at 6\.0 s\. All \d+ applicable checks passed/,
  ],
  ['reads-too-old', /Reader “far” has had no response for 3\.0 s\. 59 reads failed\..* degraded\.$/],
])('the end of %s does not hide what readers lacked', async (id, words) => {
  expect(await resultAtEnd(must(libraryDoc(id), 'a story'))).toMatch(words);
});

test('an ending tells the worst lag of the whole run, though it is over', async () => {
  const commands = [{ at: 2 * US_PER_S, do: 'kill', process: 'capture-b' }] as const;
  const result = await resultAtEnd({
    ...must(libraryDoc('first-light'), 'a story'),
    untilUs: 12 * US_PER_S,
    commands,
  });
  // The session of a capture lasts 3 s.
  expect(result).toMatch(/^Lag peaked at [34]\.\d s/);
});

test('the ending of a scale-out says where the replicas are', async () => {
  expect(await resultAtEnd(must(libraryDoc('balance'), 'a story'))).toMatch(
    /^The run ends with 6 Regions \(initially 1\) on 6 stores in 3 zones; each store has \d to \d replicas/,
  );
});

test.each([
  [
    'deposed-reader',
    /^The last read of key a returned “new”, the latest acknowledged value\..* Both writes were/,
  ],
  ['merge-generations', /^One merge was committed, and one rolled back\./],
  [
    'split-vote',
    /^Region 1 elected store 1 in term 6, then store \d in term 8; one election had no winner\./,
  ],
  ['lonely-candidate', /^Region 1 had only one leader/],
  ['pd-failover-and-back', /^The PD leader was pd-1, then pd-2, then pd-1\./],
  [
    'ddl-index-stops-checkpoint',
    /^Lag peaked at 15\.\d s, and was back to normal after 1[56]\.\d s\. Both schema changes reached/,
  ],
  ['h9-cas-order', /^The lock was taken \d+ times, never while another thread held it\./],
  ['one-batch-twice', /^One batch wrote “two”, then “three” to key a, and a read returned “three”\./],
  // Two round trips of 30 ms, and none.
  [
    'reads-three-ways',
    /^The median read took 6\d ms for “leader”, 6\d ms for “nearest” and 0\.\d ms for “stale”\./,
  ],
  // Store 1 stalls at 11 s, and the rule's two minutes are 12 s on fast timers.
  [
    'alerts-fire',
    /^One of the \d+ alert rules fired: tikv_cdc_min_resolved_ts_no_change_for_1m at 2[2-4]\.\d s\./,
  ],
  [
    'ckpt-query-epoch',
    /^The join read epoch \d+ under “involved-min”, a mix of epochs \d+ and \d+ under “latest”/,
  ],
])('the ending of %s answers its title with what happened', async (id, words) => {
  expect(await resultAtEnd(must(libraryDoc(id), 'a story'))).toMatch(words);
});

test('a stale read is not told as the newest value', async () => {
  const story = must(libraryDoc('read-before-own-term'), 'a story');
  const off = RULES.filter((rule) => rule.story === story.id).map(({ id }) => id);
  expect(await resultAtEnd({ ...story, rules: { off } })).toMatch(
    /^The last read of key a returned “first”\. /,
  );
});

test('a lock with two holders is told as such', async () => {
  const story = must(libraryDoc('h9-cas-order'), 'a story');
  expect(await resultAtEnd({ ...story, stopOnViolation: false, rules: { off: ['R-TS-IN-LATCH'] } })).toMatch(
    /^The lock was taken [\d,]+ times, \d+ times? while another thread held it\./,
  );
});

function resultAtEnd(scenario: ScenarioDoc): Promise<string> {
  const run = measured(scenario);
  return storyResultText(run, null, run.ask);
}
