/** Matches search words against a text, ignoring case and whether a term is written `ReadIndex`, `read-index` or `read index`. */

export interface Searchable {
  /** The text in lower case, without spaces and punctuation. */
  readonly letters: string;
  /** The positions in `letters` at which a word begins, and the one at which the last word ends. */
  readonly edges: ReadonlySet<number>;
}

const NO_LETTER = /[^\p{L}\p{N}]+/u;
/** Matches word boundaries without a separator: in camel case, and at each Chinese character, since Chinese has no spaces. */
const INNER_EDGE = /(?<=\p{Ll})(?=\p{Lu})|(?=\p{Script=Han})|(?<=\p{Script=Han})/u;
/** The length from which a query word may match across a word boundary. If shorter ones could, "API" would find "a pipeline". */
const RUNS_ON_FROM = 6;

/** Matches the suffix that stemming removes, including a doubled letter as in "splitting". */
const WORD_SUFFIX_PATTERN = /(?:(?<=([bdgmnpt]))\1)?(?:ing|ed|ions?|e?s|al|ment|cy|ure)$/;
const SHORTEST_STEM = 4;

/** Groups of words that other systems and manuals use for the same thing. */
const SYNONYMS: readonly (readonly string[])[] = [
  ['node', 'store', 'server', 'machine', 'instance'],
  ['zone', 'az', 'datacenter', 'datacentre', 'dc'],
  ['region', 'shard', 'sharding'],
  ['replica', 'peer'],
  ['transaction', 'txn'],
  ['timestamp', 'ts'],
  ['dead', 'dies', 'down', 'crash', 'crashes', 'killed', 'failure', 'outage'],
  ['lag', 'delay', 'staleness'],
  ['cross', 'inter'],
];

export function toSearchableText(text: string): Searchable {
  const wordBoundaries = new Set([0]);
  let letters = '';
  for (const word of text.split(NO_LETTER).flatMap((each) => each.split(INNER_EDGE))) {
    letters += word.toLowerCase();
    wordBoundaries.add(letters.length);
  }
  return { letters, edges: wordBoundaries };
}

/** Splits a query into words. A run of Chinese characters is one word, separate from adjacent Latin letters. */
export function wordsOf(query: string): readonly string[] {
  return query.toLowerCase().match(/\p{Script=Han}+|(?:(?!\p{Script=Han})[\p{L}\p{N}])+/gu) ?? [];
}

export function wordsIn({ letters, edges }: Searchable): string[] {
  const positions = [...edges];
  return positions.slice(1).map((end, i) => letters.slice(positions[i], end));
}

export function hasWholeWord(text: Searchable, word: string): boolean {
  return startsOf(text, word).some((start) => text.edges.has(start + word.length));
}

/**
 * True if the text has a word that begins with `word`; matching inside words would let "DR" find every "address". A plural also finds its
 * singular.
 */
export function hasWordPrefix(text: Searchable, word: string): boolean {
  const isPlural = word.length > 3 && word.endsWith('s');
  return (
    hasWholeWord(text, word) ||
    (isPlural && hasWholeWord(text, word.slice(0, -1))) ||
    startsOf(text, word).some((start) => word.length >= RUNS_ON_FROM || isInOneWord(text, start, word.length))
  );
}

/** True if the text has the word, another form of it, or a synonym. */
export function hasSimilarWord(text: Searchable, word: string): boolean {
  const stem = word.replace(WORD_SUFFIX_PATTERN, '');
  return (
    hasWordPrefix(text, word) ||
    (stem.length >= SHORTEST_STEM && hasWordPrefix(text, stem)) ||
    (SYNONYMS.find((same) => same.includes(word))?.some((each) => hasWholeWord(text, each)) ?? false)
  );
}

function startsOf({ letters, edges }: Searchable, word: string): readonly number[] {
  const startIndexes: number[] = [];
  for (let index = letters.indexOf(word); index >= 0; index = letters.indexOf(word, index + 1))
    if (edges.has(index)) startIndexes.push(index);
  return startIndexes;
}

function isInOneWord({ edges }: Searchable, start: number, length: number): boolean {
  for (let offset = start + 1; offset < start + length; offset++) if (edges.has(offset)) return false;
  return true;
}
