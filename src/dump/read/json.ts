/**
 * A JSON value as people paste it, in which integers of 16 or more digits are kept as strings. `JSON.parse` will not do: it rounds
 * timestamps, returns nothing for a truncated text, and holds a hundred thousand Regions at once.
 */
export type Json = null | boolean | number | string | Json[] | JsonFields;
export interface JsonFields {
  [name: string]: Json | undefined;
}

const DEPTH_MAX = 64;
const SCALAR = /-?\d+(?:\.\d+)?(?:[eE][+-]?\d+)?|true|false|null/y;
const ELLIPSIS = /\[\.{3,}\]|\.{3,}|…+/y;
const LINE_FEED = 10;
const QUOTE = 34;
const COMMA = 44;
const BACKSLASH = 92;
const NO_BREAK_SPACE = 0xa0;

export class JsonReader {
  private readonly text: string;
  offset: number;
  /** True if parsing stopped at `offset`, before the end of the value. */
  broken = false;
  /** The offset of the first place where part of the JSON is missing; −1 if nothing is. */
  gap = -1;
  private gaps = 0;
  /** Whether the JSON is indented, judged by its second non-empty line: forums drop the indentation of some lines and keep that of others. */
  private indented: boolean | null = null;
  private readonly partial = new Set<Json | undefined>();
  /** Called with each complete element of the list `regions`. The parsed list itself stays empty. */
  private readonly onRegion: (element: Json) => void;

  constructor(text: string, offset: number, onRegion: (element: Json) => void) {
    this.text = text;
    this.offset = offset;
    this.onRegion = onRegion;
  }

  /** Parses an object, a list, or the members of an object whose opening brace was not pasted. */
  read(): Json | undefined {
    return this.text[this.offset] === '"' ? this.members(0, true) : this.value(0, false);
  }

  isWhole(value: Json | undefined): boolean {
    return value !== undefined && !this.partial.has(value);
  }

  private value(depth: number, streams: boolean): Json | undefined {
    const { text } = this;
    const char = text[this.offset];
    if (char === '"') return this.string();
    if (char === '{' || char === '[') {
      // In indented JSON, a bracket in the first column starts the next command's output.
      if (depth > DEPTH_MAX || (this.indented && text[this.offset - 1] === '\n')) return this.stop();
      this.offset++;
      return char === '{' ? this.members(depth, false) : this.elements(depth, streams);
    }
    SCALAR.lastIndex = this.offset;
    // A number at the very end of the text may have been truncated.
    if (!SCALAR.test(text) || SCALAR.lastIndex === text.length) return this.stop();
    const word = text.slice(this.offset, SCALAR.lastIndex);
    this.offset += word.length;
    if (char === 'n') return null;
    if (char === 't' || char === 'f') return char === 't';
    return word.length >= 16 && /^\d+$/.test(word) ? word : Number(word);
  }

  private members(depth: number, headless: boolean): JsonFields {
    const fields: JsonFields = {};
    const gapsBefore = this.gaps;
    while (this.goesOn('}')) {
      if (headless && this.text[this.offset] !== '"') {
        this.gaps++;
        break;
      }
      const name = this.string();
      if (name === undefined) break;
      this.skip();
      if (this.text[this.offset] !== ':') {
        this.stop();
        break;
      }
      this.offset++;
      this.skip();
      const value = this.value(depth + 1, depth === 0 && name === 'regions');
      if (name !== '__proto__') fields[name] = value;
    }
    if (this.gaps > gapsBefore) this.partial.add(fields);
    return fields;
  }

  private elements(depth: number, streams: boolean): Json[] {
    const list: Json[] = [];
    const gapsBefore = this.gaps;
    while (this.goesOn(']')) {
      const value = this.value(depth + 1, false);
      if (value === undefined || !(this.isWhole(value) || (!streams && isUsefulWhenCut(value)))) continue;
      if (streams) this.onRegion(value);
      else list.push(value);
    }
    if (this.gaps > gapsBefore) this.partial.add(list);
    return list;
  }

  /** Advances to the next member or element. Returns false at the end of the object or list, or once parsing has stopped. */
  private goesOn(closing: string): boolean {
    while (!this.broken) {
      this.skip();
      const char = this.text[this.offset];
      if (char === closing) {
        this.offset++;
        return false;
      }
      ELLIPSIS.lastIndex = this.offset;
      if (char === '"' || !ELLIPSIS.test(this.text)) return true;
      this.leftOut();
      this.offset = ELLIPSIS.lastIndex;
    }
    return false;
  }

  private string(): string | undefined {
    const { text, offset } = this;
    if (text.charCodeAt(offset) !== QUOTE) return this.stop();
    let hasEscape = false;
    for (let i = offset + 1; i < text.length; i++) {
      const code = text.charCodeAt(i);
      if (code === LINE_FEED) break;
      if (code === QUOTE) {
        this.offset = i + 1;
        return hasEscape ? unquote(text.slice(offset, i + 1)) : text.slice(offset + 1, i);
      }
      if (code === BACKSLASH) {
        hasEscape = true;
        i++;
      }
    }
    return this.stop();
  }

  /** Skips whitespace and commas. A surplus or missing comma does not change the meaning. */
  private skip(): void {
    const { text } = this;
    for (; this.offset < text.length; this.offset++) {
      const code = text.charCodeAt(this.offset);
      if (code > 32 && code !== COMMA && code !== NO_BREAK_SPACE) return;
      if (code === LINE_FEED && this.indented === null && /^[^\r\n]/.test(text[this.offset + 1] ?? ''))
        this.indented = text[this.offset + 1] === ' ' || text[this.offset + 1] === '\t';
    }
  }

  private leftOut(): void {
    if (this.gap < 0) this.gap = this.offset;
    this.gaps++;
  }

  private stop(): undefined {
    this.leftOut();
    this.broken = true;
    return undefined;
  }
}

/**
 * True if a truncated element is still usable. A changefeed begins with its state and checkpoint, and a rule bundle with complete rules,
 * but half a store would mislead.
 */
function isUsefulWhenCut(value: Json): boolean {
  const fields = asJsonFields(value);
  return 'summary' in fields || 'checkpoint_tso' in fields || ('group_id' in fields && 'rules' in fields);
}

/** Returns the contents of a quoted JSON string. If it has escapes that JSON does not know, the escapes are left as they are. */
export function unquote(quoted: string): string {
  if (!quoted.startsWith('"')) return quoted;
  try {
    return JSON.parse(quoted) as string;
  } catch {
    return quoted.slice(1, -1);
  }
}

export const asJsonFields = (value: Json | undefined): JsonFields =>
  typeof value === 'object' && value !== null && !Array.isArray(value) ? value : {};
export const asJsonArray = (value: Json | undefined): Json[] => (Array.isArray(value) ? value : []);
export const asJsonText = (value: Json | undefined): string =>
  value === undefined || typeof value === 'object' ? '' : String(value).trim();

/** Parses a non-negative number, given as a number or as text; null for anything else. */
export function asNonNegativeNumber(value: Json | undefined): number | null {
  const number = typeof value === 'string' && value.trim() !== '' ? Number(value) : value;
  return typeof number === 'number' && Number.isFinite(number) && number >= 0 ? number : null;
}
