import { expect, test } from 'vitest';
import { rect } from '../base/geometry.ts';
import { settingFlagShapes } from './setting-flags.ts';
import { ONE_SECOND_IN_US, TEST_TIME_AXIS, testPaintContext } from './testing.ts';

test('each change of a setting that has happened has a flag, and flags that would overlap are stacked', () => {
  const commands = [
    { at: 3 * ONE_SECOND_IN_US, do: 'storeConfig', name: 'cdc.min-ts-interval', value: '1s', store: 2 },
    { at: 3 * ONE_SECOND_IN_US, do: 'pdConfig', name: 'store-limit', value: '60' },
    { at: 3 * ONE_SECOND_IN_US, do: 'kill' },
    { at: 4.5 * ONE_SECOND_IN_US, do: 'pdConfig', name: 'max-replicas', value: '5' },
  ] as const;
  const marks = commands.map(({ at }, command) => ({ at, command }));
  const context = testPaintContext({ state: { commands, marks } });
  expect(
    settingFlagShapes(context, TEST_TIME_AXIS, rect(0, 0, 500, 100)).filter(({ is }) => is === 'text'),
  ).toMatchObject([
    { words: 'store-limit = 60', y: 90.5 },
    { words: 'min-ts-interval = 1s (store 2)', y: 75.5 },
  ]);
});

test('a name that is too long for the plot loses its first words', () => {
  const at = 2 * ONE_SECOND_IN_US;
  const commands = [
    { at, do: 'storeConfig', name: 'cdc.incremental-scan-speed-limit', value: '1MB' },
  ] as const;
  const context = testPaintContext({ state: { commands, marks: [{ at, command: 0 }] } });
  expect(settingFlagShapes(context, TEST_TIME_AXIS, rect(0, 0, 230, 100)).at(-1)).toMatchObject({
    words: expect.stringMatching(/^….*limit = 1MB$/) as string,
  });
});
