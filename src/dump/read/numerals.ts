/** Parses numbers as spreadsheets and people write them: `7,912`, `7.912`, `7 912`, `7'912`, `120,5` and `1,2E+06`. */

export type DecimalMark = '.' | ',';

/**
 * Returns the pattern of a number with this decimal mark and group separator. Groups have three digits, or in India two before the last
 * three.
 */
const numeralPattern = (mark: string, group: string): RegExp =>
  new RegExp(
    String.raw`^\+?(\d+|[1-9]\d{0,2}(?:[${group} '’]\d{3})+|[1-9]\d?(?:,\d\d)+,\d{3})(?:[${mark}](\d+))?(?:e([+-]?\d+))?$`,
    'i',
  );
const NUMERALS = { '.': numeralPattern('.', ','), ',': numeralPattern(',', '.') };

export interface ParsedNumber {
  readonly value: number;
  /** True if scientific notation has dropped digits of the number's integer part. */
  readonly isRounded: boolean;
}

/** Parses a number with the given decimal mark; null if the text is no such number. */
export function parseLocalizedNumber(text: string, mark: DecimalMark): ParsedNumber | null {
  const [, whole, fraction = '', exponent] = NUMERALS[mark].exec(text) ?? [];
  if (whole === undefined || (exponent !== undefined && /\D/.test(whole))) return null;
  const value = Number(`${whole.replaceAll(/\D/g, '')}.${fraction}e${exponent ?? 0}`);
  return Number.isFinite(value) ? { value, isRounded: Number(exponent ?? 0) > fraction.length } : null;
}

/** Returns the only decimal mark with which the text is a number that `fits`. Null if both marks work, or neither. */
export function unambiguousDecimalMark(
  text: string,
  fits: (value: number) => boolean = () => true,
): DecimalMark | null {
  const [dot, comma] = (['.', ','] as const).map((mark) => {
    const parsedNumber = parseLocalizedNumber(text, mark);
    return parsedNumber !== null && fits(parsedNumber.value);
  });
  if (dot === comma) return null;
  return dot ? '.' : ',';
}
