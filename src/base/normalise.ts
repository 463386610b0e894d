/**
 * An object whose layout depends on its history normalises that layout before it is serialised. Two nearly equal states then have
 * nearly equal bytes. Its contents must not change.
 */
export const NORMALISE = Symbol('settle');

export interface Normalisable {
  [NORMALISE](): void;
}
