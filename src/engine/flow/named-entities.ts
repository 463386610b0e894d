import type { RegionId } from '../../model/ids.ts';

/**
 * The Regions, spans and keys that a message, trace event or action mentions. All three use the same field names, so one function reads
 * them.
 */
export interface NamedEntities {
  readonly regions: readonly RegionId[];
  readonly spans: readonly string[];
  readonly keys: readonly string[];
}

/** Returns the values at a path of field names. An array along the path is expanded to its elements. */
export function valuesAtFieldPath(value: unknown, ...path: readonly string[]): unknown[] {
  if (Array.isArray(value)) return value.flatMap((member) => valuesAtFieldPath(member, ...path));
  const [field, ...rest] = path;
  if (field === undefined) return value === undefined || value === null ? [] : [value];
  return typeof value === 'object' && value !== null
    ? valuesAtFieldPath(Reflect.get(value, field), ...rest)
    : [];
}

const ENTITY_FIELD_PATHS = {
  regions: ['region', 'region.id', 'newRegion', 'source', 'target', 'regions', 'regions.id', 'infos.region'],
  spans: ['span', 'span.id', 'table.span', 'tables.span'],
  keys: ['key', 'pairs.key', 'rows.key'],
};

export function entitiesNamedIn(thing: object): NamedEntities {
  const read = (paths: readonly string[]) =>
    paths.flatMap((path) => valuesAtFieldPath(thing, ...path.split('.')));
  // Ignore the keys in an initial scan's rows: such a message is about the subscription, not about those keys.
  const isScan = valuesAtFieldPath(thing, 'initialized').includes(true);
  return {
    regions: read(ENTITY_FIELD_PATHS.regions).filter((id): id is RegionId => typeof id === 'number'),
    spans: read(ENTITY_FIELD_PATHS.spans).filter((id) => typeof id === 'string'),
    keys: isScan ? [] : read(ENTITY_FIELD_PATHS.keys).filter((key) => typeof key === 'string'),
  };
}
