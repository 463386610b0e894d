import { globSync, readFileSync } from 'node:fs';
import { compile } from 'tailwindcss';

/** Tells the kinds of class names apart, by reading the page's style sheets. */

const ROOT = new URL('../../', import.meta.url);
const read = (file: string): string => readFileSync(new URL(file, ROOT), 'utf8');

/** The style sheets outside `theme/`, as pairs of a path and a text. */
export const FEATURE_SHEETS = globSync('src/**/*.css', { cwd: ROOT, exclude: ['src/ui/theme/*'] }).map(
  (file) => [file, read(file)] as const,
);

function classesIn(css: string): string[] {
  const selectors = css
    .replaceAll(/\/\*[^]*?\*\//g, '')
    .split(/[;}]/)
    .flatMap((part) => part.split('{').slice(0, -1));
  return selectors.flatMap((selector) => selector.match(/(?<=\.)[a-z][\w-]*/g) ?? []);
}

const TOKENS = read('src/ui/theme/tokens.css');
const SHARED_CLASSES = new Set(classesIn(TOKENS));
const FEATURE_CLASSES = new Set(FEATURE_SHEETS.flatMap(([, css]) => classesIn(css))).difference(
  SHARED_CLASSES,
);

const tailwind = await compile(
  [
    read('node_modules/tailwindcss/theme.css'),
    read('src/ui/theme/cascade.css'),
    TOKENS.replaceAll(/^@import .*/gm, ''),
    '@tailwind utilities;',
  ].join('\n'),
);
const isUtilityByName = new Map<string, boolean>();

/** True for a class that a feature's sheet names, unless it is a shared component such as `btn`. */
export const isFeatureClass = (name: string): boolean => FEATURE_CLASSES.has(name);

export function isUtility(name: string): boolean {
  if (isFeatureClass(name)) return false;
  // The compiler's output accumulates, so it grows only the first time that it sees a utility.
  return isUtilityByName.getOrInsertComputed(name, () => tailwind.build([]) !== tailwind.build([name]));
}
