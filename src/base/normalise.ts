/**
 * An object whose layout depends on its history normalises that layout before it is serialised. Two nearly equal states then have
 * nearly equal bytes. Its contents must not change.
 */
export const NORMALISE_LAYOUT_METHOD = Symbol('settle');

export interface HasNormalisableLayout {
  [NORMALISE_LAYOUT_METHOD](): void;
}
