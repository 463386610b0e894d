import type { Result } from '../../base/result.ts';
import { fail, ok } from '../../base/result.ts';
import { parseDuration, US_PER_MS } from '../time.ts';
import type { SqlError } from '../words/streaming.ts';
import {
  databaseOfView,
  DEFAULT_DATABASE,
  DEFAULT_VIEW,
  FEED_SOURCE_NAME,
  QUERY_POLICIES,
  COMMIT_SCOPES,
  STREAM_LIMITS,
} from './spec.ts';
import type { Epoch, QueryPolicy, SystemParams, ViewName, ViewSpec } from './spec.ts';

/** The parser for the streaming database's SQL (docs/protocols/streaming.md has the grammar). */

const COMPARISONS = ['=', '<>', '!=', '<', '<=', '>', '>='] as const;
export type Comparison = (typeof COMPARISONS)[number];

/** A parsed SELECT. Columns are kept as they were written: `balance`, `a.balance`. */
export interface Select {
  /** The selected columns and aggregates; empty for `*`. The column of `count(*)` is ''. */
  readonly items: readonly {
    readonly fn: 'value' | 'count' | 'sum';
    readonly column: string;
    readonly as: string;
  }[];
  readonly from: readonly { readonly view: ViewName; readonly alias: string }[];
  readonly on: readonly string[];
  readonly where: readonly {
    readonly column: string;
    readonly op: Comparison;
    readonly value: number | string;
  }[];
  readonly groupBy: readonly string[];
}

/** A SQL statement that the meta node executes. */
export type SystemStatement =
  | { readonly is: 'create'; readonly view: ViewSpec }
  | { readonly is: 'drop'; readonly view: ViewName; readonly cascade: boolean }
  | { readonly is: 'alter'; readonly params: Partial<SystemParams> }
  | { readonly is: 'flush' }
  | { readonly is: 'recover' };

export type SqlStatement =
  | SystemStatement
  | { readonly is: 'select'; readonly select: Select }
  /** Sets the query policy or epoch. An `epoch` of 0 pins the newest one that all views have. */
  | { readonly is: 'set'; readonly policy: QueryPolicy; readonly epoch: Epoch }
  | { readonly is: 'jobs' };

export function parseSql(text: string): Result<SqlStatement, SqlError> {
  return parsed(text, (parser) => parser.statement());
}

/** Parses a SELECT. View names without a database belong to `database`. */
export function parseSelect(text: string, database: string): Result<Select, SqlError> {
  return parsed(text, (parser) => parser.select(database));
}

export function parseViewName(text: string): Result<ViewName, SqlError> {
  return parsed(text, (parser) => parser.viewName(DEFAULT_DATABASE));
}

/** Thrown to abort the parsing or planning of a SQL statement from any depth. */
export class SqlRejection extends Error {
  constructor(readonly says: SqlError) {
    super(says[0]);
  }
}

export function catchSqlRejection<T>(read: () => T): Result<T, SqlError> {
  try {
    return ok(read());
  } catch (error) {
    if (error instanceof SqlRejection) return fail(error.says);
    throw error;
  }
}

function parsed<T>(text: string, read: (parser: Parser) => T): Result<T, SqlError> {
  return catchSqlRejection(() => {
    const parser = new Parser(text);
    const value = read(parser);
    parser.end();
    return value;
  });
}

const TOKEN_PATTERN = /[a-z_]\w*|-?\d+|'[^']*'|<>|!=|<=|>=|\S/gi;
/** Reserved words, including those of unsupported SQL: `a LEFT JOIN b` must not parse as an inner join with the alias `left`. */
const RESERVED_WORD_PATTERN =
  /^(?:select|from|join|on|where|and|or|not|group|by|as|with|inner|left|right|full|cross|natural|order|limit|having|union|distinct)$/;

class Parser {
  private readonly tokens: readonly RegExpExecArray[];
  private position = 0;

  constructor(private readonly text: string) {
    this.tokens = [...text.matchAll(TOKEN_PATTERN)];
  }

  statement(): SqlStatement {
    const statementKind = this.oneOf([
      'select',
      'create',
      'drop',
      'alter',
      'set',
      'show',
      'flush',
      'recover',
    ]);
    switch (statementKind) {
      case 'select':
        this.position--;
        return { is: statementKind, select: this.select(DEFAULT_DATABASE) };
      case 'create':
        return { is: statementKind, view: this.definition() };
      case 'drop':
        this.expect('materialized', 'view');
        return { is: statementKind, view: this.viewName(DEFAULT_DATABASE), cascade: this.take('cascade') };
      case 'alter':
        this.expect('system', 'set');
        return { is: statementKind, params: this.param() };
      case 'set':
        return this.setting(['query_policy', 'query_epoch']) === 'query_policy'
          ? { is: statementKind, policy: this.choice(QUERY_POLICIES), epoch: 0 }
          : { is: statementKind, policy: 'pinned', epoch: this.whole(1, Number.MAX_SAFE_INTEGER) };
      case 'show':
        this.expect('jobs');
        return { is: 'jobs' };
      default:
        return { is: statementKind };
    }
  }

  select(database: string): Select {
    this.expect('select');
    const items = this.take('*') ? [] : this.list(',', () => this.item());
    this.expect('from');
    const from = [this.source(database)];
    const joinColumns: string[] = [];
    if (this.take('inner') || this.next === 'join') {
      this.expect('join');
      from.push(this.source(database));
      this.expect('on');
      joinColumns.push(this.column());
      this.expect('=');
      joinColumns.push(this.column());
    }
    const where = this.take('where')
      ? this.list('and', () => ({
          column: this.column(),
          op: this.oneOf(COMPARISONS),
          value: this.literal(),
        }))
      : [];
    if (!this.take('group')) return { items, from, on: joinColumns, where, groupBy: [] };
    this.expect('by');
    return { items, from, on: joinColumns, where, groupBy: this.list(',', () => this.column()) };
  }

