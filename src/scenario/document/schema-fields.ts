/** The parts of a Valibot schema that are needed to follow a field path. */
export interface Shape {
  readonly type: string;
  readonly wrapped?: Shape;
  readonly entries?: Readonly<Record<string, Shape>>;
  readonly item?: Shape;
  readonly value?: Shape;
  readonly options?: readonly Shape[];
  readonly key?: unknown;
  readonly literal?: unknown;
}

/** Returns the schema inside any optional or nullable wrappers. */
export function unwrap(shape: Shape | undefined): Shape | undefined {
  return shape?.wrapped === undefined ? shape : unwrap(shape.wrapped);
}

/** True for the fields that a scenario file may contain, but that parsing removes. */
export function isDroppedByParsing(name: string): boolean {
  return ['$schema', 'timers', 'clicks', 'captioned'].includes(name);
}

/** Returns the fields that the schema allows in the object `value`, whether it has them or not. */
export function fieldsIn(
  wrapped: Shape | undefined,
  value: Readonly<Record<string, unknown>>,
): ReadonlyMap<string, Shape> {
  const shape = unwrap(wrapped);
  const variantKey = shape?.type === 'variant' ? String(shape.key) : null;
  const options = shape?.options?.filter(
    ({ entries }) => variantKey === null || entries?.[variantKey]?.literal === value[variantKey],
  );
  const fields = (options ?? [shape]).flatMap((each) => Object.entries(each?.entries ?? {}));
  return new Map(fields.filter(([name]) => !isDroppedByParsing(name)));
}
