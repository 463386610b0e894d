import type { Sentence, SentenceCatalogue } from '../../../dump/words/index.ts';
import { formatStatement, type AnyStatement } from '../../../model/words/statement.ts';
import { MARKUP_BOUNDARY } from '../../strings/marked.ts';

/**
 * Formats sentences and splits them into alternating prose and code. Only a template's own backquotes split; those in a pasted key or name
 * stay text.
 */
export function splitIntoProseAndCode(
  sentences: readonly Sentence[],
  words: SentenceCatalogue,
  between: string,
): string[] {
  return sentences
    .map((sentence) => formatStatement(withoutBackquotes(sentence) as AnyStatement, words))
    .join(between)
    .split('`')
    .map((piece) => piece.replaceAll(MARKUP_BOUNDARY, '`'));
}

function withoutBackquotes(value: unknown): unknown {
  if (typeof value === 'string') return value.replaceAll('`', MARKUP_BOUNDARY);
  return Array.isArray(value) ? value.map(withoutBackquotes) : value;
}
