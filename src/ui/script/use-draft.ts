import { useSyncExternalStore } from 'react';

/** Words that were typed but are not yet in the run. They last as long as the tab, so no change of tool or story and no reload loses them. */

const PREFIX = 'raftide.draft/';
const drafts = new Map<string, string | null>();
const listeners = new Set<() => void>();

export function draftAt(key: string): string | null {
  try {
    if (!drafts.has(key)) drafts.set(key, sessionStorage.getItem(PREFIX + key));
  } catch {
    // Storage may be forbidden or full. A draft then lasts as long as the page.
  }
  return drafts.get(key) ?? null;
}

export function setDraft(key: string, text: string | null): void {
  drafts.set(key, text);
  try {
    if (text === null) sessionStorage.removeItem(PREFIX + key);
    else sessionStorage.setItem(PREFIX + key, text);
  } catch {
    // As above.
  }
  for (const listener of listeners) listener();
}

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  return () => void listeners.delete(listener);
}

export function useDraft(key: string): string | null {
  return useSyncExternalStore(subscribe, () => draftAt(key));
}
