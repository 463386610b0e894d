/**
 * An object whose layout depends on its history normalises that layout before it is serialised, so that its bytes have no
 * leftovers and compress well. Its contents must not change.
 */
export const NORMALISE_LAYOUT_METHOD = Symbol('settle');

export interface HasNormalisableLayout {
  [NORMALISE_LAYOUT_METHOD](): void;
}
