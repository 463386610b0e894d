import { RAW_IDS, type Names } from '../names.ts';

/**
 * A message of the engine, as data: its id followed by its parameters. It is hashed, stored and sent like any other list, and each language
 * formats it as its own text.
 *
 *    ['held.memory-lock', 'k7', 4, 2, 1200]
 *        ├─ English ─▶ memory lock of key "k7" in Region 4 on store 2, in flight for 1.20 ms
 *        └─ 中文 ─────▶ store 2 上 Region 4 中 key "k7" 的内存锁，已持有 1.20 ms
 *
 * `M` lists the messages of an area with their parameters: numbers, strings, null, other statements, and lists of these.
 */
export type StatementOf<M> = {
  readonly [K in keyof M]: readonly [K, ...Extract<M[K], readonly unknown[]>];
}[keyof M];

/** A message's text. If it names a process, a zone or a timestamp, it is a function of the formatter that writes those names. */
export type MessageText = string | ((names: Names) => string);

/** One language's texts for the messages `M`: a string, or a function that formats the message's parameters. */
export type TranslationsFor<M> = {
  readonly [K in keyof M]: M[K] extends readonly []
    ? string | (() => MessageText)
    : (...about: InWords<Extract<M[K], readonly unknown[]>>) => MessageText;
};

/** Infers the types of a group of messages from their English texts. A parameter that takes any string also takes a nested message. */
export type SentencesOf<W> = {
  [K in keyof W]: W[K] extends (...about: infer P) => MessageText ? OrStatements<P> : [];
};

type OrStatements<P> = { [I in keyof P]: string extends P[I] ? P[I] | AnyStatement : P[I] };

/** A message's parameters as its formatter receives them, with nested messages already formatted as text. */
type InWords<P extends readonly unknown[]> = { [I in keyof P]: WithStatementsFormatted<P[I]> };

/** The type of a value after the translatable messages in it have been formatted as text. */
export type WithStatementsFormatted<V> = V extends AnyStatement
  ? string
  : V extends readonly AnyStatement[]
    ? readonly string[]
    : V;

export type AnyStatement = readonly [string, ...unknown[]];

/** One language's message texts by id, as far as they have been loaded. */
export type MessageTexts = Readonly<Record<string, string | ((...about: never[]) => MessageText)>>;

/** Formats a message id with its parameters as text in one language. Without `names`, the text has the raw IDs that scripts get. */
export function formatStatement([id, ...about]: AnyStatement, words: MessageTexts, names = RAW_IDS): string {
  const translation = words[id];
  // Show the message's id if its text has not been loaded yet.
  if (typeof translation !== 'function') return translation ?? id;
  const formatSentence = translation as (...parameters: readonly unknown[]) => MessageText;
  const text = formatSentence(...about.map((each) => putEach(each, words, names)));
  return typeof text === 'function' ? text(names) : text;
}

/** Formats a chain of causes, outermost first, joined by arrows. */
export function formatCauseChain(
  causes: readonly AnyStatement[],
  words: MessageTexts,
  names = RAW_IDS,
): string {
  return causes.map((cause) => formatStatement(cause, words, names)).join(' ← ');
}

function putEach(value: unknown, words: MessageTexts, names: Names): unknown {
  if (!Array.isArray(value)) return value;
  return isStatement(value)
    ? formatStatement(value, words, names)
    : value.map((each) => putEach(each, words, names));
}

export function isStatement(value: readonly unknown[]): value is AnyStatement {
  return typeof value[0] === 'string';
}
