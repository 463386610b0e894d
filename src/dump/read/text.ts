import { parseDurationMs } from '../time.ts';
import { readJsonOutput } from './json-output.ts';
import { normalizePdSettings } from './config.ts';
import { jqOrGrepOutputCompleteness, sqlResultCompleteness } from './completeness.ts';
import { parseGrepOutput, JSON_MEMBER_LINE, JSON_OPENING_LINE } from './grep.ts';
import { asJsonFields, JsonReader, asJsonArray } from './json.ts';
import type { JsonFields, Json } from './json.ts';
import { readKubernetes } from './kubernetes.ts';
import { readYaml, YAML_FIRST_LINE, yamlEnd } from './yaml.ts';
import { readLogLine, unwrapLogLines } from './logs.ts';
import { readOperator } from './operators.ts';
import { readPlacementPolicyLine } from './placement.ts';
import { reportParseProblem, emptyParsedText } from './parsed-text.ts';
import type { ParsedText } from './parsed-text.ts';
import { recordKindOf, readRecords } from './records.ts';
import type { RecordKind } from './records.ts';
import { readRegion } from './regions.ts';
import { TiupDisplayReader, readServers } from './servers.ts';
import { normalizeColumnName, OMITTED_ROWS_LINE, TableReader } from './table.ts';
import type { Table } from './table.ts';
import {
  isLineWithoutData,
  isCommandLine,
  binaryFormatOf,
  unsupportedKindOfJson,
  unsupportedKindOfLine,
} from './unsupported.ts';
import type { UnsupportedText } from './unsupported.ts';

/** The largest text that is read: enough for a quarter of a million Regions, as pd-ctl indents them. */
export const TEXT_BYTES_MAX = 256 * 1_048_576;

