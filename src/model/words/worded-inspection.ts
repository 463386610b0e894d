import type { Inspection } from '../inspection.ts';
import type { Phrase } from './index.ts';
import { put } from './statement.ts';
import type { Vocabulary } from './statement.ts';

/** Formats an inspection as text in one language. */
export function wordedInspection(inspection: Inspection, words: Vocabulary): Inspection<string> {
  const text = (phrase: Phrase): string => (typeof phrase === 'string' ? phrase : put(phrase, words));
  const facts = inspection.facts.map(({ group, name, value, term }) => ({
    group: text(group),
    name: text(name),
    value: text(value),
    ...(typeof value === 'string' || value[0].startsWith('inspect.') ? {} : { says: value }),
    term,
  }));
  return { ...inspection, title: text(inspection.title), subtitle: text(inspection.subtitle), facts };
}
