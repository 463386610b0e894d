import { fail, ok, type Result } from '../../../base/result.ts';
import { parseSignedDuration, US_PER_S } from '../../../model/time.ts';
import { parseRealTso } from '../../../model/wire-time.ts';
import { LIMITS } from '../../../scenario/document/limits.ts';
import { type FormField, UNIT_SCALES, type FormFieldValue, formStrings } from './fields.ts';

/** Converts a form field's value to text in human units, and back. */

const NUMBER_PATTERN = /^[-+]?(\d+\.?\d*|\.\d+)$/;
const INTEGER_FIELD_TYPES: ReadonlySet<FormField['type']> = new Set(['number', 'region', 'store']);
const KEY_FIELD_TYPES: ReadonlySet<FormField['type']> = new Set(['key', 'boundary', 'typedKey']);
const EXAMPLES: Partial<Record<FormField['type'], string>> = {
  name: 'my-name-1',
  sqlName: 'fee',
  sqlNames: 'journal',
  filter: 'bank.*,!bank.audit',
  pairs: 'a=1,b=2',
  keys: 'a,b,c',
  moment: '5 s',
  storage: 's3://backup/monday',
};

export function formatFieldValue({ type, unit }: FormField, value: FormFieldValue): string {
  return String(typeof value === 'string' || type === 'seconds' ? value : value / UNIT_SCALES[unit]);
}

/** True if the text is a number without a unit, so that the field's own unit applies. */
export function isBareNumber(text: string): boolean {
  return NUMBER_PATTERN.test(tidied(text));
}

/** Parses a field's text, checking numbers and their ranges. The format of a text value is checked later, with the whole action. */
export function parseFieldValue(field: FormField, typed: string): Result<FormFieldValue> {
  const { type, unit, min, max } = field;
  // People type a space after a comma, and do not mean it as a part of the next key.
  if (type === 'pairs')
    return ok(
      typed
        .split(',')
        .map((pair) => pair.trim().replace(/\s*=\s*/, '='))
        .join(),
    );
  if (type === 'keys')
    return ok(
      typed
        .split(',')
        .map((key) => key.trim())
        .join(),
    );
  if (unit === '' && !INTEGER_FIELD_TYPES.has(type))
    return ok(type === 'text' || KEY_FIELD_TYPES.has(type) ? typed : typed.trim());
  const text = tidied(typed);
  if (field.choices.includes(text) || (field.tso === true && parseRealTso(text) !== null)) return ok(text);
  const value = numberOf(text, unit);
  if (value === null || !Number.isInteger(value) || (max > min && (value < min || value > max)))
    return fail(expectedInputText(field));
  // Adding zero turns -0 into 0.
  return ok(type === 'seconds' ? value / US_PER_S : value + 0);
}

function numberOf(text: string, unit: FormField['unit']): number | null {
  const numberText = unit === '%' ? text.replace(/ ?%$/, '') : text;
  if (NUMBER_PATTERN.test(numberText))
    return unit === '' ? Number(numberText) : Math.round(Number(numberText) * UNIT_SCALES[unit]);
  return unit === 'ms' || unit === 's' ? parseSignedDuration(text.replace(/^\+/, '')) : null;
}

/** Normalizes a typed number, including the full-width digits and Chinese units that a Chinese keyboard gives. */
function tidied(text: string): string {
  return text
    .normalize('NFKC')
    .trim()
    .toLowerCase()
    .replace('−', '-')
    .replace('毫秒', 'ms')
    .replace('秒', 's');
}

/** Returns a sentence that says what input the field expects. */
export function expectedInputText({ type, unit, min, max }: FormField): string {
  const { expected } = formStrings();
  if (type === 'seconds') return expected.seconds;
  const example = EXAMPLES[type];
  if (example !== undefined) return expected.like(example);
  if (KEY_FIELD_TYPES.has(type))
    return expected.key(type === 'typedKey' ? LIMITS.typedKeyChars : LIMITS.nameChars);
  if (unit === '') return type === 'number' ? expected.whole(min, max) : expected.text(LIMITS.textChars);
  const formatBound = (value: number) => {
    const displayUnit = unit === 'ms' && Math.abs(value) >= US_PER_S ? 's' : unit;
    return `${value / UNIT_SCALES[displayUnit]} ${displayUnit}`;
  };
  return expected.range(formatBound(min), formatBound(max));
}
