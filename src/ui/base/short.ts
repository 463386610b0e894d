/** Values of workloads are padded to their length with dots; what tells them apart stands in front. */
export function short(value: string): string {
  const text = value.replace(/\.{3,}$/, '').replace(/^[^=]*k\d+=/, '#');
  return text.length > 16 ? `${text.slice(0, 15)}…` : text;
}
