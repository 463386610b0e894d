import type { JsonFields } from './json.ts';

/** The result of a SQL query as clients print or save it: between bars, with `\G`, as CSV, or separated by tabs or spaces. */
export interface Table {
  /** The offset in the text at which the table begins. */
  readonly offset: number;
  readonly rows: JsonFields[];
  /** The offset at which each row begins; empty for `\G` output, which numbers its rows. */
  readonly starts: number[];
  /** True if semicolons separate the cells, as in spreadsheets of locales where the comma is the decimal mark. */
  readonly hasSemicolons: boolean;
  /** True if the table has its bottom border or its row count, and no row is missing. */
  isClosed: boolean;
  /** The offset of the first truncated or omitted row; −1 if there is none. */
  gap: number;
  /** Set if the table's first bad row (at `gap`) has a different number of cells than the header. */
  uneven?: { readonly cells: number; readonly columns: number };
  readonly columns: readonly string[];
}

/** A table header without `|` separators must have one of these columns, which distinguishes it from prose. */
const KEY_COLUMNS = ['store_id', 'region_id', 'address', 'instance', 'store_state_name'];
const BORDER = /^(?:\+[-=+]+|[┌├└╞╒╘][^\p{L}\d]+)$/u;
const UNDERLINE = /^[-=|:+\s]{3,}$/;
const FOOTER = /^\(?(\d+) rows?(?: in set|\))/;
const RECORD_HEADER = /^\*{3,}[ [\d.]+row[ \]]+\*{3,}$/;
const FIELD_LINE = /^([\w.()* ]+?)\s*[:|](?: +(.*))?$/;
export const OMITTED_ROWS_LINE = /^[|\s]*(?:\.{3,}|…+|。{3,})[|.\s]*$/;

/** Normalizes a column's name: `p.STORE_ID`, `Store ID` and `storeId` all become `store_id`. */
export const normalizeColumnName = (name: string): string =>
  name
    .replace(/\(MB\)$/i, '')
    .replace(/^.*\./, '')
    .replaceAll(/(?<=[a-z])(?=[A-Z])|[\s-]+/g, '_')
    .replaceAll('`', '')
    .toLowerCase();

type Split = (line: string) => string[];

const byBars: Split = (line) => line.trim().split(/[|│]/).slice(1, -1);
/** Splits a row at spaces, except those inside sizes, times and lists. */
const byBlanks: Split = (line) => line.match(/\[.*\]|[\d.,]+ [KMGTP]i?B|\d{4}-\d\d-\d\d \d\d:\S+|\S+/g) ?? [];

function byDelimiter(delimiter: string): Split {
  const cellPattern = new RegExp(
    ` *"((?:[^"]|"")*)" *(?=${delimiter}|$)|\\[\\{.*\\}\\]|[^${delimiter}]*`,
    'y',
  );
  return (line) => {
    const cells: string[] = [];
    for (cellPattern.lastIndex = 0; cellPattern.lastIndex <= line.length; cellPattern.lastIndex++) {
      const [rawCell = '', quoted] = cellPattern.exec(line) ?? [];
      cells.push(quoted?.replaceAll('""', '"') ?? rawCell);
    }
    return cells;
  };
}

const bySemicolons = byDelimiter(';');
const SPLITS = [byDelimiter('\t'), byDelimiter(','), bySemicolons, byDelimiter('\\|'), byBlanks];

const isHeader = (names: readonly string[], split: Split): boolean =>
  names.length > 1 &&
  names.some((name) => KEY_COLUMNS.includes(name)) &&
  names.every((name) => /^(?:[a-z][\w()*]{0,30})?$/.test(name)) &&
  (split !== byBlanks || 2 * names.filter((name) => name.includes('_')).length >= names.length);

