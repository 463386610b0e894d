/** True if `{ ...whole, ...change }` would equal `whole`. Both must be plain data. */
export function isNoOpChange<T extends object>(whole: T, change: Partial<T>): boolean {
  return (Object.keys(change) as (keyof T)[]).every(
    (name) => JSON.stringify(whole[name]) === JSON.stringify(change[name]),
  );
}
