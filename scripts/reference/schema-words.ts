import { code, codes, prose } from './markdown.ts';
import { range, valueText } from './units.ts';

/** The keywords of JSON Schema that the schema of a document uses. */
export interface Schema {
  readonly type?: string;
  readonly description?: string;
  readonly default?: unknown;
  readonly const?: string | number;
  readonly enum?: readonly string[];
  readonly minimum?: number;
  readonly maximum?: number;
  readonly items?: Schema;
  readonly minItems?: number;
  readonly maxItems?: number;
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly required?: readonly string[];
  readonly anyOf?: readonly Schema[];
  readonly oneOf?: readonly Schema[];
}

/** More choices than this do not fit into a cell. */
const CHOICES_MAX = 12;

/** The objects with fixed fields that a value or its entries can be. */
export function objectsIn(schema: Schema): Schema[] {
  if (schema.properties !== undefined) return [schema];
  const inner = schema.items === undefined ? (schema.anyOf ?? schema.oneOf ?? []) : [schema.items];
  return inner.flatMap(objectsIn);
}

/** What a field allows. `objects` is the link to the fields of its objects, should it have any. */
export function allowedBy(name: string, schema: Schema, objects: string): string {
  const { items, minItems = 0, maxItems = 0, anyOf = [] } = schema;
  if (items !== undefined) {
    const count = minItems === maxItems ? String(maxItems) : range('', minItems, maxItems);
    return objectsIn(items).length > 0
      ? `list of ${count} ${objects}`
      : `list of ${count}, each ${scalar(name, items)}`;
  }
  if (objectsIn(schema).length === 0) return scalar(name, schema);
  const object = objects.replace('[objects]', '[object]');
  return anyOf.some(({ type }) => type === 'null') ? `${object} or \`null\`` : object;
}

function scalar(name: string, schema: Schema): string {
  // A time is an integer or a text, and the integer has the range.
  const { minimum, maximum } = schema.anyOf?.[0] ?? schema;
  // Only the ids of rules have no description: they are too many to name.
  const { type, description = 'an ID' } = schema;
  if (minimum !== undefined && maximum !== undefined)
    return `${range(name, minimum, maximum)}${type === 'number' ? ', fractions allowed' : ''}`;
  if (schema.const !== undefined) return code(schema.const);
  if (schema.enum !== undefined && schema.enum.length <= CHOICES_MAX) return codes(schema.enum);
  if (type === 'boolean') return codes(['true', 'false']);
  if (type === 'object') return 'object of labels and their values';
  return description.startsWith('a name of a-z, 0-9, -') ? 'a name' : prose(description);
}

/** Empty without a default, and where the defaults of an object's own fields say it. */
export function defaultOf(name: string, schema: Schema): string {
  return schema.default === undefined || schema.properties !== undefined
    ? ''
    : valueText(name, schema.default);
}
