import { RAW_IDS, type Names } from '../../names.ts';
import type { TraceEvent, TraceKind } from '../../trace.ts';
import type { FormattedEvent } from '../event.ts';
import { formatEventFields } from '../event.ts';
import type { MessageTexts } from '../statement.ts';

/**
 * One language's log line for each kind of event: one sentence without a full stop. It begins with its subject (“Region 3: …”, “Store 2
 * …”), so that a column of lines can be scanned. Keys are shown as user keys.
 */
export type LogLinesFor<K extends TraceKind> = {
  readonly [E in K]: (event: FormattedEvent<E>, names: Names) => string;
};

/** The event as a line of the log in one language. */
export function formatLogLine(
  event: TraceEvent,
  lines: LogLinesFor<TraceKind>,
  words: MessageTexts,
  names = RAW_IDS,
): string {
  // The cast is safe, because each formatter is written for the events of its kind.
  const line = lines[event.kind] as ((event: FormattedEvent, names: Names) => string) | undefined;
  return (line ?? plainLine)(formatEventFields(event, words, names), names);
}

/** The line of an event that is being tried out, and has none yet. */
function plainLine({ kind, ...fields }: FormattedEvent): string {
  return [kind, ...Object.entries(fields).map(([name, value]) => `${name}=${JSON.stringify(value)}`)].join(
    ' ',
  );
}
