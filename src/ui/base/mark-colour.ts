import type { TimeAxisMark } from '../../model/series.ts';
import type { Palette } from '../theme/palette.ts';

/** Returns the colour of a kind of timeline mark: a violation, trouble, a return to health, or anything else. */
export function timelineMarkColour(kind: TimeAxisMark['kind'], colours: Palette): string {
  switch (kind) {
    case 'violation':
      return colours.bad;
    case 'fault':
    case 'refused':
    case 'outage':
      return colours.warn;
    case 'heal':
    case 'drained':
      return colours.ok;
    default:
      return colours.ink2;
  }
}
