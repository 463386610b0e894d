/**
 * Rescales the remaining wait of throttled work to a new speed limit. The last µs is not scaled: it may come from rounding up, and at a
 * high speed would stand for more bytes than were ever read.
 */
export function waitAtNewSpeedUs(leftUs: number, oldBytesPerS: number, newBytesPerS: number): number {
  return leftUs <= 0 ? 0 : Math.ceil(((leftUs - 1) * oldBytesPerS) / newBytesPerS) + 1;
}
