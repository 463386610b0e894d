import type { UiState, UiStore } from './store.ts';

/**
 * The UI store, scoped to one run. Once that run is closed, `setState` does nothing and its listeners are removed, so late answers change
 * nothing.
 */
export interface RunStore {
  readonly signal: AbortSignal;
  getState(): UiState;
  setState(change: Partial<UiState> | ((state: UiState) => Partial<UiState>)): void;
  subscribe(listener: (state: UiState, before: UiState) => void): void;
}

export function storeScopedToSignal(signal: AbortSignal, store: UiStore): RunStore {
  return {
    signal,
    getState: store.getState,
    setState(change) {
      if (!signal.aborted) store.setState(change);
    },
    subscribe: (listener) => signal.addEventListener('abort', store.subscribe(listener)),
  };
}
