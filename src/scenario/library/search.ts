import { ACTIONS } from '../actions/index.ts';
import type { ActionSpec } from '../actions/index.ts';
import type { ScenarioDoc } from '../document/document.ts';
import { nearestSpellings } from '../nearest-spelling.ts';
import { RULES } from '../rules/index.ts';
import type { RuleSpec } from '../rules/index.ts';
import { CATALOGUE, STORY_TOPIC_NAMES } from './catalogue.ts';
import type { StoryListing } from './catalogue.ts';
import { publishedDesignOfStory, PUBLISHED_DESIGNS } from './designs.ts';
import { libraryDoc } from './index.ts';
import { keywordsOf, TOPIC_KEYWORDS } from './keywords.ts';
import { bugsOf } from './known-bugs.ts';
import {
  hasWordPrefix,
  hasSimilarWord,
  hasWholeWord,
  toSearchableText,
  wordsIn,
  wordsOf,
} from './text-match.ts';
import type { Searchable } from './text-match.ts';

/** A result of the search for built-in scenarios, which the gallery, the command palette and `raftide list WORDS` share. */

export interface StoryMatch extends StoryListing {
  readonly story: ScenarioDoc;
  /** The keyword, bug report, protocol rule or corrected spelling through which the search found the story; null if its own text or its topic matched. */
  readonly by: string | null;
  /** True if no story has all words of the query, and this one has some of them. */
  readonly isPartial: boolean;
}

/** The stories' texts in another language, which are searched as well as the English. */
export interface Translation {
  story(id: string, text: string): string;
  rule(rule: RuleSpec): string;
  /** Returns the translated names of the story's topic and design. */
  headings(listing: StoryListing): readonly string[];
  /** Returns the translations of a keyword. They count as much as the keyword. */
  keyword?(keyword: string): readonly string[];
}

const ENGLISH: Translation = { story: (_, text) => text, rule: ({ words }) => words, headings: () => [] };

interface Text extends Searchable {
  readonly by: string | null;
  /** True if this searchable text is a story id or an issue number. A query that matches the whole text ranks the story first. */
  readonly isName: boolean;
}

interface Entry extends StoryListing {
  readonly story: ScenarioDoc;
  /** The story's searchable texts, grouped from the most to the least important kind. */
  readonly tiers: readonly (readonly Text[])[];
}

interface Match {
  readonly entry: Entry;
  /** The rank of the match; lower is better. */
  readonly rank: number;
  readonly by: string | null;
}

