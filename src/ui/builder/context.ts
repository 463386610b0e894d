import { createContext, useContext } from 'react';
import { useStore } from 'zustand';
import { must } from '../../base/assert.ts';
import type { BuilderState, BuilderSession } from './session.ts';

export const BuilderContext = createContext<BuilderSession | null>(null);

export function useBuilder(): BuilderState & { readonly session: BuilderSession } {
  const session = must(useContext(BuilderContext), 'the builder');
  return { ...useStore(session.store), session };
}
