import type { CardEvent, Fork } from '../../../model/fork.ts';
import { put, type AnyStatement } from '../../../model/words/statement.ts';
import { asBalance, keyInSentence, short } from '../../base/short.ts';
import { say, spoken } from '../../strings/index.ts';
import { BOUNDARY } from '../../strings/marked.ts';
import type { Both } from '../run-both.ts';

/** The length of a workload's keys, such as `vd-t003k0000`. */
const LONG_KEY = 12;
const LETTERS = ['k', 'j', 'm', 'n', 'p', 'q', 'r', 's'];

/** Marks a key or a value in a sentence, so that {@link outsideQuotes} leaves it alone. */
const verbatim = (text: string): string => BOUNDARY + text + BOUNDARY;

/** Rewrites a sentence, apart from its keys and values, and whatever else it has in quotation marks. */
export function outsideQuotes(text: string, rewrite: (words: string) => string): string {
  return text
    .split(new RegExp(`(“?${BOUNDARY}[^]*?${BOUNDARY}”?|“[^”]*”|"(?:[^"\\\\]|\\\\.)*")`))
    .map((part, i) => (i % 2 === 0 ? rewrite(part) : part))
    .join('');
}

/** A finished sentence, without the marks of its keys and values. Its own words may have called a key a key already. */
export const unmarked = (text: string): string =>
  text.replaceAll(new RegExp(`([Kk]ey) key (?=${BOUNDARY})`, 'g'), '$1 ').replaceAll(BOUNDARY, '');

/** How one explanation quotes keys and values, so that its sentences agree. The headline comes before the fork. */
export class Quotes {
  /** A letter for each long key on a card, the harmed one first. No letter is a key of the run's commands or cards. */
  readonly letters: ReadonlyMap<string, string>;
  private readonly keys: readonly string[];
  /** The texts that the violations quote, which include their values. */
  private readonly quoted: readonly string[];
  private readonly values: readonly string[];

  constructor({ scenario, damage }: Pick<Both, 'scenario' | 'damage'>, fork: Fork | null) {
    const textsOf = (says: readonly unknown[]) => says.flat().filter((each) => typeof each === 'string');
    const events = [...(fork?.cards ?? []), ...(fork?.instead ?? [])].flatMap((card) => card.events);
    const keyOf = (each: object) => ('key' in each && typeof each.key === 'string' ? each.key : []);
    const harmed = textsOf(fork?.origin.says ?? []);
    const rows = events.flatMap((event) =>
      'keys' in event && Array.isArray(event.keys) ? textsOf(event.keys) : [],
    );
    const onCards = events.flatMap(keyOf);
    this.keys = [...new Set([...onCards, ...rows, ...scenario.commands.flatMap(keyOf)])];
    const long = new Set(
      [...harmed.filter((text) => this.keys.includes(text)), ...onCards].filter(
        (key) => key.length >= LONG_KEY,
      ),
    );
    const free = LETTERS.filter((letter) => !this.keys.includes(letter));
    this.letters = new Map([...long].slice(0, free.length).map((key, i) => [key, free[i] ?? key]));
    this.quoted = [...harmed, ...textsOf(damage.says)];
    this.values = [...this.quoted, ...events.flatMap(valuesOf)];
  }

  /** The key itself, or as much of it as a sentence has room for. */
  spelt(key: string): string {
    return keyInSentence(key, this.keys);
  }

  /** Its letter, if it has one. */
  name(key: string): string {
    return this.letters.get(key) ?? this.spelt(key);
  }

  /** A key that looks like a word is called a key. */
  key(key: string): string {
    return `${/^[a-z]+$/i.test(this.name(key)) ? 'key ' : ''}${verbatim(this.name(key))}`;
  }

  /** A key that stands before `=`, or in words that were written for the log. Only a letter is called a key there. */
  bareKey(key: string): string {
    return this.letters.has(key) ? this.key(key) : verbatim(this.spelt(key));
  }

  value(text: string | null): string {
    if (text === null) return say.breaking.nothing;
    // Two cards may show rows of one balance, but a violation that compares two rows must tell them apart.
    const compared = this.quoted.includes(text) ? this.quoted : [];
    return asBalance(text, compared) ?? `“${verbatim(short(text, this.values))}”`;
  }

  /** A violation in the words of the log, with its keys quoted. A value may equal its key, which comes first. */
  tell([id, ...about]: AnyStatement): string {
    const isKey = (part: unknown, i: number): part is string =>
      typeof part === 'string' && this.keys.includes(part) && about.indexOf(part) === i;
    return put([id, ...about.map((part, i) => (isKey(part, i) ? this.bareKey(part) : part))], spoken());
  }
}

function valuesOf(event: CardEvent): string[] {
  const values: readonly unknown[] = [
    'value' in event ? event.value : null,
    'oldValue' in event ? event.oldValue : null,
    'values' in event ? event.values : null,
  ];
  return values.flat().filter((value) => typeof value === 'string');
}
