import type { DrillWay } from '../../model/drill.ts';

/** How the line of each way is drawn. Undo and flashback reach the same state, and share one. */
export const WAY_LINES: Readonly<
  Record<DrillWay, { readonly stroke: string; readonly strokeDasharray?: string }>
> = {
  nothing: { stroke: 'var(--color-ink-3)', strokeDasharray: '3 3' },
  undo: { stroke: 'var(--color-s-2)' },
  flashback: { stroke: 'var(--color-s-2)' },
  redo: { stroke: 'var(--color-s-1)' },
  switchover: { stroke: 'none' },
};
