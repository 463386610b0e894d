/** Where `npm start` serves the page. */
export const DEFAULT_BASE = 'http://localhost:4173/';

/** Returns the URL that links begin with: `address` without its fragment, or the default. */
export function baseOf(address: string | null): string {
  return (address ?? DEFAULT_BASE).replace(/#.*$/s, '');
}
