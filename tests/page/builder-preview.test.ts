import { expect, test } from 'vitest';
import { US_PER_S } from '../../src/model/time.ts';
import { openBuilder } from '../../src/ui/state/navigate.ts';
import { openTab } from './tab.ts';

const MOMENT_US = 6 * US_PER_S;

test('a dialog that opens during the preview stays open, and the preview keeps its length', async () => {
  const tab = await openTab('#/first-light?t=0s');
  const { document } = tab.state.history?.present ?? {};
  let pausedAt = Infinity;
  const unsubscribe = tab.store.subscribe(({ pendingSeek }) => {
    if (pendingSeek === null) return;
    unsubscribe();
    pausedAt = pendingSeek.at;
    tab.controller.pause();
    tab.store.setState({ dialog: 'author' });
  });
  openBuilder(tab.store, 'open-run', MOMENT_US);
  await tab.settled();
  expect(pausedAt).toBeLessThan(MOMENT_US);
  expect(tab.state).toMatchObject({ dialog: 'author', cursor: MOMENT_US, screen: { moment: MOMENT_US } });
  expect(tab.state.history?.present.document).toBe(document);
});

test('a link to the builder shows the builder before the preview is computed', async () => {
  const tab = await openTab('#/first-light?t=0s');
  const computedWhenShown: number[] = [];
  tab.store.subscribe(({ screen, newest }) => {
    if (screen.kind === 'builder' && screen.from !== 'address') computedWhenShown.push(newest);
  });
  await tab.opener.openAddress('#/a-store-dies?t=6s&edit');
  await tab.settled();
  expect([computedWhenShown[0], tab.state.cursor]).toEqual([0, MOMENT_US]);
});
