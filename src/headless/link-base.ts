/** Where `npm start` serves the page. */
export const DEFAULT_BASE = 'http://localhost:4173/';

/** What a link begins with: an address without its fragment. */
export function baseOf(address: string | null): string {
  return (address ?? DEFAULT_BASE).replace(/#.*$/s, '');
}
