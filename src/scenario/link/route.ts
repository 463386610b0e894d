import { isReleaseName } from '../../model/release.ts';
import { fragmentOf } from './pasted.ts';

/** The first word of an address that is not a run's. No story may have one of these as its id. */
export const SCREEN_WORDS = ['course', 'new', 'layouts', 'hunt', 'design', 'explain'] as const;

/** An address split into its parts. That takes neither the library nor the codec, so the page knows it at once. */
export interface Route {
  /** `home`: the address names nothing. */
  readonly kind: (typeof SCREEN_WORDS)[number] | 'run' | 'home';
  /** What follows a screen's word, or the whole path of a run. */
  readonly path: string;
  readonly params: readonly Param[];
}

export type Param = readonly [name: string, value: string];

/** Takes a whole address or the part from `#` on, as people paste it. Null when the text is no link. */
export function routeOf(text: string): Route | null {
  const fragment = fragmentOf(text);
  if (fragment === null) return null;
  const [path = '', ...search] = fragment.split('?');
  const params = splitParams(search.join('?'));
  const [first, ...rest] = path.replace(/\/$/, '').split('/');
  const kind = SCREEN_WORDS.find((word) => word === first);
  if (kind !== undefined) return { kind, path: rest.join('/'), params };
  return { kind: path === '' ? 'home' : 'run', path, params };
}

/** Of a repeated parameter, the last one counts. */
export function paramOf(params: readonly Param[], name: string): string | undefined {
  return params.findLast(([each]) => each === name)?.[1];
}

/** Undefined if the parameters name no release, or a malformed one. */
export function releaseIn(params: readonly Param[]): string | undefined {
  const release = paramOf(params, 'r');
  return release !== undefined && isReleaseName(release) ? release : undefined;
}

/** `a=1&b` as names with their unescaped values. */
export function splitParams(search: string): Param[] {
  return search
    .split('&')
    .filter((part) => part !== '')
    .map((part) => {
      const [name = '', ...value] = part.split('=');
      return [name, unescapeParam(value.join('='))];
    });
}

export function query(params: readonly string[]): string {
  return params.length === 0 ? '' : `?${params.join('&')}`;
}

/** Mail and chat programs like to escape `:` and `@`; anything malformed is left for the check that follows. */
function unescapeParam(text: string): string {
  return text.replaceAll(/%([0-7][0-9A-Fa-f])/g, (_, hex: string) =>
    String.fromCharCode(Number.parseInt(hex, 16)),
  );
}
