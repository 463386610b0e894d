import type { Json } from '../../scenario/document/omit-defaults.ts';

const LINE_CHARS = 100;
const INDENT = '  ';

/** Writes a value as JavaScript source. An object or list stays on one line if it fits there. */
export function jsLiteral(value: Json, indent = ''): string {
  if (typeof value === 'string') return jsString(value);
  if (typeof value !== 'object' || value === null) return String(value);
  const innerIndent = indent + INDENT;
  if (isList(value))
    return enclosed(
      '[]',
      value.map((each) => jsLiteral(each, innerIndent)),
      indent,
    );
  return jsObject(jsFields(value, innerIndent), indent);
}

/** Writes each field of an object as JavaScript source, such as `seed: 7`. */
export function jsFields(value: Readonly<Record<string, Json>>, indent = INDENT): string[] {
  return Object.entries(value).map(
    ([name, field]) => `${/^[a-z]\w*$/i.test(name) ? name : jsString(name)}: ${jsLiteral(field, indent)}`,
  );
}

export function jsObject(fields: readonly string[], indent = ''): string {
  return enclosed('{}', fields, indent);
}

function enclosed(brackets: '[]' | '{}', items: readonly string[], indent: string): string {
  if (items.length === 0) return brackets;
  const [open, close] = brackets;
  const line = brackets === '{}' ? `{ ${items.join(', ')} }` : `[${items.join(', ')}]`;
  if (!line.includes('\n') && indent.length + line.length <= LINE_CHARS) return line;
  return `${open}\n${items.map((item) => `${indent}${INDENT}${item},\n`).join('')}${indent}${close}`;
}

/** Writes a single-quoted JavaScript string. JSON's escapes are valid in JavaScript, so only the quotes need to change. */
function jsString(text: string): string {
  const escaped = JSON.stringify(text).slice(1, -1);
  return `'${escaped.replaceAll('\\"', '"').replaceAll("'", "\\'")}'`;
}

function isList(value: Json): value is readonly Json[] {
  return Array.isArray(value);
}
