import { describe, expect, it } from 'vitest';
import type { Action } from '../../model/command.ts';
import { editCommand, moveCommand, removeCommand, setCommands } from './command-edits.ts';
import { loadedTestPage } from './testing.ts';

const S = 1_000_000;
const KILL: Action = { do: 'kill', process: 'store-1' };
const RESTART: Action = { do: 'restart', process: 'store-1' };

describe('commands of a run', () => {
  it('a test write is moved and removed with its operation', async () => {
    const { controller, store } = await loadedTestPage();
    await controller.seek(S);
    await controller.act({ do: 'splitRegion', region: 4 });
    await controller.seek(S + 2_000);
    await controller.act({ do: 'put', key: 'm-test999', value: 'test-of-region-4' });
    await moveCommand(controller, 0, 3 * S);
    expect(store.getState().commands.map(({ at }) => at)).toEqual([3 * S, 3 * S + 2_000]);
    await removeCommand(controller, 0);
    expect(store.getState().commands).toEqual([]);
  });

  it('the first click takes `continueRun` along when it is moved earlier, so that it stays a click', async () => {
    const { controller, store } = await loadedTestPage();
    await setCommands(controller, [
      { at: 5 * S, do: 'continueRun' },
      { at: 5 * S, ...KILL },
    ]);
    await moveCommand(controller, 1, 2 * S);
    expect(store.getState().commands).toEqual([
      { at: 2 * S, do: 'continueRun' },
      { at: 2 * S, ...KILL },
    ]);
  });

  it('undo and redo go through every change, and a new one ends the redo', async () => {
    const { controller, store } = await loadedTestPage();
    const moments = () => store.getState().commands.map((command) => command.at / S);
    await controller.seek(5 * S);
    await controller.act(KILL);
    await controller.seek(9 * S);
    await controller.act(RESTART);
    await moveCommand(controller, 0, 7 * S);
    expect(moments()).toEqual([7, 9]);
    await removeCommand(controller, 1);
    expect(moments()).toEqual([7]);
    await editCommand(controller, 0, 3 * S, 'put key=g value=1');
    expect(store.getState().commands).toEqual([{ at: 3 * S, do: 'put', key: 'g', value: '1' }]);
    for (const [action, expected] of [
      ['undo', [7]],
      ['undo', [7, 9]],
      ['redo', [7]],
      ['undo', [7, 9]],
      ['undo', [5, 9]],
      ['undo', [5]],
      ['undo', []],
    ] as const) {
      await controller[action]();
      expect(moments()).toEqual(expected);
    }
    expect(await controller.undo()).toMatchObject({ ok: false });
    await controller.redo();
    expect(moments()).toEqual([5]);
    await moveCommand(controller, 0, -S);
    expect(moments()).toEqual([0]);
    expect(await controller.redo()).toMatchObject({ ok: false });
    expect(await editCommand(controller, 0, 0, 'explode')).toMatchObject({ ok: false });
    expect(await removeCommand(controller, 7)).toMatchObject({ ok: false });
  });

  it('the cursor stays where it was after a change', async () => {
    const { controller, store } = await loadedTestPage();
    await controller.seek(5 * S);
    await controller.act(KILL);
    await controller.seek(9 * S);
    await moveCommand(controller, 0, 2 * S);
    expect(store.getState().cursor).toBe(9 * S);
  });
});
