import { expect, test } from 'vitest';
import { must } from '../base/assert.ts';
import { ok } from '../base/result.ts';
import { libraryDoc } from '../scenario/library/index.ts';
import { historyOf } from '../ui/state/history.ts';
import { createUiStore } from '../ui/state/store.ts';
import { AddressBar } from './address-bar.ts';

/** An address bar in a tab that has opened `#/one-write`. */
function openTab(isEmbedded = false) {
  const location = { href: '#/one-write' };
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
  const store = createUiStore();
  const bar = new AddressBar(store, () => Promise.resolve(ok('#/one-write?t=1s')), isEmbedded, {
    location,
    history,
  });
  const open = (fragment: string) => bar.open(() => Promise.resolve(), fragment);
  return { bar, store, open, location, earlier };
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
])('opening %s twice adds %i to the history', async (fragment, added) => {
  const { open, earlier } = openTab();
  await open(fragment);
  await open(fragment);
  expect(earlier).toHaveLength(added);
});

test('after a return to the place before, Back leads to the one that was left', async () => {
  const { bar, open, earlier } = openTab();
  await open('#/one-write?hunt');
  await bar.remember();
  expect(earlier).toEqual(['#/one-write', '#/one-write?hunt']);
});

test('an embed adds nothing to the history of its host', async () => {
  const { open, earlier, location } = openTab(true);
  await open('#/first-light');
  expect([...earlier, location.href]).toEqual(['#/first-light']);
});

const CRASH = { kind: 'ended', error: 'ended', link: '', keyframeAt: 0 } as const;

test.each([
  ['opened', true, () => Promise.resolve(null)],
  ['threw', false, () => Promise.reject(new Error('not fetched'))],
  ['crashed', false, () => Promise.resolve(CRASH)],
])('an address that %s keeps the page’s run as its visit: %s', async (_name, isKept, crashOf) => {
  const { bar, store } = openTab();
  const story = must(libraryDoc('one-write'), 'the story');
  store.setState({ history: historyOf(story, story) });
  await Promise.allSettled([bar.open(async () => store.setState({ crash: await crashOf() }), '#/txn-bank')]);
  expect(await bar.open((visit) => Promise.resolve(visit !== null))).toBe(isKept);
});
