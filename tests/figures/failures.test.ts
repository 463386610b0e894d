// @module-tag long

import { expect, test } from 'vitest';
import { comparisonVerdictText, outcomeText, resultLine } from '../../src/cli/outcome-text.ts';
import { differencesBetweenRuns } from '../../src/engine/index.ts';
import {
  storyWithoutCommands,
  changedScenario,
  playToEnd,
  outcomeInEnglish,
} from '../../src/engine/outcome/testing.ts';
import { engineAt, storyOf } from '../../src/engine/testing.ts';
import { US_PER_S } from '../../src/model/time.ts';
import type { ScenarioDoc } from '../../src/scenario/document/document.ts';
import { narrateRun } from '../../src/ui/narration/testing.ts';

const KILL_PD = '1s kill process=pd-1';
const STORY = storyWithoutCommands('az-move', 7);

test('refused writes are time without service, with their cause, until timestamps are back', () => {
  const engine = engineAt(changedScenario(STORY, [KILL_PD, '5.5s restart process=pd-1']), 5.4 * US_PER_S);
  const { service } = engine.frame().outcome;
  expect(service.withoutServiceMs).toBeGreaterThan(500);
  expect(service.gaps.map(({ cause }) => cause)).toContain('refused');
  expect(service.waits).toMatchObject([{ refused: true, cause: { who: ['pd-1'], end: 'restart' } }]);
  expect(service.latency?.count).toBe(service.offered - service.failed);
  const { plain } = narrateRun(engine, STORY);
  expect(plain).toMatch(
    /^You killed pd-1\. Writes to .* are failing because no timestamps are available: pd-1 is down\. So far, /,
  );
  expect(plain).toContain(`So far, ${service.failed} writes have failed or timed out.`);
  engine.advance(7 * US_PER_S);
  expect(engine.frame().outcome.service.gaps.filter(({ untilMs }) => untilMs === null)).toEqual([]);
});

test('a run whose writes fail is introduced as worse, and not as faster', () => {
  const runOf = (scenario: ScenarioDoc) => ({ ...playToEnd(scenario).report(), scenario });
  const [a, b] = [runOf(STORY), runOf(changedScenario(STORY, [KILL_PD]))];
  const effects = differencesBetweenRuns(a, b);
  const text = comparisonVerdictText(effects.ok ? effects.value : [], a.outcome, b.outcome, false);
  expect(text).toMatch(/^b is worse/);
  expect(text).toContain(`${b.outcome.service.failed} writes failed instead of 0`);
  expect(text).not.toMatch(/better|on average/);
});

test('a lock timeout is a failed write, and one locked row is no outage of its Region', () => {
  const script = [
    '1s txnBegin txn=a',
    '1s txnUpdate txn=a account=3',
    '2s txnBegin txn=b',
    '2s txnUpdate txn=b account=3',
  ];
  const { outcome } = playToEnd(storyWithoutCommands('txn-deadlock', 6), script, [
    'config.txn.lockWaitTimeoutUs=3s',
    'stopWhenDrained=false',
  ]).report();
  expect(outcome.result).toBe('degraded');
  expect(outcome.service).toMatchObject({ failed: 1, gaps: [{ lockedKey: 't1_r3' }] });
  for (const text of [outcomeText(outcome), outcomeInEnglish(outcome)]) {
    expect(text).toContain('t1_r3');
    expect(text).not.toContain('unavailable');
  }
});

test('a run that ends inside an outage says so in its last line', () => {
  const story = storyOf('a-store-dies', { untilUs: 6 * US_PER_S });
  const line = resultLine(playToEnd(story, [], ['config.raft.electionTicks=200']).report().outcome);
  expect(line).toMatch(/writes are still waiting.*the run ends in an outage: Region/);
});
