import { useMemo } from 'react';
import type { Names } from '../../model/names.ts';
import { namesOf } from '../strings/index.ts';
import { useUi } from './context.ts';

/** Returns the formatter for the names of the open run, for a component that has no frame. */
export function useNames(): Names {
  const azs = useUi((state) => state.scenario?.cluster.azs);
  return useMemo(() => namesOf(azs === undefined ? null : { azs }), [azs]);
}
