import { expect, test, vi } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { selectRange, zoomChartTo } from '../../src/ui/state/range.ts';
import { showTool } from '../../src/ui/state/tools.ts';
import { openTab } from './tab.ts';

const RANGE = { from: 400_000, to: 700_000 };

async function tabWithRange(link = '#/a-store-dies?t=1s') {
  const tab = await openTab(link);
  selectRange(tab.controller, RANGE);
  await tab.controller.idle();
  return tab;
}

test('a link keeps the range and its zoom, and its reader gets the same table', async () => {
  const tab = await tabWithRange();
  await zoomChartTo(tab.controller, RANGE);
  await tab.controller.idle();
  const { rangeTable } = tab.state;
  expect(rangeTable).toMatchObject({ selected: RANGE, before: { from: 100_000, to: 399_999 } });
  const link = await tab.link();
  expect(link).toMatch(/t=0\.7s.*&range=0\.4s-0\.7s&zoom=0\.4s-0\.7s/);
  expect((await openTab(link)).state).toMatchObject({ range: RANGE, zoom: RANGE, rangeTable });
});

test('the table ends at a playhead inside the range, and follows an action there', async () => {
  const tab = await tabWithRange();
  const { answered } = must(tab.state.rangeTable, 'a table').selected;
  await tab.controller.seek(500_000);
  await tab.controller.idle();
  expect(tab.state.rangeTable).toMatchObject({ selected: { to: 500_000 }, before: { from: 300_000 } });
  await tab.controller.act({ do: 'kill', process: 'client-1' });
  await tab.controller.seek(1_000_000);
  await tab.controller.idle();
  expect(tab.state.rangeTable?.selected.to).toBe(RANGE.to);
  expect(tab.state.rangeTable?.selected.answered).toBeLessThan(answered);
});

test('the log has the lines of the range, until that is cleared', async () => {
  const tab = await tabWithRange();
  const momentsAfter = async (change: () => void) => {
    change();
    await tab.controller.idle();
    return must(tab.state.log, 'a log').lines.map(({ record }) => record.at);
  };
  showTool(tab.controller, 'log');
  const inRange = await momentsAfter(() =>
    tab.controller.setLogFilter({ text: 'client.acked', showsAll: true }),
  );
  const { answered, readsPerS } = must(tab.state.rangeTable, 'a table').selected;
  expect(inRange).toHaveLength(answered + Math.round((readsPerS ?? 0) * 0.3));
  expect(inRange.filter((at) => at < RANGE.from || at > RANGE.to)).toEqual([]);
  expect((await momentsAfter(() => selectRange(tab.controller, null))).at(-1)).toBeGreaterThan(RANGE.to);
  expect(await momentsAfter(() => selectRange(tab.controller, RANGE))).toEqual(inRange);
});

test('All messages replays a finished range once, and again when its filter or the commands change', async () => {
  const tab = await tabWithRange();
  const replay = vi.spyOn(tab.engine, 'spaceTime');
  const replaysAfter = async (change: () => unknown) => {
    await change();
    tab.controller.refresh();
    await tab.controller.idle();
    return replay.mock.calls.length;
  };
  showTool(tab.controller, 'messages');
  expect(await replaysAfter(() => tab.store.setState({ isDiagramShown: true }))).toBe(1);
  expect(await replaysAfter(() => tab.controller.seek(1_200_000))).toBe(1);
  expect(await replaysAfter(() => tab.store.setState({ focus: 'region:2', isFocused: true }))).toBe(2);
  await tab.controller.seek(500_000);
  await tab.controller.act({ do: 'kill', process: 'client-1' });
  const replays = await replaysAfter(() => tab.controller.seek(1_000_000));
  expect(tab.state.spaceTime?.notes.map(({ event }) => event.kind)).toContain('process.crashed');
  expect(await replaysAfter(() => tab.controller.seek(1_100_000))).toBe(replays);
});

test('selecting a range in a lesson shows everything', async () => {
  expect((await tabWithRange('#/design/rawkv-cdc/1')).state.lesson?.isOpen).toBe(false);
});

test.each(['0.7s-0.4s', '0.4s', '1s-2s-3s', '-1s-2s', '1s-2h', 'soon'])(
  'a link with the range %s opens without one, and says so',
  async (text) => {
    const { state } = await openTab(`#/one-write?t=0.1s&range=${text}`);
    expect([state.range, state.banner]).toEqual([null, expect.stringContaining('range')]);
  },
);
