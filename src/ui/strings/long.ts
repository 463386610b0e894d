import { long } from './en/long.ts';
import { translation } from './index.ts';
import type { Said } from './said.ts';

/** The words of what the first screen does without (the builder, the course, the help, the hunt, most tools), in the page's language. Their English loads with the parts that show them. */
export function sayLong(): Said<typeof long> {
  return translation() ?? long;
}
