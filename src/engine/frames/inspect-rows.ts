import { ACCOUNTS_ONLY_CATALOGUE, lastTableDefinition, tableAt } from '../../model/catalogue.ts';
import type { Catalogue } from '../../model/catalogue.ts';
import type { InspectionFact } from '../../model/inspection.ts';
import type { TextOrStatement, Statement } from '../../model/words/index.ts';
import { tableOfKey } from '../../model/record-key.ts';
import { decodeRow, isEncodedRow, readableValue, storedColumns } from '../../model/table-row.ts';
import { TS_MAX } from '../../model/ts.ts';
import type { Message } from '../../sim/actor.ts';
import type { CdcEventBatch, CdcTxnRow } from '../../systems/tikv/msg.ts';
import { inspectorFact, inspectorLabel, untranslatedText } from './inspection.ts';

/** The most raw rows, and the most rows of transactions, shown of one message; the rest are only counted. */
const SHOWN_MAX = 12;
const VALUE_CHARS_MAX = 40;
const BYTES_MAX = 48;

/** Returns the message as an event feed's batch if it carries rows; otherwise null. */
export function cdcRowBatchOf(message: Message): CdcEventBatch | null {
  if (message.kind !== 'cdc.events') return null;
  const batch = message as CdcEventBatch;
  return batch.rows.length + (batch.txns?.length ?? 0) > 0 ? batch : null;
}

/** Describes the first rows of a batch for the inspector, including the old value of a transaction's row. */
export function cdcRowFacts(
  { rows, txns = [] }: CdcEventBatch,
  catalogue = ACCOUNTS_ONLY_CATALOGUE,
): InspectionFact[] {
  const facts: InspectionFact[] = [];
  for (const { key, value, ts } of rows.slice(0, SHOWN_MAX))
    facts.push(
      inspectorFact('rows', untranslatedText(key), [
        'inspect.value-at',
        valueWords(key, value),
        ['inspect.ts', ts],
      ]),
    );
  for (const row of txns.slice(0, SHOWN_MAX)) facts.push(...txnFacts(row, catalogue));
  const hiddenCount = Math.max(0, rows.length - SHOWN_MAX) + Math.max(0, txns.length - SHOWN_MAX);
  if (hiddenCount > 0) facts.push(inspectorFact('rows', 'moreRows', hiddenCount));
  return facts;
}

function txnFacts(
  { phase, key, value, oldValue, startTs, commitTs }: CdcTxnRow,
  catalogue: Catalogue,
): InspectionFact[] {
  const groupTitle: Statement = ['inspect.phase-of', phase, key];
  const facts = [inspectorFact(groupTitle, 'startTs', ['inspect.ts', startTs], 'start ts')];
  if (phase === 'rollback') return facts;
  if (phase !== 'prewrite')
    facts.push(inspectorFact(groupTitle, 'commitTs', ['inspect.ts', commitTs], 'start ts'));
  if (phase === 'commit') return facts;
  facts.push(
    inspectorFact(groupTitle, 'value', valueWords(key, value)),
    inspectorFact(
      groupTitle,
      'oldValue',
      oldValue === null ? inspectorLabel('noOldValue') : valueWords(key, oldValue),
    ),
    // A prewrite's lock has no commit ts yet. Its row will be decoded with the newest schema at its commit, so use the newest now.
    ...mountingFacts(groupTitle, key, value, phase === 'prewrite' ? TS_MAX : commitTs - 1, catalogue),
  );
  return facts;
}

/** For the inspector: shows how a capture decodes a row, with its bytes, the schema chosen for it, and the resulting cells. */
function mountingFacts(
  group: Statement,
  key: string,
  value: string | null,
  ts: number,
  catalogue: Catalogue,
): InspectionFact[] {
  const id = tableOfKey(key);
  const last = lastTableDefinition(catalogue, id);
  if (value === null || !isEncodedRow(value) || last === undefined) return [];
  const hex = Array.from(value.slice(0, BYTES_MAX), (byte) =>
    byte.charCodeAt(0).toString(16).padStart(2, '0'),
  );
  const bytes = inspectorFact(group, 'bytes', `${hex.join(' ')}${value.length > BYTES_MAX ? ' …' : ''}`);
  const table = tableAt(catalogue, id, ts);
  if (table === null)
    return [bytes, inspectorFact(group, 'schema', ['inspect.no-schema', last.name, id], 'mounter')];
  const changedAt = table.changedTs === undefined ? null : (['inspect.ts', table.changedTs] as const);
  const storedCells = storedColumns(value);
  const cells = decodeRow(table, value);
  return [
    bytes,
    inspectorFact(group, 'schema', ['inspect.schema', table.name, id, changedAt], 'mounter'),
    ...table.columns.map((column, i) => {
      const cell = String(cells[i] ?? 'NULL');
      return inspectorFact(
        group,
        ['inspect.column', column.name],
        storedCells.has(column.id) ? cell : ['inspect.default', cell],
      );
    }),
  ];
}

function valueWords(key: string, value: string | null): TextOrStatement {
  const valueText = readableValue(key, value);
  if (valueText === null) return inspectorLabel('deleted');
  return valueText.length > VALUE_CHARS_MAX ? `${valueText.slice(0, VALUE_CHARS_MAX)}…` : valueText;
}
