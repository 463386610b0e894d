/** Where `npm start` serves the page. */
export const DEFAULT_BASE_URL = 'http://localhost:4173/';

/** Returns the URL that links begin with: `address` without its fragment, or the default. */
export function linkBaseUrl(address: string | null): string {
  return (address ?? DEFAULT_BASE_URL).replace(/#.*$/s, '');
}
