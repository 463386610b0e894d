import { searchFields } from '../../scenario/trade-off/fields.ts';
import { type CommandPaletteRow, searchTextOfPaletteRow } from './palette-rows.ts';

const SETTINGS_SHOWN_MAX = 5;

const wordsOf = (text: string): string[] =>
  text.match(/\d+|\p{Script=Han}|[^\s\d\p{P}\p{S}\p{Script=Han}]+/gu) ?? [];

/** Lowercases the search text, and accepts "zone 2" for "AZ 2" and "move leader" for "transfer leader". */
const normalizeQuery = (sought: string): string =>
  sought
    .trim()
    .toLowerCase()
    .replaceAll(/\bzone(?= \d)|(?<=\d )zone\b/g, 'az')
    .replace(/^move leader\b/, 'transfer leader');

/** A number or a single letter names a target, such as store 1 or capture A. */
const isTarget = (word: string): boolean => /^(\d+|[a-z])$/.test(word);

/** The id of an entity in a text: in "to store 2", the name is "2", the noun "store" and the preposition "to". */
interface Target {
  readonly name: string;
  readonly noun: string | undefined;
  readonly preposition: string | undefined;
}

const prepositionOf = (word = '') => ['from', 'to', 'into'].find((each) => each === word);

/** Returns the entities, such as "store 2", in a palette row's label or hint. A remark in brackets, such as "(3 processes)", is skipped. */
function targetsOfRow(text: string): Target[] {
  const words = wordsOf(text.replaceAll(/[(（][^)）]*[)）]/g, ''));
  return words.flatMap((name, i) =>
    isTarget(name) ? { name, noun: words[i - 1], preposition: prepositionOf(words[i - 2]) } : [],
  );
}

const isNumber = ({ name }: Pick<Target, 'name'>): boolean => /^\d/.test(name);

/**
 * Finds the ids of entities in the search words. An id belongs to the noun before it ("store 2"), or else to a noun after it that has no
 * id.
 */
function typedTargets(words: readonly string[], nouns: readonly string[]): Target[] {
  const asNoun = (word?: string) =>
    word !== undefined && !isTarget(word) && nouns.some((noun) => noun.startsWith(word)) ? word : undefined;
  return words.flatMap((name, i) => {
    if (!isTarget(name)) return [];
    const next = isNumber({ name }) && !isTarget(words[i + 2] ?? '') ? asNoun(words[i + 1]) : undefined;
    return { name, noun: asNoun(words[i - 1]) ?? next, preposition: prepositionOf(words[i - 2]) };
  });
}

/**
 * Scores how well the entities in the search text match those in a palette row: 1 if each is the row's next entity with that noun, 0.5 if
 * it is a later one, and 0 if the row lacks it. Ids typed without a noun are matched with the row's remaining entities, in order.
 */
function targetScore(ofRow: readonly Target[], typed: readonly Target[]): number {
  const left = new Set(ofRow);
  let score = 1;
  for (const { name, noun = '', preposition } of typed.filter((each) => each.noun !== undefined)) {
    const ofNoun = [...left].filter((each) => each.noun?.startsWith(noun));
    const marked = ofNoun.filter((each) => preposition !== undefined && each.preposition === preposition);
    const candidates = marked.length > 0 ? marked : ofNoun;
    const found = candidates.find((each) => each.name === name);
    if (found === undefined) return 0;
    if (found !== candidates[0]) score = 0.5;
    left.delete(found);
  }
  for (const target of typed.filter(({ noun }) => noun === undefined)) {
    const next = left.values().find((each) => isNumber(each) === isNumber(target));
    if (next?.name !== target.name) return 0;
    left.delete(next);
  }
  return score;
}

/** Returns the words that stand before a number in some row, such as "store" and "zone", and "capture", which takes a letter. */
function nounsOf(values: readonly string[]): string[] {
  const targets = values.flatMap((value) => value.toLowerCase().split('\t', 2).flatMap(targetsOfRow));
  return [...new Set(['capture', ...targets.filter(isNumber).flatMap(({ noun }) => noun ?? [])])];
}

/**
 * Scores a palette row against the search text, from 0 (no match) to 1 (best). `value` is the row's label, its hint and its extra search
 * terms, with a tab between them. `nouns` are those of all rows.
 */
export function paletteMatchScore(value: string, sought: string, nouns = nounsOf([value])): number {
  const text = value.toLowerCase();
  const query = normalizeQuery(sought);
  const [label = '', hint = ''] = text.split('\t');
  if (query === '' || label === query) return 1;
  const ofWords = wordScore(label, text, query);
  if (ofWords === 0) return 0;
  const queryWords = wordsOf(query);
  // A single letter at the end may also be the start of the label's next word, which is still being typed.
  const endsMidWord = /[a-z]$/.test(query) && ` ${label}`.includes(` ${query}`);
  const targets = typedTargets(
    queryWords.slice(0, endsMidWord && isTarget(queryWords.at(-1) ?? '') ? -1 : undefined),
    nouns,
  );
  const ofTargets = Math.max(...[label, hint].map((each) => targetScore(targetsOfRow(each), targets)));
  return ofTargets * ofWords;
}

function wordScore(label: string, text: string, query: string): number {
  if (label.startsWith(query)) return 0.95;
  if (` ${label}`.includes(` ${query}`)) return 0.9;
  if (label.includes(query)) return 0.8;
  // Match the search terms in any order, and also in the extra terms after the label. Scattered letters do not match.
  const parts = query.split(/\s+/);
  if (parts.every((part) => label.includes(part))) return 0.6;
  return parts.every((part) => text.includes(part)) ? 0.4 : 0;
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
  // Replace the numbers before looking for nouns: a large cluster has thousands of rows that differ only in their numbers.
  const nouns = nounsOf([
    ...new Set(commands.map((row) => searchTextOfPaletteRow(row).replaceAll(/\d+/g, '1'))),
  ]);
  const rankedRows = commands
    .map((row) => ({ row, score: paletteMatchScore(searchTextOfPaletteRow(row), sought, nouns) }))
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
 * True if the best matching palette row may be preselected, so that Enter runs it. Opening a story replaces the run, and almost any words
 * find one, so the search text must be its title or id. A setting must match by its name or path, not by its description.
 */
export function isMeant({ group, words, hint, setting }: CommandPaletteRow, sought: string): boolean {
  if (setting !== undefined)
    return searchFields([{ ...setting.field, meaning: '' }], sought, () => setting.name).length > 0;
  const query = normalizeQuery(sought);
  return group !== 'stories' || query === hint || query === words.toLowerCase();
}
