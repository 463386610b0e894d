import { readKey } from '../keys.ts';
import { asJsonFields, JsonReader, asJsonText } from './json.ts';
import type { JsonFields, Json } from './json.ts';
import { parseLocalizedNumber, unambiguousDecimalMark } from './numerals.ts';
import type { DecimalMark } from './numerals.ts';
import { reportBadCell, STORE_STATES } from './parsed-text.ts';
import type { CellFormat, CellLocation, ParsedText } from './parsed-text.ts';

/** Validates and converts table cells and JSON fields before they are used, so that none is misread or dropped silently. */

export type CellFormats = ReadonlyMap<string, CellFormat>;

/** Builds the map from each field's name to its format, given a space-separated list of names for each format. */
export const cellFormatsOf = (names: Partial<Record<CellFormat, string>>): CellFormats =>
  new Map(
    Object.entries(names).flatMap(([form, list]) =>
      list.split(' ').map((name) => [name, form as CellFormat]),
    ),
  );

/** Matches a key that was masked or shortened: by people, or by PD, which prints a question mark with redact-info-log. */
export const MASKED_KEY = /^\?$|xxx|yyy|\*|\.{3}|…/i;
/** Matches a size such as `446.8GiB`, `537 GB`, or a number of bytes. */
const SIZE_PATTERN = /^(.*\d) *(?:([KMGTPE])(I)?)?(B)?$/i;
const NUMERIC_FORMATS: readonly CellFormat[] = ['id', 'count', 'number', 'size'];
/** The formats for which an empty cell is an error. In other formats, an empty cell only means that there is no value. */
const REQUIRED_FORMATS: readonly CellFormat[] = ['id', 'flag', 'state', 'peer-state'];
const STATE = new RegExp(`^(?:${STORE_STATES.join('|')})$`, 'i');

/**
 * The decimal marks that a table's unambiguous cells use, which decide how to read `1.234` and `1,234`. A mark is null if those cells
 * disagree, and undefined if there are none.
 */
interface Notation {
  readonly numbers: DecimalMark | null | undefined;
  /**
   * The decimal mark of sizes with a unit. It may differ from that of numbers, because a spreadsheet treats such a size as text and leaves
   * it alone.
   */
  readonly sizes: DecimalMark | null | undefined;
  readonly hasSemicolons: boolean;
}

/**
 * Converts in place the fields that `forms` names: numbers and sizes become numbers, flags booleans, and labels lists. A field that cannot
 * be parsed is reported, and becomes undefined.
 */
export function parseTableCellsInPlace(
  rows: readonly JsonFields[],
  forms: CellFormats,
  placeOf: (row: JsonFields, index: number) => CellLocation,
  parsed: ParsedText,
  hasSemicolons = false,
): void {
  const changes: [JsonFields, string, Json | undefined][] = [];
  let notation: Notation | undefined;
  const notationOfRows = (): Notation => {
    notation ??= notationOf(rows, forms, hasSemicolons);
    return notation;
  };
  for (const [i, row] of rows.entries())
    for (const [name, form] of forms) {
      const rawValue = row[name];
      if (
        rawValue === undefined ||
        ((rawValue === null || rawValue === '') && !REQUIRED_FORMATS.includes(form))
      )
        continue;
      const { value, expected } = NUMERIC_FORMATS.includes(form)
        ? figureOf(rawValue, form, notationOfRows)
        : outcome(wordOf(rawValue, form), form);
      if (expected !== undefined) reportBadCell(parsed, placeOf(row, i), name, expected, rawValue);
      if (value !== rawValue) changes.push([row, name, value]);
    }
  // Write the parsed values back last, because the number notation is inferred from the original text of all cells.
  for (const [row, name, value] of changes) row[name] = value;
}

/**
 * A table cell's parsed value, or the format that was expected instead. A number that the input shows rounded may have both: it is used,
 * and reported as inexact.
 */
interface Outcome {
  readonly value?: Json;
  readonly expected?: CellFormat;
}

const outcome = (value: Json | undefined, form: CellFormat): Outcome =>
  value === undefined ? { expected: form } : { value };
const isIntegerFormat = (form: CellFormat): boolean => form === 'id' || form === 'count';

function fits(value: number, form: CellFormat): boolean {
  if (form === 'id') return Number.isSafeInteger(value) && value >= 0;
  return value >= 0 && (form === 'count' ? Number.isInteger(value) : Number.isFinite(value));
}

/** Splits a cell into its digits and the bytes of its unit. `unit` is null if the cell has none. */
function partsOf(text: string, form: CellFormat): { digits: string; unit: number | null } {
  const [, digits = text, prefix, binary, bytes] = (form === 'size' ? SIZE_PATTERN.exec(text) : null) ?? [];
  if (prefix === undefined) return { digits, unit: bytes === undefined ? null : 1 };
  let unit = 1;
  for (let i = 'KMGTPE'.indexOf(prefix.toUpperCase()); i >= 0; i--) unit *= binary ? 1_024 : 1_000;
  return { digits, unit };
}

