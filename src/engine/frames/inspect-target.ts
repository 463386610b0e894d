import type { SqlTableRow } from '../../model/frame.ts';
import type { InspectionFact } from '../../model/inspection.ts';
import type { Statement } from '../../model/words/index.ts';
import type { Process } from '../../sim/process.ts';
import { brokerActor, objectStoreActor, sqlServerActor } from '../servers/targets.ts';
import { undoSqlOf } from '../recovery/index.ts';
import { inspectorFact, untranslatedText } from './inspection.ts';

/** How many of a partition's newest messages, or of a target's transactions, the inspector shows. */
const SHOWN_MAX = 12;
const LETTERS_MAX = 600;
/** The most rows of a table that the inspector shows. */
const ROWS_MAX = 50;

/** The newest messages of each partition. */
export function brokerFacts(process: Process): InspectionFact[] {
  const facts: InspectionFact[] = [];
  for (const [topic, logs] of brokerActor(process).status())
    for (const [partition, log] of logs.entries()) {
      const from = Math.max(0, log.length - SHOWN_MAX);
      const groupTitle = untranslatedText(`${topic}, partition ${partition}`);
      log.slice(from).forEach(({ key, value }, i) => {
        facts.push(inspectorFact(groupTitle, untranslatedText(`offset ${from + i}`), printable(key + value)));
      });
    }
  return facts;
}

/** Lists every file in an object store, with the start of its content. */
export function objectStoreFacts(process: Process): InspectionFact[] {
  const store = objectStoreActor(process);
  return store
    .paths()
    .map((path) => inspectorFact('files', untranslatedText(path), printable(store.bodyOf(path) ?? '')));
}

/** Lists a database's newest transactions as SQL, and each table's definition and first rows. */
export function sqlServerFacts(process: Process): InspectionFact[] {
  const server = sqlServerActor(process);
  const from = Math.max(0, server.log.length - SHOWN_MAX);
  const txns = server.log
    .slice(from)
    .map(({ statements }, i) =>
      inspectorFact('transactions', untranslatedText(from + i + 1), printable(statements.join(';\n'))),
    );
  const rows = server.status().flatMap((table) => [
    ...tableDefinitionFacts(untranslatedText(`DESCRIBE ${table.name}`), table),
    ...server
      .rows(table.name)
      .slice(0, ROWS_MAX)
      .map(({ id, cells }) =>
        inspectorFact(
          untranslatedText(table.name),
          untranslatedText(id),
          cells
            .slice(1)
            .map((cell) => cell ?? 'NULL')
            .join(', '),
        ),
      ),
  ]);
  return [...txns, ...rows];
}

export function tableDefinitionFacts(
  group: Statement,
  { columns, indexes, rows }: SqlTableRow,
): InspectionFact[] {
  return [
    inspectorFact(group, 'columns', columns.join(', ')),
    ...(indexes.length === 0 ? [] : [inspectorFact(group, 'indexes', indexes.join(', '))]),
    inspectorFact(group, 'rows', rows),
  ];
}

/** The first transactions with which the recovery tool undoes changes downstream, as SQL. */
export function undoFacts(process: Process): InspectionFact[] {
  const txns = undoSqlOf(process)
    .split('BEGIN;\n')
    .slice(1, 1 + SHOWN_MAX);
  return txns.map((statements, i) =>
    inspectorFact('transactions', untranslatedText(i + 1), printable(statements)),
  );
}

/** Makes bytes printable: replaces control characters such as length prefixes with `·`, keeps line breaks, and shortens long text. */
function printable(bytes: string): string {
  let out = '';
  for (const letter of bytes.slice(0, LETTERS_MAX)) {
    if (letter === '\r') continue;
    out += letter < ' ' && letter !== '\n' ? '·' : letter;
  }
  return bytes.length > LETTERS_MAX ? `${out}…` : out;
}
