import type { UiState, UiStore } from './store.ts';

/** The store as one run sees it. Once that run is left, its late answers change nothing and its listeners are gone. */
export interface RunStore {
  readonly signal: AbortSignal;
  getState(): UiState;
  setState(change: Partial<UiState> | ((state: UiState) => Partial<UiState>)): void;
  subscribe(listener: (state: UiState, before: UiState) => void): void;
}

export function storeUntil(signal: AbortSignal, store: UiStore): RunStore {
  return {
    signal,
    getState: store.getState,
    setState(change) {
      if (!signal.aborted) store.setState(change);
    },
    subscribe: (listener) => signal.addEventListener('abort', store.subscribe(listener)),
  };
}
