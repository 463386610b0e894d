import { RAW_IDS } from '../names.ts';
import type { EventOf, TraceEvent, TraceKind } from '../trace.ts';
import { isStatement, formatStatement, formatCauseChain } from './statement.ts';
import type { AnyStatement, MessageTexts, WithStatementsFormatted } from './statement.ts';

/** A trace event as it is printed: its translatable messages are formatted as text, and the field `says` is renamed to `words`. */
export type FormattedEvent<K extends TraceKind = TraceKind> = {
  [E in K]: {
    readonly [
      F in keyof EventOf<E> as F extends 'says' ? 'words' : F
    ]: EventOf<E>[F] extends readonly AnyStatement[] ? string : WithStatementsFormatted<EventOf<E>[F]>;
  };
}[K];

/** The trace event fields that hold translatable messages. They must be listed, because a list of keys looks like a message too. */
type StatedField = {
  [K in TraceKind]: {
    [F in keyof EventOf<K>]-?: EventOf<K>[F] extends AnyStatement | readonly AnyStatement[] ? F : never;
  }[keyof EventOf<K>];
}[TraceKind];

/** Maps each trace event field that holds a translatable message to the name under which it is printed. */
const STATED: Readonly<Record<StatedField, string>> = {
  says: 'words',
  reason: 'reason',
  heldBy: 'heldBy',
  error: 'error',
  answer: 'answer',
};

export function formatEventFields(event: TraceEvent, words: MessageTexts, names = RAW_IDS): FormattedEvent {
  const fields = Object.entries(event).map(([name, value]: [string, unknown]) =>
    Array.isArray(value) && isStated(name)
      ? [
          STATED[name],
          isStatement(value)
            ? formatStatement(value, words, names)
            : formatCauseChain(value as AnyStatement[], words, names),
        ]
      : [name, value],
  );
  return Object.fromEntries(fields) as FormattedEvent;
}

function isStated(name: string): name is StatedField {
  return Object.hasOwn(STATED, name);
}
