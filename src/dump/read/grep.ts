import { unquote } from './json.ts';
import type { JsonFields } from './json.ts';

/** Reads the lines that grep selected from `pd-ctl store`: JSON members without the braces between them. */

/** Matches the file name and line number that grep may print before a line. */
const GREP_PREFIX = String.raw`^(?:[\w./-]+?[:-])?\s*`;
export const JSON_MEMBER_LINE = new RegExp(String.raw`${GREP_PREFIX}"([\w-]+)":\s*("[^"]*"|[\w.+-]+),?$`);
/** Matches a line that opens a JSON list or object, which a grep pattern such as `store` also selects. */
export const JSON_OPENING_LINE = new RegExp(String.raw`${GREP_PREFIX}"([\w-]+)":\s*([[{])$`);
const BRACKET_LINE = new RegExp(String.raw`${GREP_PREFIX}(?:"[\w-]+":\s*)?[[\]{}]+,?$`);
/** How many lines are examined to recognise grep's output. The tail of a truncated JSON value looks the same until its first brace. */
const LOOK_AHEAD = 40;

/** Distinguishes grep's output from JSON. In JSON, no member is directly inside a list, and no name repeats without a brace before it. */
class Brackets {
  isBroken = false;
  private hasBraces = false;
  /** The JSON objects and lists that were opened since the last closing bracket in grep's output. */
  private readonly opened = new Set<string>();
  private beginsList = false;

  member(isRepeated: boolean): void {
    this.isBroken ||= this.beginsList || (isRepeated && !this.hasBraces);
    this.beginsList = false;
  }

  /** Records a line that opens or closes brackets. Returns false for any other line. */
  take(line: string): boolean {
    const [, name, bracket] = JSON_OPENING_LINE.exec(line) ?? [];
    if (name === undefined && !BRACKET_LINE.test(line)) return false;
    this.beginsList = bracket === '[';
    this.hasBraces ||= !this.beginsList;
    if (name === undefined) this.opened.clear();
    else {
      this.isBroken ||= this.opened.has(name);
      this.opened.add(name);
    }
    return true;
  }
}

/**
 * Parses the output of grep over JSON, from offset `at`, into records, and returns where it ends. Null if the text could also be JSON whose
 * beginning is missing, unless `isSaid` is true (the text is known to come from grep).
 */
export function parseGrepOutput(
  text: string,
  offset: number,
  isSaid: boolean,
): { rows: JsonFields[]; end: number } | null {
  const rows: JsonFields[] = [{}];
  const brackets = new Brackets();
  let isSure = isSaid;
  let end = offset;
  for (let count = 0; end < text.length; count++) {
    const next = text.indexOf('\n', end);
    const line = text.slice(end, next < 0 ? text.length : next).trim();
    const [, name, rawValue = ''] = JSON_MEMBER_LINE.exec(line) ?? [];
    const row = rows.at(-1) ?? {};
    if (name !== undefined) brackets.member(name in row);
    if (name === 'key' || name === 'value') {
      addToLabels(row, name, rawValue);
    } else if (name !== undefined) {
      if (name in row || name === 'id') rows.push({ [name]: unquote(rawValue) });
      else row[name] = unquote(rawValue);
    } else if (line === '--') {
      isSure = true;
      rows.push({});
    } else if (line !== '' && !brackets.take(line)) break;
    isSure ||= brackets.isBroken;
    if (!isSure && count > LOOK_AHEAD) return null;
    end = next < 0 ? text.length : next + 1;
  }
  return isSure ? { rows, end } : null;
}

/** Adds a `key` or `value` line to a store's labels: a key starts a new label, and a value completes the last one. */
function addToLabels(row: JsonFields, part: 'key' | 'value', given: string): void {
  const labels = Array.isArray(row['labels']) ? row['labels'] : [];
  const value = unquote(given);
  row['labels'] =
    part === 'key'
      ? [...labels, { key: value }]
      : [...labels.slice(0, -1), Object.assign({}, labels.at(-1), { value })];
}
