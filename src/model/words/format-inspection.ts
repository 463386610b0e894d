import type { Inspection } from '../inspection.ts';
import type { TextOrStatement } from './index.ts';
import { formatStatement } from './statement.ts';
import type { MessageTexts } from './statement.ts';

/** Formats the inspector's details of a selected Region, store or other entity as text in one language. */
export function formatInspection(inspection: Inspection, words: MessageTexts): Inspection<string> {
  const text = (phrase: TextOrStatement): string =>
    typeof phrase === 'string' ? phrase : formatStatement(phrase, words);
  const facts = inspection.facts.map(({ group, name, value, term }) => ({
    group: text(group),
    name: text(name),
    value: text(value),
    ...(typeof value === 'string' || value[0].startsWith('inspect.') ? {} : { says: value }),
    term,
  }));
  return { ...inspection, title: text(inspection.title), subtitle: text(inspection.subtitle), facts };
}
