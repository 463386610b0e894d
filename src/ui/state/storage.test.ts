import { afterEach, expect, test, vi } from 'vitest';
import { browserStorage, tabStorage } from '../storage/storage.ts';
import { storedLetterShortcutsOn, setLetterShortcuts } from './letter-keys.ts';
import { createUiStore } from './store.ts';

afterEach(() => void vi.unstubAllGlobals());

function stubStorage(name: 'localStorage' | 'sessionStorage'): Map<string, string> {
  const items = new Map<string, string>();
  vi.stubGlobal(name, {
    getItem: (key: string) => items.get(key) ?? null,
    setItem: (key: string, value: string) => items.set(key, value),
    removeItem: (key: string) => items.delete(key),
  });
  return items;
}

function refuse(): never {
  throw new Error('refused');
}

test.each([
  ['localStorage', browserStorage],
  ['sessionStorage', tabStorage],
] as const)('%s keeps an empty text, and null removes its key', (name, storage) => {
  const items = stubStorage(name);
  storage.set('key', '');
  expect([items.get('key'), storage.get('key')]).toEqual(['', '']);
  storage.set('key', null);
  expect([items.size, storage.get('key')]).toEqual([0, null]);
});

test('letter keys are on until they are switched off', () => {
  const store = createUiStore();
  const items = stubStorage('localStorage');
  expect(storedLetterShortcutsOn()).toBe(true);
  setLetterShortcuts(store, false);
  expect([items.get('raftide.letter-keys'), storedLetterShortcutsOn()]).toEqual(['off', false]);
  setLetterShortcuts(store, true);
  expect(storedLetterShortcutsOn()).toBe(true);
});

test.each([
  ['forbidden', refuse],
  ['full', () => ({ getItem: () => null, setItem: refuse })],
])('where storage is %s, a choice lasts as long as the page', (_, get) => {
  const store = createUiStore();
  // Stub `localStorage` first, so that the getter is removed after the test.
  stubStorage('localStorage');
  Object.defineProperty(globalThis, 'localStorage', { get });
  setLetterShortcuts(store, false);
  expect([store.getState().hasLetterKeys, storedLetterShortcutsOn()]).toEqual([false, true]);
});