  viewName(database: string): ViewName {
    const first = this.name();
    const [within, name] = this.take('.') ? [first, this.name()] : [database, first];
    return within === DEFAULT_DATABASE || name === FEED_SOURCE_NAME ? name : `${within}.${name}`;
  }

  end(): void {
    this.take(';');
    if (this.next !== '') this.reject('<end>');
  }

  private definition(): ViewSpec {
    this.expect('materialized', 'view');
    const name = this.viewName(DEFAULT_DATABASE);
    const options: { node: number; rowUs: number } = { ...DEFAULT_VIEW };
    if (this.take('with')) {
      this.expect('(');
      this.list(',', () => {
        if (this.setting(['node', 'row_cost']) === 'node') options.node = this.whole(1, STREAM_LIMITS.nodes);
        else options.rowUs = this.rowCost();
      });
      this.expect(')');
    }
    this.expect('as');
    const start = this.offset;
    this.select(databaseOfView(name));
    return { name, sql: this.text.slice(start, this.offset).trim(), ...options };
  }

  private param(): Partial<SystemParams> {
    const { intervalMinMs, intervalMaxMs, count } = STREAM_LIMITS;
    switch (
      this.setting([
        'barrier_interval_ms',
        'checkpoint_frequency',
        'in_flight_barrier_nums',
        'max_lag_epochs',
        'isolation',
        'per_database_isolation',
        'scope',
      ])
    ) {
      case 'barrier_interval_ms':
        return { barrierIntervalUs: this.whole(intervalMinMs, intervalMaxMs) * US_PER_MS };
      case 'checkpoint_frequency':
        return { checkpointFrequency: this.whole(1, count) };
      case 'in_flight_barrier_nums':
        return { inFlightBarriers: this.whole(1, count) };
      case 'max_lag_epochs':
        return { maxLagEpochs: this.whole(0, count) };
      case 'isolation':
      case 'per_database_isolation':
        return { isolation: ['on', 'true'].includes(this.choice(['on', 'off', 'true', 'false'])) };
      case 'scope':
        return { scope: this.choice(COMMIT_SCOPES) };
    }
  }

  private setting<const T extends string>(names: readonly T[]): T {
    const name = this.oneOf(names);
    this.oneOf(['=', 'to']);
    return name;
  }

  private item(): Select['items'][number] {
    if (this.tokens[this.position + 1]?.[0] !== '(') {
      const column = this.column();
      return { fn: 'value', column, as: this.take('as') ? this.name() : lastPart(column) };
    }
    const aggregateFunction = this.oneOf(['count', 'sum']);
    this.expect('(');
    if (aggregateFunction === 'count') this.expect('*');
    const column = aggregateFunction === 'sum' ? this.column() : '';
    this.expect(')');
    return { fn: aggregateFunction, column, as: this.take('as') ? this.name() : aggregateFunction };
  }

  private source(database: string): Select['from'][number] {
    const view = this.viewName(database);
    return { view, alias: this.take('as') || this.atName ? this.name() : lastPart(view) };
  }

  private column(): string {
    const first = this.name();
    return this.take('.') ? `${first}.${this.name()}` : first;
  }

  private literal(): number | string {
    if (/^'.*'$/s.test(this.next)) return this.pass().slice(1, -1);
    return /^-?\d{1,15}$/.test(this.next) ? Number(this.pass()) : this.reject("<number> | '<text>'");
  }

  private whole(min: number, max: number): number {
    const value = /^\d+$/.test(this.next) ? Number(this.next) : -1;
    return value >= min && value <= max ? Number(this.pass()) : this.reject(`${min} … ${max}`);
  }

  private rowCost(): number {
    const durationUs = parseDuration(this.next.slice(1, -1)) ?? 0;
    if (!this.next.startsWith("'") || durationUs < 1 || durationUs > STREAM_LIMITS.rowUs)
      this.reject("'1us' … '10s'");
    this.position++;
    return durationUs;
  }

  private name(): string {
    return this.atName ? this.pass().toLowerCase() : this.reject('<name>');
  }

  private list<T>(separator: string, one: () => T): T[] {
    const items = [one()];
    while (this.take(separator)) items.push(one());
    return items;
  }

  private choice<const T extends string>(values: readonly T[]): T {
    const matchedValue = values.find((value) => this.take(value) || this.take(`'${value}'`));
    return matchedValue ?? this.reject(values.map((value) => `'${value}'`).join(' | '));
  }

  private oneOf<const T extends string>(words: readonly T[]): T {
    return words.find((word) => this.take(word)) ?? this.reject(words.join(' | ').toUpperCase());
  }

  private expect(...words: readonly string[]): void {
    for (const word of words) this.oneOf([word]);
  }

  private take(word: string): boolean {
    if (this.next !== word) return false;
    this.position++;
    return true;
  }

  private pass(): string {
    return this.tokens[this.position++]?.[0] ?? '';
  }

  private reject(expected: string): never {
    throw new SqlRejection([
      'sql.syntax',
      this.offset + 1,
      expected,
      this.next === '' ? '<end>' : JSON.stringify(this.pass().slice(0, 40)),
    ]);
  }

  private get next(): string {
    return this.tokens[this.position]?.[0].toLowerCase() ?? '';
  }

  private get offset(): number {
    return this.tokens[this.position]?.index ?? this.text.length;
  }

  private get atName(): boolean {
    return /^[a-z_]\w{0,62}$/.test(this.next) && !RESERVED_WORD_PATTERN.test(this.next);
  }
}

function lastPart(name: string): string {
  return name.slice(name.indexOf('.') + 1);
}
