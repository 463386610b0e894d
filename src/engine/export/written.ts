import { base64 } from '../../formats/base64.ts';
import { createStatements } from '../../formats/sql.ts';
import type { World } from '../../sim/world.ts';
import type { WrittenFile } from '../api.ts';
import { brokerActor, objectStoreActor, sqlServerActor } from '../servers/targets.ts';
import { undoSqlOf } from '../servers/tools.ts';
import { safePath } from './safe-path.ts';

/**
 * Everything that changefeeds wrote, to be taken along: `{server}/{topic}/{partition}.jsonl` with a message a line, files under the
 * paths that they have, `{server}/statements.sql`. Messages that are no text are written as base64, key and value.
 */
export function writtenIn(world: World): readonly WrittenFile[] {
  const files: WrittenFile[] = [];
  for (const process of world.allProcesses()) {
    if (process.kind === 'broker')
      for (const [topic, logs] of brokerActor(process).view())
        for (const [partition, log] of logs.entries()) {
          const lines = log
            .slice(0)
            .map(({ key, value }) =>
              value.startsWith('{') ? value : `{"key":"${base64(key)}","value":"${base64(value)}"}`,
            );
          files.push({
            path: `${process.id}/${topic}/${partition}.jsonl`,
            text: lines.map((line) => `${line}\n`).join(''),
          });
        }
    if (process.kind === 'sql-server') {
      const txns = sqlServerActor(process)
        .log.slice(0)
        .map(({ statements }) => ['BEGIN', ...statements, 'COMMIT']);
      const lines = [...createStatements(), ...txns.flat()].map((statement) => `${statement};\n`);
      files.push({ path: `${process.id}/statements.sql`, text: lines.join('') });
    }
    const undo = undoSqlOf(process);
    if (undo !== '') files.push({ path: `${process.id}/undo.sql`, text: undo });
    if (process.kind === 'object-store') {
      const store = objectStoreActor(process);
      for (const path of store.paths())
        files.push({ path: `${process.id}/${path}`, text: store.bodyOf(path) ?? '' });
    }
  }
  return files.map(({ path, text }) => ({ path: safePath(path), text }));
}
