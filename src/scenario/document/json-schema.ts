import { toJsonSchema } from '@valibot/to-json-schema';
import { SCENARIO_SCHEMA } from './schema.ts';

/**
 * The JSON Schema of a document, for editors. It is made from the validator, and allows all that `parseScenario` does. What depends
 * on several fields, such as a store in a zone that does not exist, only `parseScenario` finds.
 */
export function jsonSchemaText(): string {
  const schema = toJsonSchema(SCENARIO_SCHEMA, {
    typeMode: 'input',
    // Code cannot be converted. The parts of `schema-parts.ts` say in their metadata what theirs checks.
    overrideAction: ({ jsonSchema }) => jsonSchema,
  });
  return `${JSON.stringify({ $schema: schema.$schema, title: 'Raftide scenario', ...schema }, null, 2)}\n`;
}
