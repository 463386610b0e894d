/** Returns the first name whose condition is true, in the order written, or else `otherwise`: a decision table in one expression. */
export function firstTrueKey<Name extends string, Otherwise extends string>(
  conditions: Readonly<Record<Name, boolean>>,
  otherwise: Otherwise,
): Name | Otherwise {
  for (const name in conditions) if (conditions[name]) return name;
  return otherwise;
}
