import { displayNames, nameWordsEn } from '../model/names.ts';
import { english } from '../model/words/index.ts';
import { eventLogLinesEn } from '../model/words/log/index.ts';
import { formatLogLine } from '../model/words/log/lines.ts';
import { formatStatement } from '../model/words/statement.ts';
import { ENGLISH_TRACK_LABELS } from './labels.ts';
import type { TrackWords } from './labels.ts';

const NAMES = displayNames({ azs: [] }, nameWordsEn);

/** The Timeline's English words, for tests that have neither the page nor an incident report to supply them. */
export const ENGLISH_TRACK_WORDS: TrackWords = {
  labels: ENGLISH_TRACK_LABELS,
  say: (statement) =>
    typeof statement === 'string' ? statement : formatStatement(statement, english, NAMES),
  event: (event) => formatLogLine(event, eventLogLinesEn, english, NAMES),
  zone: ({ name }) => name,
};
