import type { QueryResult, SqliteMirror } from './mirror.ts';

/** Returns each table of the schema `bank` by name: its column names, then its first `ROWS_MAX` rows in key order. Tests only. */
export function readAllTables(mirror: SqliteMirror): Record<string, QueryResult['rows']> {
  const ask = (text: string): QueryResult => {
    const answer = mirror.query(text);
    if (!answer.ok) throw new Error(answer.error);
    return answer.value;
  };
  return Object.fromEntries(
    ask("SELECT 'bank.' || name FROM bank.sqlite_master WHERE type = 'table'").rows.map(([name]) => {
      const { columns, rows } = ask(`SELECT * FROM ${name} ORDER BY id`);
      return [String(name), [columns, ...rows]];
    }),
  );
}

/** Splits a SQL script, with one statement a line, into transactions. Tests only. */
export function splitIntoTransactions(script: string): readonly (readonly string[])[] {
  return script
    .split(/^(?:BEGIN|COMMIT);\n/m)
    .map((txn) => txn.split(';\n').slice(0, -1))
    .filter((statements) => statements.length > 0);
}
