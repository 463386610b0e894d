import type { ExplanationEvent, ForkExplanation } from '../../../model/fork.ts';
import type { Names } from '../../../model/names.ts';
import { formatStatement, type AnyStatement } from '../../../model/words/statement.ts';
import { balanceOfBankRow, keyInSentence, shortValue } from '../../base/short-text.ts';
import { say, currentVocabulary } from '../../strings/index.ts';
import type { BrokenRuleResult } from '../run-both.ts';

/** Keys at least this long are replaced by a letter. It is the length of a workload's keys, such as `vd-t003k0000`. */
const LONG_KEY = 12;
const KEY_ALIAS_LETTERS = ['k', 'j', 'm', 'n', 'p', 'q', 'r', 's'];

/**
 * Formats the keys and values in the explanation of one failure, so that all its sentences agree. `fork` is null for the headline, which is
 * shown before the explanation has been computed.
 */
export class KeyValueFormatter {
  /**
   * A letter that abbreviates each long key, assigned first to the violation's keys and then to those of the event cards, until the letters
   * run out. A letter that the run itself uses as a key is skipped.
   */
  readonly letters: ReadonlyMap<string, string>;
  private readonly keys: readonly string[];
  /** The string parameters of the violations' messages. They include the values that those messages quote. */
  private readonly quoted: readonly string[];
  private readonly values: readonly string[];

  constructor(
    { scenario, violation }: Pick<BrokenRuleResult, 'scenario' | 'violation'>,
    fork: ForkExplanation | null,
  ) {
    const textsOf = (statement: readonly unknown[]) =>
      statement.flat().filter((each) => typeof each === 'string');
    const events = [...(fork?.cards ?? []), ...(fork?.instead ?? [])].flatMap((card) => card.events);
    const keyOf = (each: object) => ('key' in each && typeof each.key === 'string' ? each.key : []);
    const violationTexts = textsOf(fork?.origin.says ?? []);
    const rows = events.flatMap((event) =>
      'keys' in event && Array.isArray(event.keys) ? textsOf(event.keys) : [],
    );
    const onCards = events.flatMap(keyOf);
    this.keys = [...new Set([...onCards, ...rows, ...scenario.commands.flatMap(keyOf)])];
    const longKeys = new Set(
      [...violationTexts.filter((text) => this.keys.includes(text)), ...onCards].filter(
        (key) => key.length >= LONG_KEY,
      ),
    );
    const unusedLetters = KEY_ALIAS_LETTERS.filter((letter) => !this.keys.includes(letter));
    this.letters = new Map(
      [...longKeys].slice(0, unusedLetters.length).map((key, i) => [key, unusedLetters[i] ?? key]),
    );
    this.quoted = [...violationTexts, ...textsOf(violation.says)];
    this.values = [...this.quoted, ...events.flatMap(valuesOf)];
  }

  /** Returns the key itself, shortened if it is too long for a sentence. */
  spelt(key: string): string {
    return keyInSentence(key, this.keys);
  }

  /** Returns the key's letter if it has one, and otherwise the shortened key. */
  name(key: string): string {
    return this.letters.get(key) ?? this.spelt(key);
  }

  /** Formats a key for a sentence. A key shown as letters only, such as `a` or `fee`, gets "key" before it. */
  key(key: string): string {
    return `${/^[a-z]+$/i.test(this.name(key)) ? 'key ' : ''}${this.name(key)}`;
  }

  /**
   * Formats a key for use before `=`. The word "key" is added only if the key is abbreviated
   * to a letter.
   */
  bareKey(key: string): string {
    return this.letters.has(key) ? this.key(key) : this.spelt(key);
  }

  value(text: string | null): string {
    if (text === null) return say.breaking.nothing;
    // A bank row is normally shortened to its balance. But if a violation compares two rows with the same balance, show how they differ.
    const comparedTexts = this.quoted.includes(text) ? this.quoted : [];
    return balanceOfBankRow(text, comparedTexts) ?? `“${shortValue(text, this.values)}”`;
  }

  /**
   * Formats a violation in the log's wording, with its long keys abbreviated. If a key occurs twice among the parameters, the second
   * occurrence is a value and stays as it is.
   */
  tell([id, ...about]: AnyStatement, names: Names): string {
    const isKey = (part: unknown, i: number): part is string =>
      typeof part === 'string' && this.keys.includes(part) && about.indexOf(part) === i;
    const quotedParts = about.map((part, i) => (isKey(part, i) ? this.name(part) : part));
    return formatStatement([id, ...quotedParts], currentVocabulary(), names);
  }
}

function valuesOf(event: ExplanationEvent): string[] {
  const values: readonly unknown[] = [
    'value' in event ? event.value : null,
    'oldValue' in event ? event.oldValue : null,
    'values' in event ? event.values : null,
  ];
  return values.flat().filter((value) => typeof value === 'string');
}
