import { browserStorage } from '../storage/storage.ts';
import type { UiStore } from './store.ts';

const STORAGE_KEY = 'raftide.letter-keys';

export function storedLetterShortcutsOn(): boolean {
  return browserStorage.get(STORAGE_KEY) !== 'off';
}

export function setLetterShortcuts(store: UiStore, hasLetterKeys: boolean): void {
  store.setState({ hasLetterKeys });
  browserStorage.set(STORAGE_KEY, hasLetterKeys ? 'on' : 'off');
}
