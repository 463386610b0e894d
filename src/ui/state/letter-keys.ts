import type { UiStore } from './store.ts';

const KEY = 'raftide.letter-keys';

export function storedLetterKeys(): boolean {
  try {
    return localStorage.getItem(KEY) !== 'off';
  } catch {
    // Storage may be forbidden, as in an embed. The choice then lasts as long as the page.
    return true;
  }
}

export function switchLetterKeys(store: UiStore, hasLetterKeys: boolean): void {
  store.setState({ hasLetterKeys });
  try {
    localStorage.setItem(KEY, hasLetterKeys ? 'on' : 'off');
  } catch {
    // As above.
  }
}