/** Stop words, which nearly every story contains. */
const STOP_WORDS = new Set([
  'a',
  'an',
  'and',
  'by',
  'for',
  'from',
  'in',
  'is',
  'of',
  'on',
  'the',
  'to',
  'with',
]);
/** A shorter word is one letter away from too many others to be corrected. */
const CORRECTED_LETTERS_MIN = 5;
const ISSUE_REF_PATTERN = /[\w-]+#\d+/g;
const ISSUE_URL = /^\S*github\.com\/[\w-]+\/([\w-]+)\/(?:issues|pull)\/(\d+)\S*$/;
/** Matches a query that is one issue number or rule id, which must not be split into words. */
const ONE_TERM = /^(?:\S+#\d+|r-\S+)$/i;

/**
 * Indexes the library once, and returns a search function. That returns the stories that have all words of a query, best first, or else
 * those that have some. If there are none, it corrects the spelling. For an empty query it returns the whole catalogue.
 */
export function storySearch(translation: Translation = ENGLISH): (query: string) => readonly StoryMatch[] {
  const entries = CATALOGUE.flatMap((listing): Entry[] => {
    const story = libraryDoc(listing.id);
    return story === null ? [] : [{ ...listing, story, tiers: tiersOf(listing, story, translation) }];
  });
  return (query) => {
    const normalizedQuery = query.trim().replace(ISSUE_URL, '$1#$2');
    const words = ONE_TERM.test(normalizedQuery)
      ? [wordsOf(normalizedQuery).join('')]
      : wordsOf(normalizedQuery);
    if (words.length === 0 && normalizedQuery !== '') return [];
    const matches = searchWords(entries, words);
    if (matches.length > 0 || ONE_TERM.test(normalizedQuery)) return matches;
    const corrected = correctSpelling(entries, words);
    return searchWords(entries, corrected).map((match) => ({
      ...match,
      by: match.by ?? corrected.join(' '),
    }));
  };
}

function searchWords(entries: readonly Entry[], words: readonly string[]): StoryMatch[] {
  const fullMatches = entries.flatMap((entry) => matchOf(entry, words) ?? []);
  const isPartial = fullMatches.length === 0;
  return (isPartial ? partialMatches(entries, words) : fullMatches)
    .toSorted((a, b) => a.rank - b.rank)
    .map(({ entry: { id, group, level, story }, by }) => ({ id, group, level, story, by, isPartial }));
}

/** Replaces each word by the word of a title or keyword that it is a misspelling of, if there is one. */
function correctSpelling(entries: readonly Entry[], words: readonly string[]): string[] {
  const vocabulary = [...new Set(entries.flatMap(({ tiers }) => tiers.slice(0, 2).flat().flatMap(wordsIn)))];
  return words.map((word) => {
    const similar = vocabulary.filter(
      (each) => each[0] === word[0] && Math.abs(each.length - word.length) <= 1,
    );
    return (word.length >= CORRECTED_LETTERS_MIN ? nearestSpellings(word, similar, 1)[0] : word) ?? word;
  });
}

/**
 * Returns the action whose multi-word id the search query spells out, such as `rollingRestart`. This finds operations that have an action
 * but no story.
 */
export function actionNamedBy(query: string): ActionSpec | undefined {
  const words = wordsOf(query).filter((word) => !STOP_WORDS.has(word));
  return ACTIONS.find(({ id }) => /[A-Z]/.test(id) && id.toLowerCase() === words.join(''));
}

function tiersOf(listing: StoryListing, story: ScenarioDoc, translation: Translation): Entry['tiers'] {
  const { id, group } = listing;
  const text = (words: string, matchLabel: string | null = null): Text => ({
    ...toSearchableText(words),
    by: matchLabel,
    isName: false,
  });
  const name = (words: string, matchLabel: string | null = words): Text => ({
    ...text(words, matchLabel),
    isName: true,
  });
  const describe = (words: string) =>
    [...new Set([words, translation.story(id, words)])].map((each) => text(each));
  const withNames = (keywords: readonly string[]) =>
    keywords.flatMap((keyword) => [keyword, ...(translation.keyword?.(keyword) ?? [])]);
  const design = publishedDesignOfStory(id);
  const source = design === undefined ? [] : [PUBLISHED_DESIGNS[design].source.name];
  const rules = RULES.filter((rule) => rule.story === id);
  const opensDesign = design !== undefined && PUBLISHED_DESIGNS[design].stories[0] === id;
  return [
    [...describe(story.title), name(id, null)],
    [...withNames(keywordsOf(id, story)), ...(opensDesign ? source : [])].map((keyword) =>
      text(keyword, keyword),
    ),
    [
      STORY_TOPIC_NAMES[group],
      ...withNames(TOPIC_KEYWORDS[group] ?? []),
      ...source,
      ...translation.headings(listing),
    ].map((each) => text(each)),
    bugsOf(id).flatMap(({ reports, happened }) => [
      ...reports.map((report) => name(report)),
      text(happened, reports.join(', ')),
    ]),
    rules.flatMap((rule) => [
      name(rule.id),
      ...(rule.source.match(ISSUE_REF_PATTERN) ?? []).map((issue) => text(issue, issue)),
      ...[...new Set([rule.words, translation.rule(rule)])].map((words) => text(words, rule.id)),
    ]),
    describe(story.shows),
    [
      ...story.beats.flatMap(({ caption }) => describe(caption)),
      ...story.rules.off.map((rule) => text(rule, rule)),
    ],
  ];
}

/** Matches a story against the words of a query; null if it lacks any of them. */
function matchOf(entry: Entry, words: readonly string[]): Match | null {
  if (words.length === 0) return { entry, rank: 0, by: null };
  const { tiers } = entry;
  const phrase = words.join('');
  const exactMatch = tiers.flat().find(({ isName, letters }) => isName && letters === phrase);
  if (exactMatch !== undefined) return { entry, rank: -1, by: exactMatch.by };
  const matchers = [
    (text: Text) => hasWholeWord(text, phrase),
    (text: Text) => hasWordPrefix(text, phrase),
    (text: Text) => words.every((word) => hasWordPrefix(text, word)),
  ];
  for (const [tier, texts] of tiers.entries())
    for (const [step, fit] of matchers.entries()) {
      const text = texts.find(fit);
      if (text !== undefined) return { entry, rank: tier + step / matchers.length, by: text.by };
    }
  // If the query's words are spread over several of the story's texts, or match only in another form, the story ranks below every match
  // within one text.
  const matchTiers = words.map((word) => tierWith(entry, word));
  if (matchTiers.includes(-1)) return null;
  return { entry, rank: matchTiers.reduce((sum, tier) => sum + tier, tiers.length), by: null };
}

/**
 * Ranks the stories that have only some of the words. A word counts for more the fewer stories have it, and the more important the text
 * that has it.
 */
function partialMatches(entries: readonly Entry[], words: readonly string[]): readonly Match[] {
  const weights = words
    .filter((word) => !STOP_WORDS.has(word))
    .map((word) => {
      const matchTiers = entries.map((entry) => tierWith(entry, word));
      const matchingStoryCount = matchTiers.filter((tier) => tier >= 0).length;
      return matchTiers.map((tier) => (tier < 0 ? 0 : 1 / Math.sqrt(matchingStoryCount * (tier + 1))));
    });
  return entries
    .map((entry, i) => ({ entry, rank: -weights.reduce((sum, each) => sum + (each[i] ?? 0), 0), by: null }))
    .filter(({ rank }) => rank < 0);
}

/** Returns the rank of the most important group of a story's texts that contains the word or a similar one; -1 if none does. */
function tierWith({ tiers }: Entry, word: string): number {
  return tiers.findIndex((texts) => texts.some((text) => hasSimilarWord(text, word)));
}
