import { browserStorage } from '../storage/storage.ts';
import type { UiStore } from './store.ts';

const KEY = 'raftide.letter-keys';

export function storedLetterShortcutsOn(): boolean {
  return browserStorage.get(KEY) !== 'off';
}

export function setLetterShortcuts(store: UiStore, hasLetterKeys: boolean): void {
  store.setState({ hasLetterKeys });
  browserStorage.set(KEY, hasLetterKeys ? 'on' : 'off');
}
