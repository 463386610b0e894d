import type { CSSProperties } from 'react';

/** Converts numbers to the CSS custom properties by which the style sheets position a part of the scene. Rows and slots count from 0. */
export function positionStyle(place: Readonly<Record<string, number>>): CSSProperties {
  return Object.fromEntries(Object.entries(place).map(([name, value]) => [`--${name}`, value]));
}
