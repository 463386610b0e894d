import { searchFields } from '../../scenario/trade-off/fields.ts';
import { type CommandPaletteRow, searchTextOfPaletteRow } from './palette-rows.ts';

const SETTINGS_SHOWN_MAX = 5;

const wordsOf = (text: string): string[] =>
  text.match(/\d+|\p{Script=Han}|[^\s\d\p{P}\p{S}\p{Script=Han}]+/gu) ?? [];

/** A number or a single letter names a target, such as store 1 or capture A. */
const isTarget = (word: string): boolean => /^(\d+|[a-z])$/.test(word);

/**
 * Scores a palette row against the search text, from 0 (no match) to 1 (best). `value` is the row's label, its hint and its extra search
 * terms, with a tab between them.
 */
export function paletteMatchScore(value: string, sought: string): number {
  const text = value.toLowerCase();
  const query = sought.trim().toLowerCase();
  const [label = '', hint = ''] = text.split('\t');
  if (query === '' || label === query) return 1;
  const queryWords = wordsOf(query);
  // A single letter at the end may also be the start of the label's next word, which is still being typed.
  const endsMidWord = /[a-z]$/.test(query) && ` ${label}`.includes(` ${query}`);
  const targets = queryWords.slice(0, endsMidWord ? -1 : undefined).filter(isTarget);
  if (![label, hint].some((each) => hasInOrder(wordsOf(each), targets))) return 0;
  if (label.startsWith(query)) return 0.95;
  if (` ${label}`.includes(` ${query}`)) return 0.9;
  if (label.includes(query)) return 0.8;
  // Match the search terms in any order, and also in the extra terms after the label. Scattered letters do not match.
  const parts = query.split(/\s+/);
  if (parts.every((part) => label.includes(part))) return 0.6;
  return parts.every((part) => text.includes(part)) ? 0.4 : 0;
}

function hasInOrder(words: readonly string[], wanted: readonly string[]): boolean {
  return words.reduce((found, word) => (word === wanted[found] ? found + 1 : found), 0) === wanted.length;
}

/**
 * Returns the rows that match the search text, best first, so that Enter takes the row that was meant. `stories` are the ids that the
 * library's search has found, best first. They come last, after the settings.
 */
export function rankPaletteRows(
  rows: readonly CommandPaletteRow[],
  sought: string,
  stories: readonly string[],
): CommandPaletteRow[] {
  const [commands, library] = [
    rows.filter(({ group }) => group !== 'stories' && group !== 'settings'),
    rows.filter(({ group }) => group === 'stories'),
  ];
  if (sought.trim() === '')
    return [...commands.filter(({ isRedundant }) => isRedundant !== true), ...library];
  const rankedRows = commands
    .map((row) => ({ row, score: paletteMatchScore(searchTextOfPaletteRow(row), sought) }))
    .filter(({ score }) => score > 0)
    .sort((a, b) => b.score - a.score || Number(a.row.impossible !== '') - Number(b.row.impossible !== ''))
    .map(({ row }) => row);
  const storyRows = stories.flatMap((id) => library.filter(({ hint }) => hint === id));
  const settingRows = storyRows.some((row) => isMeant(row, sought)) ? [] : searchSettingRows(rows, sought);
  return [...rankedRows, ...settingRows, ...storyRows];
}

function searchSettingRows(rows: readonly CommandPaletteRow[], sought: string): CommandPaletteRow[] {
  const rowByPath = new Map(rows.flatMap((row) => (row.setting ? [[row.setting.field.path, row]] : [])));
  const fields = rows.flatMap(({ setting }) => setting?.field ?? []);
  return searchFields(fields, sought, (path) => rowByPath.get(path)?.setting?.name ?? '')
    .slice(0, SETTINGS_SHOWN_MAX)
    .flatMap(({ path }) => rowByPath.get(path) ?? []);
}

/**
 * True if Enter may take the best row unasked. A story replaces the run, and the library's search finds one for almost any words, so the
 * text must be its title or id. A setting must be found by its name or path, not by its description.
 */
export function isMeant({ group, words, hint, setting }: CommandPaletteRow, sought: string): boolean {
  if (setting !== undefined)
    return searchFields([{ ...setting.field, meaning: '' }], sought, () => setting.name).length > 0;
  const query = sought.trim().toLowerCase();
  return group !== 'stories' || query === hint || query === words.toLowerCase();
}
