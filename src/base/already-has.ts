/** Whether spreading `change` over `whole` would leave it as it is. Both are plain data. */
export function isNoOpChange<T extends object>(whole: T, change: Partial<T>): boolean {
  return (Object.keys(change) as (keyof T)[]).every(
    (name) => JSON.stringify(whole[name]) === JSON.stringify(change[name]),
  );
}
