import type { TimeAxisMark } from '../../model/series.ts';
import type { Palette } from '../theme/palette.ts';

/** Returns the colour of a kind of timeline mark, which is the same in every picture that shows marks. */
export function markColour(kind: TimeAxisMark['kind'], colours: Palette): string {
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