/** The most characters examined in one line, more than any command or log line has. JSON is not read by lines, so it may be longer. */
const LINE_MAX = 16_384;
const JSON_BEGINS = /^[\s,]*(?=\{|\[\s*(?:$|["{\]])|"[\w-]+"\s*:)/;
const COMMAND_PATTERN =
  /(?:^|[\s/»>])(?:stores?|regions?|config|schedulers?|operators?|hot|hotspot|changefeeds?|service-gc-safepoint)(?:$|[\s/?"'])/;
/** Matches terminal colour codes and zero-width characters. */
const INVISIBLE_CHARS = /\p{Cc}\[[\d;]*[mK]|[\u200b\ufeff]/gu;
/** Matches the Unicode spaces that web pages and chat tools substitute for plain ones. */
const OTHER_SPACES = /[\u00a0\u2002-\u200a\u202f\u3000]/g;
const QUERY_BEGINS = /(?:^|[>$#] *|(?:-\w*e|--execute)[ =]*["'])(?:select|show)(?:\s|$)/i;
const QUERY_GOES_ON = /^(?:->|(?:from|where|and|or|on|join|left|inner|order|group|having|limit)\b)/i;

/**
 * Parses a pasted text with any mix of the output of pd-ctl, tiup and cdc, tables, layouts, log lines and await-trees, with prompts between
 * them.
 */
export function parsePastedText(name: string, pasted: string): ParsedText {
  const parsed = emptyParsedText(name);
  const binaryFormat = binaryFormatOf(pasted);
  if (binaryFormat !== undefined) return { ...parsed, problems: [['read.packed', name, binaryFormat]] };
  let text = pasted
    .replaceAll(INVISIBLE_CHARS, '')
    .replaceAll(OTHER_SPACES, ' ')
    .replaceAll(/\r(?!\n)/g, '\n');
  // Forums turn all quotes into curly ones, even those around JSON names, or leave them HTML-escaped.
  if (/\[“|”:/.test(text)) text = text.replaceAll(/[“”]/g, '"');
  if (text.includes('&quot;:')) text = text.replaceAll('&quot;', '"');
  new Scanner(unwrapLogLines(text), parsed).scan();
  for (const config of [parsed.config, parsed.plannedConfig]) normalizePdSettings(config, parsed);
  if (parsed.kinds.size === 0 && parsed.problems.length === 0)
    reportParseProblem(parsed, ['read.nothing', name]);
  return parsed;
}

class Scanner {
  private readonly text: string;
  private readonly parsed: ParsedText;
  private readonly tables = new TableReader((table) => this.table(table));
  private readonly display: TiupDisplayReader;
  private command = '';
  private query = '';
  /** The current sequence of objects that jq has printed one after another; null outside such a sequence. */
  private run: { kind: RecordKind; rows: JsonFields[]; command: string; hasGap: boolean } | null = null;
  private inTree = false;
  private isCut = false;
  /** The offset at which each unsupported kind of text first appears. */
  private readonly unread = new Map<UnsupportedText, number>();
  private readonly skipped = { count: 0, at: 0, words: '' };
  /** True inside an unsupported text that has been reported already, so that its further lines are skipped silently. */
  private inUnread = false;
  /** Caches the last line number that was computed, and that line's offset, since a table may ask for the line of each row. */
  private lastLinePosition = { line: 1, from: 0 };

  constructor(text: string, parsed: ParsedText) {
    this.text = text;
    this.parsed = parsed;
    this.display = new TiupDisplayReader(parsed, (offset) => this.cutAt(offset));
  }

  scan(): void {
    const { text, parsed, skipped } = this;
    let end = -1;
    for (let offset = 0; offset < text.length;) {
      if (end < offset) end = text.indexOf('\n', offset);
      if (end < 0) end = text.length;
      offset = this.block(text.slice(offset, Math.min(end, offset + LINE_MAX)), offset) ?? end + 1;
    }
    this.tables.end();
    this.endLists();
    for (const [kind, offset] of this.unread)
      parsed.problems.push([`unread.${kind}`, parsed.name, this.lineAt(offset)]);
    if (skipped.count > 0 && parsed.kinds.size > 0)
      reportParseProblem(parsed, [
        'read.skipped',
        parsed.name,
        this.lineAt(skipped.at),
        skipped.words,
        skipped.count - 1,
      ]);
  }

  /** Reads the line or block at `at`. Returns the offset at which to continue, or null to continue with the next line. */
  private block(line: string, offset: number): number | null {
    const trimmedLine = line.trim();
    const jsonIndent = JSON_BEGINS.exec(line)?.[0].length;
    const grepEnd = this.grep(trimmedLine, offset);
    if (grepEnd !== null) return grepEnd;
    // Parse the line as JSON, unless it is an element of a TOML list, which only looks like JSON.
    if (jsonIndent !== undefined && !(this.inUnread && this.unread.has('toml') && /^\s+|^\{.*=/.test(line))) {
      this.tables.end();
      return Math.max(offset + jsonIndent + 1, this.json(offset + jsonIndent));
    }
    if (this.run !== null && OMITTED_ROWS_LINE.test(trimmedLine)) this.run.hasGap = true;
    if (readLogLine(line.trimEnd(), this.parsed) || this.treeLine(line.trimEnd())) {
      if (this.command.includes('grep')) this.command = '';
      return null;
    }
    if (readPlacementPolicyLine(trimmedLine, this.parsed) || this.queryLine(trimmedLine)) return null;
    if (
      this.tables.take(line.replace(/\r$/, ''), offset) ||
      this.display.take(trimmedLine, this.command, offset)
    )
      return null;
    if (YAML_FIRST_LINE.test(line.trimEnd())) return this.yaml(offset);
    this.line(trimmedLine, offset);
    return null;
  }

  private line(words: string, offset: number): void {
    const { parsed, skipped } = this;
    const unsupportedKind = unsupportedKindOfLine(words);
    if (words.includes('(kind:')) readOperator(words, parsed);
    else if (/^(?:Failed to |\[[45]\d\d\] |Error: |curl: \(|jq: error)/.test(words))
      reportParseProblem(parsed, [
        /refused|no endpoint|timeout|connect/.test(words) ? 'read.unreached' : 'read.failed',
        parsed.name,
      ]);
    else if (unsupportedKind !== undefined) this.refuse(unsupportedKind, offset);
    else {
      const isCommand = isCommandLine(words);
      parsed.version = /ctl[:/]v(\d+\.\d+\.\d+)/.exec(words)?.[1] ?? parsed.version;
      // tiup echoes a command without the pipe that follows it, so do not let the echo replace the remembered command line.
      const isEcho = words.startsWith('Starting component') && this.command.includes('tiup');
      if ((COMMAND_PATTERN.test(words) || /\b(?:display|jq|grep)\b/.test(words)) && !isEcho) {
        this.endLists();
        this.command = words;
      }
      if (isCommand) this.inUnread = false;
      if (isCommand || isLineWithoutData(words) || this.inUnread || /tiup|rows? affected/i.test(words))
        return;
      if (/\b(?:jq|grep|awk)\b/.test(this.command) && this.command !== words) this.refuse('excerpt', offset);
      // Quote only the first words of a skipped line: the rest may be a password.
      else if (skipped.count++ === 0)
        Object.assign(skipped, {
          at: offset,
          words: /[\p{L}\d][\p{L}\d _.-]{0,30}/u.exec(words)?.[0].trim(),
        });
    }
  }

  /** Consumes a line of a SQL statement, which may span several lines. Returns false for any other line. */
  private queryLine(words: string): boolean {
    const isQueryOpen = this.query !== '' && !/;|\\G/.test(this.query) && this.query.length < LINE_MAX;
    const listsColumns = /(?:select|,)$/i.test(this.query);
    if (isQueryOpen && (listsColumns || QUERY_GOES_ON.test(words))) this.query += ` ${words}`;
    else if (QUERY_BEGINS.test(words) && !/^[|"]/.test(words)) {
      this.tables.end();
      this.query = words;
      this.inUnread = false;
    } else return false;
    return true;
  }

  private table({ offset, columns, rows, starts, hasSemicolons, isClosed, gap, uneven }: Table): void {
    const { parsed, query } = this;
    this.query = '';
    const kind = recordKindOf(rows[0] ?? {});
    const hasKnownHeader = recordKindOf(Object.fromEntries(columns.map((name) => [name, null]))) !== null;
    const completeness = gap >= 0 ? 'part' : sqlResultCompleteness(query, isClosed, rows.length);
    const lineOf = starts.length === 0 ? undefined : (i: number) => this.lineAt(starts[i] ?? offset);
    if (
      kind !== null &&
      readRecords(kind, rows, { extent: completeness, query, lineOf, hasSemicolons }, parsed)
    ) {
      if (gap >= 0) this.cutAt(gap, uneven);
    } else if (hasKnownHeader && rows.length === 0) {
      if (gap >= 0) this.cutAt(gap, uneven);
      else reportParseProblem(parsed, ['read.no-rows', parsed.name, this.lineAt(offset)]);
    } else if (!parsed.kinds.has('policies')) {
      this.refuse('table', offset);
      this.inUnread = false;
    }
  }

  private yaml(offset: number): number {
    const end = yamlEnd(this.text, offset);
    const { isRead, mistake, alias } = readYaml(this.text.slice(offset, end), this.parsed);
    if (alias !== undefined)
      reportParseProblem(this.parsed, [
        `read.${alias.fault}`,
        this.parsed.name,
        this.lineAt(offset + alias.offset),
        alias.name,
      ]);
    else if (mistake !== null) this.cutAt(offset + mistake);
    else if (!isRead && !this.inUnread) this.refuse('yaml', offset);
    return Math.max(offset + 1, end);
  }

  private grep(words: string, offset: number): number | null {
    const isJsonMember = JSON_MEMBER_LINE.test(words);
    if (!isJsonMember && !JSON_OPENING_LINE.test(words)) return null;
    // Only a line with a JSON member is known to be grep's output. Text that begins with a bracket may be valid JSON even below a grep
    // command, if grep kept the context lines.
    const grepOutput = parseGrepOutput(this.text, offset, isJsonMember && this.command.includes('grep'));
    if (grepOutput === null) return null;
    const kind = recordKindOf(grepOutput.rows.find((row) => recordKindOf(row) !== null) ?? {});
    if (kind === 'stores' || kind === 'addresses') {
      const isPicked = this.text.slice(offset, grepOutput.end).includes('\n--') || this.command === '';
      const isDamaged = /^\s*"/.test(this.text.slice(grepOutput.end, grepOutput.end + LINE_MAX));
      const completeness = isPicked || isDamaged ? 'part' : jqOrGrepOutputCompleteness(this.command);
      readRecords(
        kind,
        grepOutput.rows.filter(
          (row) => (kind === 'stores' ? 'id' in row : 'address' in row) || recordKindOf(row) === kind,
        ),
        { extent: completeness, query: '' },
        this.parsed,
      );
    } else {
      const members = Object.fromEntries(grepOutput.rows.flatMap((row) => Object.entries(row)));
      const isWhole = (value: Json | undefined): boolean => value !== undefined && value !== members;
      const source = { parsed: this.parsed, command: this.command, regions: 0, isWhole };
      if (!this.recognises(() => readJsonOutput(members, source))) this.refuse('excerpt', offset);
    }
    this.command = '';
    return grepOutput.end;
  }

  /** Reads the JSON value at `at`, and returns the offset at which it ends. */
  private json(offset: number): number {
    const { parsed, command } = this;
    const regionCountBefore = parsed.regions.length;
    let index = 0;
    const reader = new JsonReader(this.text, offset, (element) =>
      readRegion(element, `regions.${index++}`, parsed),
    );
    const value = reader.read();
    const isWhole = (each: Json | undefined): boolean => reader.isWhole(each);
    if (reader.gap >= 0) this.cutAt(reader.gap);
    if (reader.gap >= 0 && this.run !== null) this.run.hasGap = true;
    // A comma after the value shows that it is an element of a list whose beginning is cut off.
    const isElement = this.text[offset] === '"' || this.text[reader.offset] === ',';
    if (!isElement && this.records(value, isWhole)) return reader.offset;
    this.endLists();
    const isRead =
      readServers(value, isWhole(value), parsed) ||
      readKubernetes([asJsonFields(value)], isWhole(value), parsed) ||
      this.recognises(() =>
        readJsonOutput(value, {
          parsed,
          command,
          regions: parsed.regions.length - regionCountBefore,
          isWhole,
        }),
      );
    const isEmpty = Array.isArray(value) && value.length === 0;
    if (!isRead && !isEmpty && reader.gap < 0) {
      if (isElement || this.isCut) this.cutAt(offset);
      else this.refuse(unsupportedKindOfJson(value, command), offset);
    }
    this.command = '';
    return reader.offset;
  }

  /**
   * Collects flat JSON objects, alone or in a list, as records; if the command uses jq, also nested stores. Returns false for any other
   * value.
   */
  private records(value: Json | undefined, isWhole: (value: Json | undefined) => boolean): boolean {
    const command = this.run?.command ?? this.command;
    const rows = (Array.isArray(value) ? value : [value]).filter(isWhole).map((each): JsonFields => {
      const { store, status, ...rest } = asJsonFields(each);
      const isNested = command.includes('jq') && typeof (store ?? status) === 'object';
      const fields = isNested
        ? { ...rest, ...asJsonFields(status), ...asJsonFields(store) }
        : asJsonFields(each);
      // In PD's own objects, missing `labels` mean that the store has none.
      const labels = 'git_hash' in fields || (isNested && store !== undefined) ? { labels: [] } : {};
      return {
        ...labels,
        ...Object.fromEntries(
          Object.entries(fields).map(([name, inner]) => [normalizeColumnName(name), inner]),
        ),
      };
    });
    const [first = {}] = rows;
    const last = this.run?.kind === 'stores' ? this.run.rows.at(-1) : undefined;
    if (last !== undefined && Object.keys(asJsonFields(value)).join() === 'status') {
      Object.assign(last, first);
      return true;
    }
    const kind =
      'level' in first || 'region_epoch' in first || typeof asJsonArray(first['peers'])[0] === 'object'
        ? null
        : recordKindOf(first);
    if (kind === null) return false;
    if (this.run?.kind !== kind) {
      this.endLists();
      this.run = { kind, rows: [], command, hasGap: false };
    }
    for (const row of rows) this.run?.rows.push(row);
    if (this.run !== null && !isWhole(value)) this.run.hasGap = true;
    this.command = '';
    return true;
  }

  /** Runs the parser `read`, and returns true if it recognises any content, even of a kind that occurred earlier in the pasted text. */
  private recognises(read: () => void): boolean {
    const { kinds } = this.parsed;
    const kindsBefore = [...kinds];
    kinds.clear();
    read();
    const hasReadContent = kinds.size > 0;
    for (const kind of kindsBefore) kinds.add(kind);
    return hasReadContent;
  }

  /** Finishes any list in the pasted text that has no closing bracket, and so ends where the next command or output begins. */
  private endLists(): void {
    const { run, query } = this;
    this.display.end(this.command);
    this.run = null;
    if (run === null) return;
    const byQuery = sqlResultCompleteness(query, false, run.rows.length);
    const completeness = run.hasGap || byQuery === 'part' ? 'part' : jqOrGrepOutputCompleteness(run.command);
    readRecords(run.kind, run.rows, { extent: completeness, query }, this.parsed);
  }

  /** Consumes a line of an await-tree: `Actor 7: …`, or an indented line that ends with its waiting time. Returns false for any other line. */
  private treeLine(line: string): boolean {
    const { actors, kinds } = this.parsed;
    const id = /^\s*Actor (\d+)(?::| \[)/.exec(line)?.[1];
    if (id !== undefined) {
      actors.push({ id: Number(id), spans: [] });
      kinds.add('await-tree');
      this.inTree = true;
      return true;
    }
    if (line.startsWith('>>') || line.startsWith('---')) this.inTree = false;
    const waitTimeMatch = this.inTree
      ? / \[(?:!!! )?([\d.]+[mnuµμ]?s)\](?: +<== current)?$/.exec(line)
      : null;
    if (waitTimeMatch === null) return false;
    const name = line.slice(0, waitTimeMatch.index).trim();
    actors
      .at(-1)
      ?.spans.push({ indent: line.search(/\S/), name, ms: parseDurationMs(waitTimeMatch[1]) ?? 0 });
    return true;
  }

  private refuse(kind: UnsupportedText, offset: number): void {
    if (!this.unread.has(kind) && !(kind === 'toml' && this.unread.has('inventory')))
      this.unread.set(kind, offset);
    this.inUnread = kind !== 'json' && kind !== 'captures' && kind !== 'sql-error';
  }

  private cutAt(offset: number, uneven?: Table['uneven']): void {
    const { parsed } = this;
    if (uneven !== undefined)
      reportParseProblem(parsed, [
        'read.uneven',
        parsed.name,
        this.lineAt(offset),
        uneven.cells,
        uneven.columns,
      ]);
    else if (!this.isCut) reportParseProblem(parsed, ['read.cut', parsed.name, this.lineAt(offset)]);
    this.isCut = true;
  }

  private lineAt(offset: number): number {
    const { text } = this;
    const end = Math.min(offset, text.length - 1);
    let { line, from } = end < this.lastLinePosition.from ? { line: 1, from: 0 } : this.lastLinePosition;
    for (let i = text.indexOf('\n', from); i >= 0 && i < end; i = text.indexOf('\n', from)) {
      line++;
      from = i + 1;
    }
    this.lastLinePosition = { line, from };
    return line;
  }
}
