import { jsonSchemaText } from '../../src/scenario/document/json-schema.ts';
import { isDroppedByParsing } from '../../src/scenario/document/schema-fields.ts';
import type { Declaration } from './declarations.ts';
import { commentOf, declared, meaningOf, propertyOf, shapesOf, variantOf } from './declarations.ts';
import { code, codes, linkTo, page, prose, table } from './markdown.ts';
import type { Schema } from './schema-words.ts';
import { allowedBy, defaultOf, objectsIn } from './schema-words.ts';

/** Fields whose parts have a page of their own. */
const ELSEWHERE: Readonly<Record<string, string>> = {
  config: '[settings](settings.md)',
  limits: '[limits](settings.md#limits)',
  commands: '[actions](actions.md)',
};

export function scenarioPage(): string {
  const root = JSON.parse(jsonSchemaText()) as Schema;
  const { id, beats } = root.properties ?? {};
  const on = objectsIn(beats?.items?.properties?.['on'] ?? {});
  const kinds = on.flatMap(({ properties }) => properties?.['kind']?.enum ?? []);
  return page(
    'Scenario fields',
    'This page lists every field of a scenario document, with its meaning, its allowed values and its default. ' +
      '[Documents](documents.md) describes the format in general.',
    [
      `Write a time with its unit (\`"300ms"\`) or in microseconds, and a size as a number of bytes. Where a table says _name_, give ` +
        `${prose(id?.description ?? '')}. A field with no default may be left out, unless it is _required_.`,
      '## Top level',
      ...objectBlocks('', [root], declared('src/scenario/document/document.ts', 'ScenarioDoc')),
      '## Kinds of trace events',
      `The allowed values of \`beats.on.kind\`: ${codes(kinds)}.`,
    ],
  );
}

/** The table of an object's fields, then a section for each field that has fields of its own. */
function objectBlocks(path: string, forms: readonly Schema[], type: Declaration): string[] {
  const fields = forms.flatMap(({ properties = {} }) =>
    Object.entries(properties).map(([name, schema]) => ({
      name,
      schema,
      path: path === '' ? name : `${path}.${name}`,
      isRequired: forms.every(({ required = [] }) => required.includes(name)),
      declaration: declarationOf(type, name),
    })),
  );
  const rows = fields.map((field) => [
    code(field.name),
    allowedBy(field.name, field.schema, ELSEWHERE[field.path] ?? linkTo('', field.path, 'objects')),
    field.isRequired ? 'required' : defaultOf(field.name, field.schema),
    prose(meaningOf(field.declaration)),
  ]);
  return [
    table(['field', 'allowed', 'default', 'meaning'], rows),
    ...fields.flatMap((field) => section(field.path, objectsIn(field.schema), field.declaration)),
  ];
}

function declarationOf(type: Declaration, name: string): Declaration {
  // Fields that parsing removes are missing from the document's type, so take their comments from the schema.
  const owner = isDroppedByParsing(name)
    ? declared('src/scenario/document/schema.ts', 'SCENARIO_SCHEMA')
    : type;
  return propertyOf(owner, name);
}

function section(path: string, forms: readonly Schema[], field: Declaration): string[] {
  if (forms.length === 0 || path in ELSEWHERE) return [];
  const heading = `${path.includes('.') ? '###' : '##'} ${code(path)}`;
  if (path === 'workload') return [heading, ...workloadSections(forms, field)];
  const [type = field] = shapesOf(field);
  return [heading, prose(commentOf(type)), ...objectBlocks(path, forms, field)];
}

function workloadSections(forms: readonly Schema[], field: Declaration): string[] {
  const kindOf = (form: Schema) => String(form.properties?.['kind']?.const);
  return [
    `The field \`kind\` of a workload determines which other fields it has: ${forms.map((form) => linkTo('', kindOf(form))).join(', ')}.`,
    ...forms.flatMap((form) => {
      const kind = kindOf(form);
      const type = variantOf(field, 'kind', kind);
      return [`### ${code(kind)}`, prose(meaningOf(type)), ...objectBlocks(kind, [form], type)];
    }),
  ];
}
