import type { Sentence, Words } from '../../../dump/words/index.ts';
import { put, type AnyStatement } from '../../../model/words/statement.ts';
import { BOUNDARY } from '../../strings/marked.ts';

/**
 * Formats sentences and splits them into alternating prose and code. Only a template's own backquotes split; those in a pasted key or name
 * stay text.
 */
export function splitAtCode(sentences: readonly Sentence[], words: Words, between: string): string[] {
  return sentences
    .map((sentence) => put(withoutBackquotes(sentence) as AnyStatement, words))
    .join(between)
    .split('`')
    .map((piece) => piece.replaceAll(BOUNDARY, '`'));
}

function withoutBackquotes(value: unknown): unknown {
  if (typeof value === 'string') return value.replaceAll('`', BOUNDARY);
  return Array.isArray(value) ? value.map(withoutBackquotes) : value;
}
