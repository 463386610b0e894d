import { must } from './assert.ts';
import { ByteReader, ByteWriter } from './bytes.ts';
import { hasNonLatin1Chars, readChars, writeChars } from './chars.ts';
import { SharedAcrossCopies } from './shared-across-copies.ts';

export const STRINGS_PER_PAGE = 1_024;
/**
 * The number of the string pool's pages that stay uncompressed. Recent strings are read most often, and are added again by each replica
 * that holds them.
 */
const OPEN_PAGES_MAX = 4;
/** Runs of one character are run-length encoded from this length on, because values are padded with such runs. */
const RUN_MIN = 4;
const EMPTY_BYTES = new Uint8Array(0);

/**
 * A page of the string pool, with strings by index. It is compressed once no more are added, and garbage-collected when nothing refers to
 * it.
 */
export class StringPage {
  private open: string[] | null = [];
  private bytes: Uint8Array = EMPTY_BYTES;
  /** The offset of each string in the compressed bytes. */
  private startOffsets: Uint16Array | Uint32Array = new Uint16Array(0);

  get strings(): readonly string[] {
    return this.open ?? [];
  }

  /** Adds a string and returns its index. Must not be called after {@link pack}. */
  add(text: string): number {
    return must(this.open, 'page that is not packed').push(text) - 1;
  }

  at(place: number): string {
    if (this.open !== null) return this.open[place] as string;
    return readText(new ByteReader(this.bytes, this.startOffsets[place]));
  }

  pack(): void {
    const out = new ByteWriter();
    const startOffsets = this.strings.map((text) => {
      const start = out.length;
      writeText(text, out);
      return start;
    });
    this.bytes = out.take();
    this.startOffsets = out.length > 0xffff ? Uint32Array.from(startOffsets) : Uint16Array.from(startOffsets);
    this.open = null;
  }
}

/** The page and index at which the pool has stored a string. */
interface StringLocation {
  readonly page: StringPage;
  readonly place: number;
}

/**
 * Stores the many strings of a run compactly. A string that several stores add while its page is open is stored once:
 *
 *     add ──▶ page  page  page  page ┊ packed: kept alive only by references to them
 *             ◀────── open ────────▶
 */
export class StringPool extends SharedAcrossCopies {
  /** The string pool's pages that are not compressed yet, oldest first. */
  private readonly open: StringPage[] = [new StringPage()];
  private readonly locations = new Map<string, StringLocation>();

  /** Adds a string unless an open page already has it, and returns its page and index. */
  add(text: string): StringLocation {
    const existingLocation = this.locations.get(text);
    if (existingLocation !== undefined) return existingLocation;
    const page = this.newest();
    const location = { page, place: page.add(text) };
    this.locations.set(text, location);
    return location;
  }

  private newest(): StringPage {
    const { open } = this;
    const newestPage = open[open.length - 1] as StringPage;
    if (newestPage.strings.length < STRINGS_PER_PAGE) return newestPage;
    const next = new StringPage();
    open.push(next);
    if (open.length > OPEN_PAGES_MAX) this.close(open.shift() as StringPage);
    return next;
  }

  private close(page: StringPage): void {
    for (const text of page.strings) this.locations.delete(text);
    page.pack();
  }
}

/** Run-length encodes a text: its length, then alternately a counted range of literal characters and a run of one character. */
function writeText(text: string, out: ByteWriter): void {
  const isWide = hasNonLatin1Chars(text);
  out.varint(text.length * 2 + (isWide ? 1 : 0));
  for (let offset = 0; offset < text.length;) {
    const run = nextRun(text, offset);
    out.varint(run.start - offset);
    writeChars(text, offset, run.start, isWide, out);
    offset = run.end;
    if (run.start === run.end) return;
    out.varint(run.end - run.start);
    writeChars(text, run.start, run.start + 1, isWide, out);
  }
}

/** Finds the first run of at least `RUN_MIN` equal characters from `from` on. Without one, returns an empty range at the end of the text. */
function nextRun(text: string, from: number): { readonly start: number; readonly end: number } {
  let start = from;
  for (let offset = from + 1; offset <= text.length; offset++) {
    if (offset < text.length && text.charCodeAt(offset) === text.charCodeAt(start)) continue;
    if (offset - start >= RUN_MIN) return { start, end: offset };
    start = offset;
  }
  return { start: text.length, end: text.length };
}

function readText(from: ByteReader): string {
  const header = from.varint();
  const isWide = header % 2 === 1;
  let charsLeft = Math.floor(header / 2);
  let text = '';
  while (charsLeft > 0) {
    const literalLength = from.varint();
    text += readChars(from, literalLength, isWide);
    charsLeft -= literalLength;
    if (charsLeft === 0) break;
    const run = from.varint();
    text += readChars(from, 1, isWide).repeat(run);
    charsLeft -= run;
  }
  return text;
}
