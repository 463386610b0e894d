import { useSyncExternalStore } from 'react';
import { tabStorage } from '../storage/storage.ts';

/**
 * The storage prefix of drafts: text that was typed but is not yet in the run. Drafts last as long as the tab, and belong to one run: they
 * survive reloads, switches of the bottom panel's tab, and a return with Back.
 */

const STORAGE_KEY_PREFIX = 'raftide.draft/';
const drafts = new Map<string, string | null>();
const listeners = new Set<() => void>();

export function getDraftText(key: string): string | null {
  if (!drafts.has(key)) drafts.set(key, tabStorage.get(STORAGE_KEY_PREFIX + key));
  return drafts.get(key) ?? null;
}

export function setDraftText(key: string, text: string | null): void {
  drafts.set(key, text);
  tabStorage.set(STORAGE_KEY_PREFIX + key, text);
  for (const listener of listeners) listener();
}

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  return () => void listeners.delete(listener);
}

export function useDraftText(key: string): string | null {
  return useSyncExternalStore(subscribe, () => getDraftText(key));
}