/** Returns a cell's text, or null for any client's spelling of NULL. Unwraps `="1"` and `'1`, which keep a spreadsheet from changing a cell. */
function valueOf(cell: string): string | null {
  const text = cell.trim();
  if (/^(?:null|<null>|\(null\)|\\N)$/i.test(text)) return null;
  return /^[=']/.test(text) ? text.replace(/^="(.*)"$|^'(.*?)'?$/, '$1$2') : text;
}

/** Consumes a text line by line, and calls `onTable` at the end of each table. */
export class TableReader {
  private table: Table | null = null;
  /** Splits a row of the current table into cells. Null for `\G` output, which has one line per column. */
  private split: Split | null = null;
  private readonly onTable: (table: Table) => void;

  constructor(onTable: (table: Table) => void) {
    this.onTable = onTable;
  }

  /** Consumes a line of a table. Returns false for any other line. */
  take(given: string, offset: number): boolean {
    // Strip a leading `--` or `>`: people keep query results in SQL comments, and quote them.
    const line = given.replace(/^\s*(?:--|>) (?=\s*(?:[|+*\d]|\w+:))/, '');
    const trimmedLine = line.trim();
    if (this.table !== null && this.goesOn(this.table, line, trimmedLine, offset)) return true;
    this.end();
    if (BORDER.test(trimmedLine) || FOOTER.test(trimmedLine)) return true;
    if (RECORD_HEADER.test(trimmedLine)) return this.begin(offset, null, [], [{}]);
    if (/^[|│]/.test(trimmedLine)) return this.begin(offset, byBars, namesOf(byBars(line)), []);
    if (!/store.?id|region.?id|address|instance|store_state/i.test(trimmedLine)) return false;
    for (const split of SPLITS) {
      const names = namesOf(split(line));
      if (isHeader(names, split)) return this.begin(offset, split, names, []);
    }
    return false;
  }

  end(): void {
    const { table } = this;
    if (table === null) return;
    this.table = null;
    const [first = {}] = table.rows;
    if (this.split === null && Object.keys(table.rows.at(-1) ?? {}).length < Object.keys(first).length) {
      table.rows.pop();
      table.gap = table.offset;
    }
    table.isClosed &&= table.gap < 0;
    this.onTable(table);
  }

  private begin(offset: number, split: Split | null, columns: readonly string[], rows: JsonFields[]): true {
    this.table = {
      offset,
      columns,
      rows,
      starts: [],
      hasSemicolons: split === bySemicolons,
      isClosed: false,
      gap: -1,
    };
    this.split = split;
    return true;
  }

  private goesOn(table: Table, line: string, words: string, offset: number): boolean {
    const count = FOOTER.exec(words)?.[1];
    if (count !== undefined) {
      table.isClosed = true;
      if (Number(count) > table.rows.length) markGap(table, offset);
      this.end();
      return true;
    }
    if (/^[\s,;]*$/.test(words)) return true;
    if (OMITTED_ROWS_LINE.test(words)) {
      markGap(table, offset);
      return true;
    }
    if (BORDER.test(words) || UNDERLINE.test(words)) {
      table.isClosed = table.rows.length > 0;
      return true;
    }
    return this.split === null ? takeField(table, words) : this.takeRow(table, this.split, line, offset);
  }

  private takeRow(table: Table, split: Split, line: string, offset: number): boolean {
    const { columns } = table;
    const trimmedLine = line.trim();
    const cells = split(line);
    const isData =
      split === byBars ? /^[|│]/.test(trimmedLine) : /^["\s]*\d/.test(trimmedLine) || cells.length > 1;
    // A line without a digit is taken as the header of the next table, unless it is directly below this table's header, where it holds
    // units or remarks.
    const isRemark =
      table.rows.length === 0 && cells.length === columns.length && !isHeader(namesOf(cells), split);
    if (!isData || (!/\d/.test(trimmedLine) && !isRemark && (table.isClosed || split !== byBars)))
      return false;
    if (cells.length === columns.length) {
      table.rows.push(Object.fromEntries(columns.map((name, i) => [name, valueOf(cells[i] ?? '')])));
      table.starts.push(offset);
      table.isClosed = false;
      return true;
    }
    const isRow =
      split === byBars ||
      /^["\s]*\d/.test(trimmedLine) ||
      (split !== byBlanks && 2 * cells.length > columns.length);
    if (table.isClosed || !isRow) return false;
    if (table.gap < 0) table.uneven = { cells: cells.length, columns: columns.length };
    markGap(table, offset);
    return true;
  }
}

/** Consumes a line of `\G` output: a field, or the heading of the next record. Record 1 begins another table. */
function takeField(table: Table, words: string): boolean {
  if (RECORD_HEADER.test(words)) return !/[ []1\./.test(words) && table.rows.push({}) > 0;
  const [, name, value = ''] = FIELD_LINE.exec(words) ?? [];
  const row = table.rows.at(-1);
  if (name !== undefined && row !== undefined) row[normalizeColumnName(name)] = valueOf(value);
  return name !== undefined;
}

/** Records the offset of a missing row. Only a table's first gap is kept. */
function markGap(table: Table, offset: number): void {
  if (table.gap < 0) table.gap = offset;
}

const namesOf = (cells: readonly string[]): string[] => cells.map((cell) => normalizeColumnName(cell.trim()));
