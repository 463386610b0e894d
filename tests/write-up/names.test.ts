// @module-tag long

import { expect, test } from 'vitest';
import { changedScenario } from '../../src/engine/outcome/testing.ts';
import { engineAt, storyOf } from '../../src/engine/testing.ts';
import { US_PER_S } from '../../src/model/time.ts';
import { commandLabel } from '../../src/ui/narration/command-labels.ts';
import { namesOf, tell } from '../../src/ui/strings/index.ts';
import { trackWords } from '../../src/ui/tracks/words.ts';
import { smallOf } from '../light.ts';
import { reportOf } from './reading.ts';

const SMALL = smallOf(storyOf('a-store-dies'));
const azs = SMALL.cluster.azs.map((zone) => (zone.id === 'az-1' ? { ...zone, name: 'Frankfurt' } : zone));
const runWith = (...script: string[]) =>
  changedScenario(
    { ...SMALL, cluster: { ...SMALL.cluster, azs }, commands: [], untilUs: 12 * US_PER_S },
    script,
  );

test('a fault reads the same in the Checks panel, on the playback bar, on the Timeline and in the report', () => {
  const scenario = runWith('2s fault id=f fault=partition-az az=az-1');
  const frame = engineAt(scenario, 3 * US_PER_S).frame();
  const sentence = 'Frankfurt is isolated from the other zones';
  expect([
    ...frame.faults.flatMap(({ says }) => [tell(says, namesOf(frame)), trackWords(frame).say(says)]),
    ...scenario.commands.map((command) => commandLabel(command, scenario.commands, namesOf(scenario))),
  ]).toEqual([sentence, sentence, sentence]);
  expect(reportOf(scenario)).toContain(sentence);
});

test.each([
  ['2s killAz az=az-1', '8s restartAz az=az-1'],
  ['2s kill process=store-1', '2s kill process=store-2', '3s kill process=capture-a'],
  ['2s pause process=r-store-101', '7s drainCapture process=capture-b'],
  ['2s fault id=f fault=cut-link from=store-1 to=az:az-2', '8s heal id=f'],
  ['2s fault id=f fault=stall-disk process=store-1', '8s heal id=f'],
])('the report has no raw ID outside its commands: %s', (...script) => {
  const prose = reportOf(runWith(...script)).replaceAll(/```.*?```|`.*?`/gs, '');
  expect(prose).toContain('## Timeline');
  expect(prose.match(/.*(?:store-\d|capture-[a-z]\b|az-\d).*/g)).toBeNull();
});
