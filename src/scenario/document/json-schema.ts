import { toJsonSchema } from '@valibot/to-json-schema';
import { SCENARIO_SCHEMA } from './schema.ts';

/**
 * The JSON Schema of a document, for editors. It is made from the validator, and allows all that `parseScenario` does. What depends
 * on several fields, such as a store in a zone that does not exist, only `parseScenario` finds.
 */
export function jsonSchemaText(): string {
  const schema = toJsonSchema(SCENARIO_SCHEMA, {
    typeMode: 'input',
    // Validation code cannot be converted to JSON Schema, so the parts in `schema-parts.ts` describe their checks in metadata.
    overrideAction: ({ jsonSchema }) => jsonSchema,
  });
  return `${JSON.stringify({ $schema: schema.$schema, title: 'Raftide scenario', ...schema }, null, 2)}\n`;
}
