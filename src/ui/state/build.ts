import type { UiState, UiStore } from './store.ts';

/** Opens the builder. A chapter of the course and a broken twin belong to the story that is left. */
export function openBuilder(store: UiStore, from: NonNullable<UiState['building']>): void {
  store.setState({
    building: from,
    dialog: null,
    hunt: null,
    huntLeft: null,
    chapter: null,
    holdAt: null,
    breaking: null,
  });
}
