import { isReleaseName } from '../../model/release.ts';
import { fragmentOf } from './pasted.ts';

/** The first path segments of the URLs that open a screen other than a run. No story may have one of these as its id. */
export const SCREEN_ROUTES = ['course', 'new', 'layouts', 'hunt', 'design', 'explain'] as const;

/** A URL split into its parts. Splitting needs neither the library nor the codec, so the page knows the route at once. */
export interface Route {
  /** The screen that the URL opens; `home` if its path is empty. */
  readonly kind: (typeof SCREEN_ROUTES)[number] | 'run' | 'home';
  /** The path after the screen's name, or the whole path of a run. */
  readonly path: string;
  readonly params: readonly QueryParam[];
}

export type QueryParam = readonly [name: string, value: string];

/** Parses a whole URL or its part from `#` on, as people paste it. Null if the text is not a link. */
export function routeOf(text: string): Route | null {
  const fragment = fragmentOf(text);
  if (fragment === null) return null;
  const [path = '', ...search] = fragment.split('?');
  const params = splitParams(search.join('?'));
  const [first, ...rest] = path.replace(/\/$/, '').split('/');
  const kind = SCREEN_ROUTES.find((word) => word === first);
  if (kind !== undefined) return { kind, path: rest.join('/'), params };
  return { kind: path === '' ? 'home' : 'run', path, params };
}

/** Returns the value of a link parameter. If it is repeated, the last one counts. */
export function paramOf(params: readonly QueryParam[], name: string): string | undefined {
  return params.findLast(([each]) => each === name)?.[1];
}

/** Returns the release that a link's parameters name; undefined if they name none, or a malformed one. */
export function releaseInParams(params: readonly QueryParam[]): string | undefined {
  const release = paramOf(params, 'r');
  return release !== undefined && isReleaseName(release) ? release : undefined;
}

/** Splits a query such as `a=1&b` into names and unescaped values. */
export function splitParams(search: string): QueryParam[] {
  return search
    .split('&')
    .filter((part) => part !== '')
    .map((part) => {
      const [name = '', ...value] = part.split('=');
      return [name, unescapeParam(value.join('='))];
    });
}

export function queryString(params: readonly string[]): string {
  return params.length === 0 ? '' : `?${params.join('&')}`;
}

/**
 * Decodes the percent escapes of ASCII characters, since mail and chat programs like to escape `:` and `@`. Anything else is left for later
 * validation.
 */
function unescapeParam(text: string): string {
  return text.replaceAll(/%([0-7][0-9A-Fa-f])/g, (_, hex: string) =>
    String.fromCharCode(Number.parseInt(hex, 16)),
  );
}
