import type { CSSProperties } from 'react';

/** The style sheets place each part by these numbers. Rows and slots count from 0. */
export function placed(place: Readonly<Record<string, number>>): CSSProperties {
  return Object.fromEntries(Object.entries(place).map(([name, value]) => [`--${name}`, value]));
}
