import { fail, ok } from '../base/result.ts';
import type { Result } from '../base/result.ts';
import type { DdlJob } from './catalogue.ts';
import type { Table } from './table-row.ts';

/** Rules that choose tables by name, such as `bank.*` and `!bank.audit` (tidb: pkg/util/table-filter). Absent or empty: every table. */
export type TableFilter = readonly string[] | undefined;

/** One element of a name pattern: a test for one character, or `*` for any number of characters. */
type Piece = '*' | ((char: string) => boolean);

interface Rule {
  readonly accepts: boolean;
  readonly database: readonly Piece[];
  readonly table: readonly Piece[];
}

const QUOTED_NAME_PATTERN = /^(?:"(?:""|[^"])+"|`(?:``|[^`])+`)/;
const WILDCARD_TOKEN_PATTERN = /^(?:[\w$*?\u0080-\uffff]|\\[^\da-z]|\[(?:\\[^\da-z]|[^\\\]])+\])/;

/** Splits filter rules as an action takes them: `bank.*,!bank.audit`. */
export function splitRules(text: string): readonly string[] {
  return text.split(',').map((rule) => rule.trim());
}

/** Returns what was expected instead of `text`; null if it is a valid filter rule. */
export function filterRuleError(text: string): string | null {
  const rule = parseRule(text);
  return rule.ok ? null : rule.error;
}

/** Caches each filter's result by table name, because checks ask for every row. */
const matchCache = new WeakMap<readonly string[], Map<string, boolean>>();

/** True if the filter selects a table, named like `bank.journal`. The last matching rule decides, and a table that matches none is excluded. */
export function filterAccepts(filter: TableFilter, name: string): boolean {
  if (filter === undefined || filter.length === 0) return true;
  const cachedMatches = matchCache.get(filter) ?? new Map<string, boolean>();
  matchCache.set(filter, cachedMatches);
  const isAccepted = cachedMatches.get(name) ?? decide(filter, name);
  cachedMatches.set(name, isAccepted);
  return isAccepted;
}

export function tablesPassingFilter(filter: TableFilter, tables: readonly Table[]): readonly Table[] {
  return filter === undefined ? tables : tables.filter(({ name }) => filterAccepts(filter, name));
}

/** True if the filter selects a schema change, judged by the table's name before the change (tiflow: cdc/puller/ddl_puller.go). */
export function filterAcceptsJob(filter: TableFilter, { before, after }: DdlJob): boolean {
  return filterAccepts(filter, (before ?? after)?.name ?? '');
}

function decide(filter: readonly string[], name: string): boolean {
  const [database = '', table = ''] = name.split('.');
  const last = filter
    .map(parseRule)
    .findLast((rule) => rule.ok && fits(rule.value.database, database) && fits(rule.value.table, table));
  return last?.ok === true && last.value.accepts;
}

/** Matches a name against a pattern without backtracking: a rule can come from a link, and must not be able to hang the page. */
function fits(pieces: readonly Piece[], name: string): boolean {
  let matchedPrefixes = Array.from({ length: name.length + 1 }, (_, length) => length === 0);
  for (const piece of pieces) {
    const previousPrefixes = matchedPrefixes;
    const first = previousPrefixes.indexOf(true);
    if (first < 0) return false;
    matchedPrefixes = previousPrefixes.map((_, length) =>
      piece === '*'
        ? length >= first
        : previousPrefixes[length - 1] === true && piece(name.charAt(length - 1)),
    );
  }
  return matchedPrefixes[name.length] === true;
}

/** Parses a filter rule. Names are case-insensitive, as in TiCDC by default. */
function parseRule(text: string): Result<Rule> {
  const line = text.trim().toLowerCase();
  const isAcceptRule = !line.startsWith('!');
  const databasePattern = parsePattern(isAcceptRule ? line : line.slice(1));
  const table = databasePattern.rest.startsWith('.') ? parsePattern(databasePattern.rest.slice(1)) : null;
  if (table !== null && table.rest === '' && databasePattern.pieces.length > 0 && table.pieces.length > 0)
    return ok({ accepts: isAcceptRule, database: databasePattern.pieces, table: table.pieces });
  return fail(
    /^@|^!?\/|\.\//.test(line)
      ? 'wildcards such as bank.log_*, since Raftide models neither /regular expressions/ nor @files'
      : 'a rule database.table, such as bank.* or !bank.audit',
  );
}

/** Parses the longest prefix of `text` that is a name pattern, and returns the rest too. */
function parsePattern(text: string): { readonly pieces: readonly Piece[]; readonly rest: string } {
  const quoted = QUOTED_NAME_PATTERN.exec(text)?.[0];
  if (quoted !== undefined) {
    const quote = text.charAt(0);
    const name = quoted.slice(1, -1).replaceAll(quote + quote, quote);
    return { pieces: name.split('').map(exactly), rest: text.slice(quoted.length) };
  }
  const pieces: Piece[] = [];
  let rest = text;
  for (
    let token = WILDCARD_TOKEN_PATTERN.exec(rest)?.[0];
    token !== undefined;
    token = WILDCARD_TOKEN_PATTERN.exec(rest)?.[0]
  ) {
    pieces.push(pieceOf(token));
    rest = rest.slice(token.length);
  }
  return { pieces, rest };
}

function pieceOf(token: string): Piece {
  if (token === '*') return token;
  if (token === '?') return () => true;
  if (!token.startsWith('[')) return exactly(token.slice(-1));
  const isNegated = token.startsWith('[!');
  const ranges = [...token.slice(isNegated ? 2 : 1, -1).matchAll(/\\?(.)(?:-\\?(.))?/g)];
  return (char) => ranges.some(([, from = '', to = from]) => from <= char && char <= to) !== isNegated;
}

function exactly(wanted: string): Piece {
  return (char) => char === wanted;
}
