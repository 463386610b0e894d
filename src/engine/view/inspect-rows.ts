import type { InspectionFact } from '../../model/frame.ts';
import type { Phrase, Statement } from '../../model/words/index.ts';
import { readableValue } from '../../model/table-row.ts';
import { formatTs } from '../../model/ts.ts';
import type { Message } from '../../sim/actor.ts';
import type { CdcEventBatch, CdcTxnRow } from '../../systems/tikv/msg.ts';
import { fact, label, verbatim } from './inspection.ts';

/** Rows shown of one message; the rest is counted. */
const SHOWN_MAX = 12;
const VALUE_CHARS_MAX = 40;

/** A message of an event feed that carries rows. */
export function rowsOf(message: Message): CdcEventBatch | null {
  if (message.kind !== 'cdc.events') return null;
  const batch = message as CdcEventBatch;
  return batch.rows.length + (batch.txns?.length ?? 0) > 0 ? batch : null;
}

/** What each row says; of a transaction also what the key was before. */
export function rowFacts({ rows, txns = [] }: CdcEventBatch): InspectionFact[] {
  const facts: InspectionFact[] = [];
  for (const { key, value, ts } of rows.slice(0, SHOWN_MAX))
    facts.push(fact('rows', verbatim(key), ['inspect.value-at', valueWords(key, value), formatTs(ts)]));
  for (const row of txns.slice(0, SHOWN_MAX)) facts.push(...txnFacts(row));
  const more = Math.max(0, rows.length - SHOWN_MAX) + Math.max(0, txns.length - SHOWN_MAX);
  if (more > 0) facts.push(fact('rows', 'moreRows', more));
  return facts;
}

function txnFacts({ phase, key, value, oldValue, startTs, commitTs }: CdcTxnRow): InspectionFact[] {
  const group: Statement = ['inspect.phase-of', phase, key];
  const facts = [fact(group, 'startTs', formatTs(startTs), 'start ts')];
  if (phase === 'rollback') return facts;
  if (phase !== 'prewrite') facts.push(fact(group, 'commitTs', formatTs(commitTs), 'start ts'));
  if (phase === 'commit') return facts;
  facts.push(
    fact(group, 'value', valueWords(key, value)),
    fact(group, 'oldValue', oldValue === null ? label('noOldValue') : valueWords(key, oldValue)),
  );
  return facts;
}

function valueWords(key: string, value: string | null): Phrase {
  const words = readableValue(key, value);
  if (words === null) return label('deleted');
  return words.length > VALUE_CHARS_MAX ? `${words.slice(0, VALUE_CHARS_MAX)}…` : words;
}
