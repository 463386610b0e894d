/** Formats an action as text, with its fields in the order of `names`. `src/scenario/actions/parse-action.ts` parses that text. */
export function formatFields(action: { readonly do: string }, names: readonly string[]): string {
  const fields: Readonly<Record<string, unknown>> = { ...action };
  return [action.do, ...names.flatMap((name) => formatField(name, fields[name]))].join(' ');
}

function formatField(name: string, value: unknown): readonly string[] {
  if (typeof value === 'string' || typeof value === 'number') return [`${name}=${quote(value)}`];
  // A fault's parameters are written at the same level as the action's own.
  if (typeof value === 'object' && value !== null)
    return Object.entries(value).flatMap(([inner, given]) => formatField(inner, given));
  return [];
}

const UNQUOTED_VALUE_PATTERN = /^[^\s"\\=]+$/;

/** Formats a value so that `tokenize` reads it back unchanged. Text that looks like a number is quoted. */
function quote(value: string | number): string {
  if (typeof value === 'number') return String(value);
  if (UNQUOTED_VALUE_PATTERN.test(value) && !/^-?\d+$/.test(value)) return value;
  const escaped = value
    .replaceAll('\\', '\\\\')
    .replaceAll('"', '\\"')
    .replaceAll('\n', '\\n')
    .replaceAll('\t', '\\t');
  return `"${escaped}"`;
}
