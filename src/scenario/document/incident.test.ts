import { expect, test } from 'vitest';
import { aStoreDiesStory } from '../library/a-store-dies.ts';
import type { ScenarioCommand } from './document.ts';
import { incidentCommandsOf, referenceOf } from './incident.ts';

const SPLIT = { at: 1, do: 'splitRegion', region: 1 } as const;
const KILL = { at: 2, do: 'kill', process: 'store-1' } as const;
const [RAISE, LOWER] = [
  { at: 3, do: 'setLoad', times: 5 },
  { at: 4, do: 'setLoad', times: 1 },
] as const;
const commands: readonly ScenarioCommand[] = [SPLIT, KILL, RAISE, LOWER];
const scenario = { ...aStoreDiesStory, commands, rules: { off: ['R-FENCE'] } };

test('the reference keeps the routine commands, and has all rules on', () => {
  expect(incidentCommandsOf(scenario)).toEqual([KILL, RAISE]);
  expect(referenceOf(scenario)).toMatchObject({ commands: [SPLIT, LOWER], rules: { off: [] } });
});

test('a toggled command changes sides, and one that the run lacks changes nothing', () => {
  expect(incidentCommandsOf(scenario, [{ ...SPLIT }, { ...KILL }, { ...KILL, at: 9 }])).toEqual([
    SPLIT,
    RAISE,
  ]);
});
