import { expect, test } from 'vitest';
import { ok } from '../base/result.ts';
import { NO_CLICKS } from '../scenario/document/authorship.ts';
import { aStoreDiesStory } from '../scenario/library/a-store-dies.ts';
import { historyOf } from '../ui/state/history.ts';
import { createUiStore } from '../ui/state/store.ts';
import { AddressBar } from './address-bar.ts';

/** An address bar in a tab that has opened `#/one-write`. */
function openTab(isEmbedded = false) {
  const location = { href: '#/one-write', reload: () => undefined };
  const earlier: string[] = [];
  const history = {
    state: null as unknown,
    replaceState(state: unknown, _title: string, href: string) {
      history.state = state;
      location.href = href;
    },
    pushState(state: unknown, title: string, href: string) {
      earlier.push(location.href);
      history.replaceState(state, title, href);
    },
  };
  const store = createUiStore({ history: historyOf({ document: aStoreDiesStory, ...NO_CLICKS }) });
  const linkOf = () => Promise.resolve(ok('#/one-write?t=1s'));
  const bar = new AddressBar({
    store,
    linkOf,
    isEmbedded,
    tab: { location, history },
    onLeave: () => undefined,
  });
  return { bar, open: (fragment: string) => bar.moveTo({ fragment }), location, earlier };
}

test.each([
  ['gets the run’s link', '#/one-write', '#/one-write?t=1s'],
  ['keeps a link that was followed while its own was made', '#/course/2', '#/course/2'],
])('the address bar %s', async (_name, meanwhile, expected) => {
  const { bar, location } = openTab();
  const written = bar.remember();
  location.href = meanwhile;
  await written;
  expect(location.href).toBe(expected);
});

test.each([
  ['#/one-write', 0],
  ['#/one-write?t=1s&look=story&r=0.4.0&fp=1a', 0],
  ['#/one-write?look=lesson', 1],
  ['#/first-light', 1],
])('opening %s twice adds %i to the history', (fragment, added) => {
  const { open, earlier } = openTab();
  open(fragment);
  open(fragment);
  expect(earlier).toHaveLength(added);
});

test('after a return to the place before, Back leads to the one that was left', async () => {
  const { bar, open, earlier } = openTab();
  open('#/one-write?hunt');
  await bar.remember();
  expect(earlier).toEqual(['#/one-write', '#/one-write?hunt']);
});

test('an embed adds nothing to the history of its host', () => {
  const { open, earlier, location } = openTab(true);
  open('#/first-light');
  expect([...earlier, location.href]).toEqual(['#/first-light']);
});
