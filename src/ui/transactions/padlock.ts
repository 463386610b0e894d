import type { Palette } from '../theme/palette.ts';

/**
 * The two SVG paths of a padlock icon, centred in a disc of radius 12. Replica cells draw them as SVG, and the resolved-ts view (tide) on
 * its canvas.
 */
export const PADLOCK_SHACKLE_PATH = 'M-3.2-1.5v-2.2a3.2 3.2 0 0 1 6.4 0v2.2';
export const PADLOCK_BODY_PATH =
  'M-4-1.5h8a1.2 1.2 0 0 1 1.2 1.2v4.8a1.2 1.2 0 0 1-1.2 1.2h-8a1.2 1.2 0 0 1-1.2-1.2v-4.8a1.2 1.2 0 0 1 1.2-1.2z';

/** Returns the colour for a transaction's colour index. `transactions.css` has the same colours, as `.txn-0` to `.txn-3`. */
export function txnColour(colour: number, { accent, warn, s4, s2 }: Palette): string {
  return [accent, warn, s4, s2][colour] ?? accent;
}
