import { REDO_DEFAULTS } from '../../src/model/recovery.ts';
import { SETTINGS } from '../../src/model/settings/index.ts';
import { jsonSchemaText } from '../../src/scenario/document/json-schema.ts';
import { declared, meaningOf, propertyOf, shapesOf, variantOf, type Declaration } from './declarations.ts';
import { objectsIn, type Schema } from './schema-words.ts';

/** What the page says of each field that can be varied: the same comments as in the reference. */
export function meaningsJson(): string {
  const root = JSON.parse(jsonSchemaText()) as Schema;
  const document = declared('src/scenario/document/document.ts', 'ScenarioDoc');
  const settings = Object.entries(SETTINGS).flatMap(([server, all]) => {
    const entry = propertyOf(declared('src/model/settings/index.ts', 'SETTINGS'), server);
    const [{ file, name } = entry] = shapesOf(entry);
    return meaningsIn(server, all, declared(file, name));
  });
  const workloads = objectsIn(root.properties?.['workload']?.items ?? {}).flatMap(({ properties = {} }) => {
    const kind = String(properties['kind']?.const);
    return meaningsIn(kind, properties, variantOf(propertyOf(document, 'workload'), 'kind', kind));
  });
  const parts = ['changefeeds', 'streaming'].flatMap((part) =>
    meaningsIn(
      part,
      root.properties?.['cluster']?.properties?.[part]?.items?.properties ?? {},
      propertyOf(propertyOf(document, 'cluster'), part),
    ),
  );
  const redo = meaningsIn('changefeeds.redo', REDO_DEFAULTS, declared('src/model/recovery.ts', 'RedoSpec'));
  return JSON.stringify(Object.fromEntries([...settings, ...workloads, ...parts, ...redo]));
}

function meaningsIn(prefix: string, fields: object, type: Declaration) {
  return Object.keys(fields).map(
    (name) =>
      [
        `${prefix}.${name}`,
        meaningOf(propertyOf(type, name)).replaceAll('`', '').replaceAll(/\s+/g, ' '),
      ] as const,
  );
}
