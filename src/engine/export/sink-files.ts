import { latin1fromString } from '@exodus/bytes/single-byte.js';
import { createSchemaStatements } from '../../formats/ddl.ts';
import type { Process } from '../../sim/process.ts';
import type { WrittenFile } from '../api.ts';
import { brokerActor, objectStoreActor, sqlServerActor } from '../servers/targets.ts';
import { undoSqlOf } from '../recovery/index.ts';

/**
 * Returns a broker's topics as files `{topic}/{partition}.jsonl`, with one message per line. The key and value of a binary message are in
 * base64.
 */
export function brokerFiles(process: Process): WrittenFile[] {
  const line = ({ key, value }: { readonly key: string; readonly value: string }) =>
    value.startsWith('{')
      ? `${value}\n`
      : `{"key":"${latin1fromString(key).toBase64()}","value":"${latin1fromString(value).toBase64()}"}\n`;
  return [...brokerActor(process).status()].flatMap(([topic, logs]) =>
    logs.map((log, partition) => ({
      path: `${topic}/${partition}.jsonl`,
      text: log.slice(0).map(line).join(''),
    })),
  );
}

export function objectStoreFiles(process: Process): WrittenFile[] {
  const store = objectStoreActor(process);
  return store.paths().map((path) => ({ path, text: store.bodyOf(path) ?? '' }));
}

export function sqlServerFiles(process: Process): WrittenFile[] {
  const { log, initial } = sqlServerActor(process);
  const txns = log
    .slice(0)
    .flatMap(({ statements, isDdl }) => (isDdl === true ? statements : ['BEGIN', ...statements, 'COMMIT']));
  const longText = txns.some((statement) =>
    statement.split("'").some((part, i) => i % 2 === 1 && part.length > 255),
  );
  const text = [...createSchemaStatements(initial, longText), ...txns]
    .map((statement) => `${statement};\n`)
    .join('');
  return [{ path: 'statements.sql', text }];
}

export function undoSqlFiles(process: Process): WrittenFile[] {
  const text = undoSqlOf(process);
  return text === '' ? [] : [{ path: 'undo.sql', text }];
}
