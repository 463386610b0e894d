import { must } from '../../base/assert.ts';
import { lookUpAccountsTable, toTraceRow } from './read-changes.ts';
import type { RowCells } from './read-changes.ts';

/** What an SQL statement does to one row. */
export interface RowWrite {
  readonly key: string;
  /** The row's new value; null if the row is deleted. */
  readonly value: string | null;
  /** True for an UPDATE, which changes nothing if the row is missing. */
  readonly ifPresent: boolean;
}

const DML_STATEMENT = /^(INSERT|REPLACE|UPDATE|DELETE) (?:INTO |FROM )?`(\w+)`\.`(\w+)` (.*)$/;
const ESCAPED_CHARS: Readonly<Record<string, string>> = { 0: '\0', n: '\n', r: '\r', Z: '\u001a' };

/**
 * Parses an SQL statement of a sink into the row writes that a database would make. Throws unless it is an INSERT or REPLACE, or an UPDATE
 * or DELETE with a WHERE clause.
 */
export function parseSqlRowWrites(text: string, named = lookUpAccountsTable): readonly RowWrite[] {
  // Replace string literals by `$0`, `$1`, …, so that nothing in them is parsed as SQL.
  const strings: string[] = [];
  const maskedSql = text.replaceAll(/'([^'\\]*(?:\\.[^'\\]*)*)'/gs, (_, inner: string) => {
    strings.push(inner.replaceAll(/\\(.)/gs, (__, letter: string) => ESCAPED_CHARS[letter] ?? letter));
    return `$${strings.length - 1}`;
  });
  const parseLiteral = (word = '') => {
    if (word === 'NULL') return null;
    return word.startsWith('$') ? strings[Number(word.slice(1))] : word;
  };
  const [, verb, schema, table, rest = ''] = must(DML_STATEMENT.exec(maskedSql), 'statement');
  const write = (cells: RowCells): RowWrite => {
    const { key, value } = toTraceRow(named(`${schema}.${table}`), cells);
    return { key, value: verb === 'DELETE' ? null : value, ifPresent: verb === 'UPDATE' };
  };
  if (verb === 'INSERT' || verb === 'REPLACE') {
    const [names = [], ...rows] = groups(rest, /\(([^)]*)\)/g).map((list) => list.split(','));
    return rows.map((row) =>
      write(Object.fromEntries(names.map((name, i) => [name.slice(1, -1), parseLiteral(row[i])]))),
    );
  }
  const [set = '', where] = rest.split('WHERE');
  const assignments = [...set.matchAll(/`(\w+)` ?= ?(CASE .*? END|[^, ]+)/g)];
  return groups(must(where, 'WHERE'), /`id` = (\d+)/g).map((id) => {
    const cells = assignments.map(([, name = '', value = '']) => {
      const rowValue = value.startsWith('CASE') ? value.split(`= ${id} THEN `)[1]?.split(' ')[0] : value;
      return [name, parseLiteral(rowValue)] as const;
    });
    return write({ id, ...Object.fromEntries(cells) });
  });
}

function groups(text: string, pattern: RegExp): readonly string[] {
  return [...text.matchAll(pattern)].map(([, group = '']) => group);
}
