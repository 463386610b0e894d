/** The first name whose condition holds, in the order written: a decision table in one expression. */
export function firstTrue<Name extends string, Otherwise extends string>(
  conditions: Readonly<Record<Name, boolean>>,
  otherwise: Otherwise,
): Name | Otherwise {
  for (const name in conditions) if (conditions[name]) return name;
  return otherwise;
}
