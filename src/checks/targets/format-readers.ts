import { readFile, readMessage } from './read-changes.ts';
import { readStatement } from './read-sql.ts';

/** The page fetches them only for a run with a sink that writes such formats. */
export const FORMAT_READERS = { readFile, readMessage, readStatement };
