import { durationMs } from '../time.ts';
import { readAnswer } from './answers.ts';
import { JsonReader } from './json.ts';
import { readLogLine, unwrapLogLines } from './logs.ts';
import { readOperator } from './operators.ts';
import { readPolicyLine } from './placement.ts';
import { complain, emptyReading } from './reading.ts';
import type { Reading } from './reading.ts';
import { readRegion } from './regions.ts';
import { readStoreRow } from './stores.ts';

/** A quarter of a million Regions, as pd-ctl indents them. */
export const TEXT_BYTES_MAX = 256 * 1_048_576;

/** Longer than any command or log line; JSON is not read by lines. */
const LINE_MAX = 16_384;
const JSON_BEGINS = /^[\s,]*(?=\{|\[\s*(?:$|["{\]])|"[\w-]+"\s*:)/;
const COMMAND =
  /(?:^|[\s/»>])(?:stores?|regions?|config|schedulers?|operators?|hot|hotspot|changefeeds?|service-gc-safepoint)(?:$|[\s/?"'])/;
/** Colours of a terminal, and characters without width. */
const INVISIBLE = /\p{Cc}\[[\d;]*[mK]|[\u200b\ufeff]/gu;

/** Reads whatever a text holds: answers of pd-ctl and cdc, log lines, tables and await-trees, with prompts between them. */
export function readText(name: string, pasted: string): Reading {
  const into = emptyReading(name);
  const text = unwrapLogLines(pasted.replaceAll(INVISIBLE, '').replaceAll(/\r(?!\n)/g, '\n'));
  // Forums curl every quote, also those around names.
  new Scanner(/\[“|”:/.test(text) ? text.replaceAll(/[“”]/g, '"') : text, into).scan();
  if (into.kinds.size === 0 && into.problems.length === 0) complain(into, ['read.nothing', name]);
  return into;
}

class Scanner {
  private readonly text: string;
  private readonly into: Reading;
  private command = '';
  /** Of the SQL table that is being read. */
  private columns: readonly string[] = [];
  private inTree = false;
  private cut = false;

  constructor(text: string, into: Reading) {
    this.text = text;
    this.into = into;
  }

  scan(): void {
    const { text } = this;
    let end = -1;
    for (let at = 0; at < text.length;) {
      if (end < at) end = text.indexOf('\n', at);
      if (end < 0) end = text.length;
      const line = text.slice(at, Math.min(end, at + LINE_MAX));
      const blanks = JSON_BEGINS.exec(line)?.[0].length;
      if (blanks !== undefined) at = Math.max(at + blanks + 1, this.json(at + blanks));
      else {
        this.line(line.trimEnd(), at);
        at = end + 1;
      }
    }
  }

  /** Gives where the value ends. */
  private json(at: number): number {
    const { into, command } = this;
    const before = into.regions.length;
    let index = 0;
    const reader = new JsonReader(this.text, at, (element) =>
      readRegion(element, `regions.${index++}`, into),
    );
    const value = reader.read();
    if (reader.gap >= 0) this.cutAt(reader.gap);
    readAnswer(value, {
      into,
      command,
      regions: into.regions.length - before,
      isWhole: (each) => reader.isWhole(each),
    });
    this.command = '';
    return reader.at;
  }

  private line(line: string, at: number): void {
    const { into } = this;
    if (readLogLine(line, into) || this.treeLine(line)) return;
    const words = line.trim();
    if (readPolicyLine(words, into)) return;
    if (words.startsWith('|')) this.tableRow(words, at);
    else if (words.includes('(kind:')) readOperator(words, into);
    else if (/^(?:Failed to |\[[45]\d\d\] |Error: |curl: \()/.test(words))
      complain(into, [
        /refused|no endpoint|timeout|connect/.test(words) ? 'read.unreached' : 'read.failed',
        into.name,
      ]);
    else if (COMMAND.test(words)) {
      this.command = words;
      into.version = /ctl[:/]v(\d+\.\d+\.\d+)/.exec(words)?.[1] ?? into.version;
    }
  }

  private tableRow(line: string, at: number): void {
    const cells = line
      .split('|')
      .slice(1, -1)
      .map((cell) => cell.trim());
    const names = cells.map((cell) => cell.toLowerCase());
    if (names.includes('store_id')) this.columns = names.includes('leader_count') ? names : [];
    else if (this.columns.length === 0 || !/\d/.test(line)) return;
    else if (cells.length !== this.columns.length) this.cutAt(at);
    else readStoreRow(Object.fromEntries(this.columns.map((name, i) => [name, cells[i]])), this.into);
  }

  /** `Actor 7: …`, then indented lines that end with how long they have waited. */
  private treeLine(line: string): boolean {
    const { actors, kinds } = this.into;
    const id = /^\s*Actor (\d+)(?::| \[)/.exec(line)?.[1];
    if (id !== undefined) {
      actors.push({ id: Number(id), spans: [] });
      kinds.add('await-tree');
      this.inTree = true;
      return true;
    }
    if (line.startsWith('>>') || line.startsWith('---')) this.inTree = false;
    const waited = this.inTree ? / \[(?:!!! )?([\d.]+[mnuµμ]?s)\](?: +<== current)?$/.exec(line) : null;
    if (waited === null) return false;
    const name = line.slice(0, waited.index).trim();
    actors.at(-1)?.spans.push({ indent: line.search(/\S/), name, ms: durationMs(waited[1]) ?? 0 });
    return true;
  }

  private cutAt(at: number): void {
    if (this.cut) return;
    this.cut = true;
    const { text, into } = this;
    const end = Math.min(at, text.length - 1);
    let line = 1;
    for (let i = text.indexOf('\n'); i >= 0 && i < end; i = text.indexOf('\n', i + 1)) line++;
    complain(into, ['read.cut', into.name, line]);
  }
}
