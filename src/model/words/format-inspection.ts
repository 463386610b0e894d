import type { Inspection } from '../inspection.ts';
import { RAW_IDS } from '../names.ts';
import type { TextOrStatement } from './index.ts';
import { formatStatement } from './statement.ts';
import type { MessageTexts } from './statement.ts';

/** Formats the inspector's details of a selected Region, store or other entity as text in one language. */
export function formatInspection(
  inspection: Inspection,
  words: MessageTexts,
  names = RAW_IDS,
): Inspection<string> {
  const text = (phrase: TextOrStatement): string =>
    typeof phrase === 'string' ? phrase : formatStatement(phrase, words, names);
  const facts = inspection.facts.map(({ group, name, value, term }) => ({
    group: text(group),
    name: text(name),
    value: text(value),
    ...(typeof value === 'string' || value[0].startsWith('inspect.') ? {} : { says: value }),
    term,
  }));
  return { ...inspection, title: text(inspection.title), subtitle: text(inspection.subtitle), facts };
}
