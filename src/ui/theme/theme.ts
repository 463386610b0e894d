import { browserStorage } from '../storage/storage.ts';

/** The page's colour themes. `contrast` is black on white, with every line strong. */
export const THEMES = ['light', 'dark', 'contrast'] as const;
export type Theme = (typeof THEMES)[number];
/** The theme that the user chose; `system` follows the operating system. */
export type ThemeChoice = 'system' | Theme;

/** The theme choices, in the order in which the page offers them. */
export const THEME_CHOICES: readonly ThemeChoice[] = ['system', ...THEMES];

const STORAGE_KEY = 'raftide.theme';
const DARK = '(prefers-color-scheme: dark)';
const CONTRAST = '(prefers-contrast: more)';

export function storedThemeChoice(): ThemeChoice {
  return themeNamed(browserStorage.get(STORAGE_KEY)) ?? 'system';
}

export function storeThemeChoice(choice: ThemeChoice): void {
  browserStorage.set(STORAGE_KEY, choice === 'system' ? null : choice);
}

export function resolveTheme(choice: ThemeChoice): Theme {
  if (choice !== 'system') return choice;
  if (matchMedia(CONTRAST).matches) return 'contrast';
  return matchMedia(DARK).matches ? 'dark' : 'light';
}

/** The theme of this name; null when there is none. */
export function themeNamed(name: string | null): Theme | null {
  return THEMES.find((theme) => theme === name) ?? null;
}

/** Calls `changed` whenever the operating system's theme preference changes. Returns a function that unsubscribes. */
export function watchSystemTheme(changed: () => void): () => void {
  const queries = [matchMedia(DARK), matchMedia(CONTRAST)];
  for (const query of queries) query.addEventListener('change', changed);
  return () => {
    for (const query of queries) query.removeEventListener('change', changed);
  };
}

const REDUCED = '(prefers-reduced-motion: reduce)';

export function prefersReducedMotion(): boolean {
  return matchMedia(REDUCED).matches;
}

export function watchReducedMotion(changed: (reduced: boolean) => void): () => void {
  const query = matchMedia(REDUCED);
  const listener = () => changed(query.matches);
  query.addEventListener('change', listener);
  return () => query.removeEventListener('change', listener);
}
