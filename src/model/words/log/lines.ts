import type { TraceEvent, TraceKind } from '../../trace.ts';
import type { WordedEvent } from '../event.ts';
import { wordedEvent } from '../event.ts';
import type { Vocabulary } from '../statement.ts';

/**
 * One language's log line for each kind of event: one sentence without a full stop. It begins with its subject (“Region 3: …”, “Store 2
 * …”), so that a column of lines can be scanned. Keys are shown as user keys.
 */
export type LinesFor<K extends TraceKind> = { readonly [E in K]: (event: WordedEvent<E>) => string };

/** The event as a line of the log in one language. */
export function lineOf(event: TraceEvent, lines: LinesFor<TraceKind>, words: Vocabulary): string {
  // The cast is safe, because each formatter is written for the events of its kind.
  const line = lines[event.kind] as (event: WordedEvent) => string;
  return line(wordedEvent(event, words));
}
