import { createContext, useContext, useEffect } from 'react';
import { useStore } from 'zustand';
import { useShallow } from 'zustand/react/shallow';
import { must } from '../../base/assert.ts';
import type { Page } from './page.ts';
import type { UiState } from './store.ts';

export const PageContext = createContext<Page | null>(null);

/** The page's store, controller and actions. */
export function usePage(): Page {
  return must(useContext(PageContext), 'the page context');
}

/** Subscribes to a slice of the UI state. Never select `frame` or `cursor` here: they change sixty times a second. */
export function useUi<T>(select: (state: UiState) => T): T {
  return useStore(usePage().store, useShallow(select));
}

/** Like {@link useUi}, for whole fields of the state. */
export function useUiFields<Key extends keyof UiState>(...keys: Key[]): Pick<UiState, Key> {
  return useUi((state) => Object.fromEntries(keys.map((key) => [key, state[key]])) as Pick<UiState, Key>);
}

/** Pauses the run when the component appears. */
export function usePauseOnMount(): void {
  const { controller } = usePage();
  useEffect(() => {
    controller.pause();
  }, [controller]);
}
