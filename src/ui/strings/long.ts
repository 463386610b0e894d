import { long } from './en/long.ts';
import { translation } from './index.ts';
import type { Said } from './said.ts';

/** The builder, comparisons, the course, the glossary, the hunt and the list of what is modelled, in the page's language. Their English loads with the parts that show them. */
export function sayLong(): Said<typeof long> {
  return translation() ?? long;
}
