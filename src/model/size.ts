const BYTES_PER_UNIT = new Map(
  Object.entries({ b: 1, kb: 1e3, mb: 1e6, gb: 1e9, kib: 1_024, mib: 1_048_576, gib: 1_073_741_824 }),
);

/** The bytes of a size with a unit, such as `1KB` or `128 MiB`; null for any other text. */
export function parseSize(text: string): number | null {
  const [, number = '', unit = ''] = /^(\d+(?:\.\d+)?)\s*([a-z]+)$/.exec(text.trim().toLowerCase()) ?? [];
  const bytes = BYTES_PER_UNIT.get(unit);
  return bytes === undefined ? null : Math.round(Number(number) * bytes);
}
