/** Orders strings by code unit, which for encoded keys is the order of their bytes. `localeCompare` differs between machines. */
export function compareStrings(a: string, b: string): number {
  if (a === b) return 0;
  return a < b ? -1 : 1;
}
