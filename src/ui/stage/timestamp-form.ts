import { composeTs, formatShortTs, logicalOf, physicalMs, type Ts } from '../../model/ts.ts';
import { textWidth, type Font } from '../base/text-width.ts';
import { say } from '../strings/index.ts';

/**
 * Returns the longer of a timestamp's two forms that fits in `width`, or undefined if neither does. The logical part is measured as at
 * least `usualLogical`, so that the form does not change while a clock counts.
 */
export function fittingTsForm(
  ts: Ts,
  usualLogical: number,
  width: number,
  font: Font,
): ((ts: Ts) => string) | undefined {
  const widest = composeTs(physicalMs(ts), Math.max(logicalOf(ts), usualLogical));
  return [say.names.fullTs, formatShortTs].find((format) => textWidth(format(widest), font) <= width);
}
