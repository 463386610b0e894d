/**
 * Returns how long the rest of a wait for a speed limit takes at a new speed. A wait is rounded up to whole µs. That last µs is not scaled:
 * at a high speed it stands for more bytes than were ever read.
 */
export function waitAtNewSpeedUs(leftUs: number, oldBytesPerS: number, newBytesPerS: number): number {
  return leftUs <= 0 ? 0 : Math.ceil(((leftUs - 1) * oldBytesPerS) / newBytesPerS) + 1;
}
