import type { DrillRecoveryMethod } from '../../model/drill.ts';
import type { Stroke } from '../base/pen.ts';
import type { Palette } from '../theme/palette.ts';

/**
 * Returns the line style of a recovery method. Undo and flashback reach the same state, and share a style. A switchover loses nothing, and
 * has no line.
 */
export function recoveryMethodStroke(way: DrillRecoveryMethod, { ink3, s1, s2 }: Palette): Stroke {
  const colour = { nothing: ink3, undo: s2, flashback: s2, redo: s1, switchover: 'none' }[way];
  return { colour, width: 2, dashes: way === 'nothing' ? [3, 3] : [] };
}
