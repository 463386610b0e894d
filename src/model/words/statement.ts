/**
 * What the engine says, as data: the name of a sentence and what it speaks of. It is hashed, kept and sent like any other list,
 * and each language makes its own words of it.
 *
 *     ['held.memory-lock', 'k7', 4, 2, 1200]
 *         ├─ English ─▶ memory lock of key "k7" in Region 4 on store 2, in flight for 1.20 ms
 *         └─ 中文 ─────▶ store 2 上 Region 4 中 key "k7" 的内存锁，已持有 1.20 ms
 *
 * `M` lists the sentences of an area with their parameters: numbers, strings, null, other statements, and lists of these.
 */
export type StatementOf<M> = {
  readonly [K in keyof M]: readonly [K, ...Extract<M[K], readonly unknown[]>];
}[keyof M];

/** A language's words for the sentences of an area: a text, or what makes one of the parameters. */
export type WordsFor<M> = {
  readonly [K in keyof M]: M[K] extends readonly []
    ? string
    : (...about: InWords<Extract<M[K], readonly unknown[]>>) => string;
};

/** The sentences of an area, inferred from its English. Where that takes any string, a statement may stand. */
export type SentencesOf<W> = {
  [K in keyof W]: W[K] extends (...about: infer P) => string ? OrStatements<P> : [];
};

type OrStatements<P> = { [I in keyof P]: string extends P[I] ? P[I] | AnyStatement : P[I] };

/** Statements among the parameters are put into words first. */
type InWords<P extends readonly unknown[]> = { [I in keyof P]: Worded<P[I]> };

/** What becomes of a value once its statements are in words. */
export type Worded<V> = V extends AnyStatement
  ? string
  : V extends readonly AnyStatement[]
    ? readonly string[]
    : V;

export type AnyStatement = readonly [string, ...unknown[]];

/** The words of a language, as far as they have been fetched. */
export type Vocabulary = Readonly<Record<string, string | ((...about: never[]) => string)>>;

/** The statement in the words of a language. */
export function put([id, ...about]: AnyStatement, words: Vocabulary): string {
  const said = words[id];
  // Words that are on their way: its name says more than nothing.
  if (typeof said !== 'function') return said ?? id;
  const make = said as (...parameters: readonly unknown[]) => string;
  return make(...about.map((each) => putEach(each, words)));
}

/** A chain of causes, the outermost first. */
export function putChain(causes: readonly AnyStatement[], words: Vocabulary): string {
  return causes.map((cause) => put(cause, words)).join(' ← ');
}

function putEach(value: unknown, words: Vocabulary): unknown {
  if (!Array.isArray(value)) return value;
  return isStatement(value) ? put(value, words) : value.map((each) => putEach(each, words));
}

export function isStatement(value: readonly unknown[]): value is AnyStatement {
  return typeof value[0] === 'string';
}
