import { withoutSecrets, withoutSecretsInSql, withoutSecretsInText } from '../../model/secrets.ts';
import { pathText } from './path-text.ts';

const withoutSecretsInStatement = (text: string) => withoutSecretsInText(withoutSecretsInSql(text));

/** How to clean the fields that hold exactly one URI or one SQL statement. All other fields are free text. */
const CLEANERS = new Map<unknown, (text: string) => string>([
  ['sink', withoutSecrets],
  ['storage', withoutSecrets],
  ['text', withoutSecretsInStatement],
  ['sql', withoutSecretsInStatement],
]);
/** The greatest depth of any field of a document. Anything deeper is left to the schema, which refuses it. */
const DEPTH_MAX = 8;

/** A copy of a document or an action without the secrets in its URIs and SQL, and the paths of the fields that had one. */
export function dropSecrets<T>(json: T): { readonly value: T; readonly dropped: readonly string[] } {
  const droppedPaths: string[] = [];
  const visit = (value: unknown, path: readonly (string | number)[]): unknown => {
    if (typeof value === 'string') {
      const sanitizedText = (CLEANERS.get(path.at(-1)) ?? withoutSecretsInText)(value);
      if (sanitizedText !== value) droppedPaths.push(pathText(path));
      return sanitizedText;
    }
    if (typeof value !== 'object' || value === null || path.length > DEPTH_MAX) return value;
    if (Array.isArray(value)) return value.map((item, i) => visit(item, [...path, i]));
    return Object.fromEntries(
      Object.entries(value).map(([name, field]) => [name, visit(field, [...path, name])]),
    );
  };
  return { value: visit(json, []) as T, dropped: droppedPaths };
}
