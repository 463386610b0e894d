import type { PublishedDesignId } from '../../scenario/library/designs.ts';
import type { RefusalReason } from '../../worker/protocol.ts';
import { tell, namesOf } from '../strings/index.ts';
import type { Toast } from './run-state.ts';
import type { UiStore } from './store.ts';

/** How long a toast is shown. Some take longer to read, or ask for a decision. */
const TOAST_MS = { info: 6_000, 'side-effect': 10_000, problem: 15_000 };
const TOASTS_MAX = 4;

let nextToastId = 1;

export function showToast(
  store: UiStore,
  tone: Toast['tone'],
  text: RefusalReason,
  leadsTo?: PublishedDesignId,
): void {
  const id = nextToastId++;
  store.setState((state) => ({
    toasts: [
      ...state.toasts.slice(1 - TOASTS_MAX),
      { id, tone, text: tell(text, namesOf(state.scenario)), leadsTo },
    ],
  }));
  setTimeout(() => dismissToast(store, id), TOAST_MS[tone]);
}

export function dismissToast(store: UiStore, id: number): void {
  store.setState((state) => ({ toasts: state.toasts.filter((toast) => toast.id !== id) }));
}
