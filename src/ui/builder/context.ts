import { createContext, useContext } from 'react';
import { useStore } from 'zustand';
import { must } from '../../base/assert.ts';
import { useUi } from '../state/context.ts';
import { builderMomentOf } from '../state/screen.ts';
import type { BuilderSession } from './session.ts';

export const BuilderContext = createContext<BuilderSession | null>(null);

/** Returns the user's document, the time up to which the builder previews it, and that run's measurements so far. */
export function useBuilder() {
  const session = must(useContext(BuilderContext), 'the builder');
  const { scenario, moment } = useUi(({ history, screen }) => {
    const { document } = must(history, 'an open run').present;
    return { scenario: document, moment: builderMomentOf(screen, document) };
  });
  const { partial, ...state } = useStore(session.store);
  const runs = partial === null ? state : { ...state, drawn: partial, former: null };
  const isStale = state.isRunning && (partial?.scenario !== scenario || partial.moment !== moment);
  return { ...runs, isStale, scenario, moment, session };
}