function figureOf(given: Json, form: CellFormat, notation: () => Notation): Outcome {
  const parsedValue = typeof given === 'string' && /^\d+$/.test(given) ? Number(given) : given;
  if (typeof parsedValue === 'number')
    return outcome(fits(parsedValue, form) ? parsedValue : undefined, form);
  const { digits, unit } = partsOf(asJsonText(given), form);
  const [dot, comma] = [parseLocalizedNumber(digits, '.'), parseLocalizedNumber(digits, ',')];
  let parsedNumber = dot ?? comma;
  if (dot !== null && comma !== null && dot.value !== comma.value) {
    const mark = markFor(digits, form, unit !== null, notation());
    if (mark === null) return { expected: 'one-mark' };
    parsedNumber = mark === '.' ? dot : comma;
  }
  if (parsedNumber === null || !fits(parsedNumber.value * (unit ?? 1), form)) return { expected: form };
  const value = parsedNumber.value * (unit ?? 1);
  if (!parsedNumber.isRounded) return { value };
  return form === 'id' ? { expected: 'all-digits' } : { value, expected: 'all-digits' };
}

/** Returns the decimal mark with which to read an ambiguous number such as `1.234` or `1,234`; null if nothing decides it. */
function markFor(digits: string, form: CellFormat, hasUnit: boolean, notation: Notation): DecimalMark | null {
  const { numbers, sizes, hasSemicolons } = notation;
  const hasDot = digits.includes('.');
  if (hasUnit) {
    if (sizes !== undefined) return sizes;
    // A dot before a unit is a decimal point, as in PD's own `3.438TiB`.
    if (hasDot) return '.';
    return numbers === ',' || (numbers === undefined && hasSemicolons) ? ',' : null;
  }
  if (numbers !== undefined) return numbers;
  if (isIntegerFormat(form)) return hasDot ? ',' : '.';
  return hasDot && !hasSemicolons ? '.' : null;
}

function notationOf(rows: readonly JsonFields[], forms: CellFormats, hasSemicolons: boolean): Notation {
  const ofSizes = new Set<DecimalMark | null>();
  const ofNumbers = new Set<DecimalMark | null>();
  const ofCounts = new Set<DecimalMark | null>();
  for (const row of rows)
    for (const [name, form] of forms) {
      const rawValue = row[name];
      if (typeof rawValue !== 'string' || !NUMERIC_FORMATS.includes(form) || !/[.,]/.test(rawValue)) continue;
      const { digits, unit } = partsOf(rawValue.trim(), form);
      (unit === null ? ofNumbers : ofSizes).add(unambiguousDecimalMark(digits));
      // Counts are integers, so the dot in a count such as 7.912 separates thousands.
      if (isIntegerFormat(form)) ofCounts.add(unambiguousDecimalMark(digits, Number.isInteger));
    }
  const commonMark = (marks: Set<DecimalMark | null>): DecimalMark | null | undefined => {
    marks.delete(null);
    return marks.size > 1 ? null : [...marks][0];
  };
  const numberMark = commonMark(ofNumbers);
  return {
    numbers: numberMark === undefined ? commonMark(ofCounts) : numberMark,
    sizes: commonMark(ofSizes),
    hasSemicolons,
  };
}

const PATTERNS_BY_FORMAT: Partial<Record<CellFormat, RegExp>> = {
  state: STATE,
  'peer-state': /^(?:normal|pending|down)$/i,
  time: /^\d{4}[-/]\d\d[-/]\d\d[T ]\d\d:\d\d:\d\d(?:\.\d+)? ?(?:Z|[+-]\d\d:?\d\d(?: \w+)?)?$/,
  duration: /^(?:\d+|(?:\d+(?:\.\d+)?(?:h|[mnuµμ]?s|m))+)$/,
};

/** Parses a cell that is not numeric; undefined if the cell does not match its format. */
function wordOf(given: Json, form: CellFormat): Json | undefined {
  const text = asJsonText(given);
  if (form === 'labels') return labelsOf(given);
  // A spreadsheet may format the codes 0, 1 and 2 like any other number, such as `1.00`.
  const code = /^([012])(?:[.,]0+)?(?:e\+?0+)?$/i.exec(text)?.[1];
  if (form === 'state' && code !== undefined) return Number(code);
  if (form === 'flag') {
    if (code === '1' || /^(?:true|yes|y)$/i.test(text)) return true;
    return code === '0' || /^(?:false|no|n)$/i.test(text) ? false : undefined;
  }
  // `SHOW TABLE REGIONS` prints decoded keys, which start with `t_`.
  if (form === 'key')
    return readKey(text) !== null || MASKED_KEY.test(text) || text.startsWith('t_') ? given : undefined;
  return PATTERNS_BY_FORMAT[form]?.test(text) ? given : undefined;
}

function labelsOf(given: Json): Json | undefined {
  const reader = typeof given === 'string' ? new JsonReader(given, 0, () => undefined) : null;
  const labels = reader === null ? given : reader.read();
  const isList =
    Array.isArray(labels) && labels.every((each) => asJsonText(asJsonFields(each)['key']) !== '');
  return isList && (reader?.isWhole(labels) ?? true) ? labels : undefined;
}
