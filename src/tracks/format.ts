import { US_PER_MS, US_PER_S } from '../model/time.ts';

/** Formats a duration with two or three digits, for a label: `800 µs`, `2.5 ms`, `240 ms`, `3.4 s`, `12 min`. */
export function briefly(us: number): string {
  const units = [
    [120 * US_PER_S, 60 * US_PER_S, 'min'],
    [999_500, US_PER_S, 's'],
    [999.5, US_PER_MS, 'ms'],
  ] as const;
  const [, unitUs, unit] = units.find(([leastUs]) => us >= leastUs) ?? [0, 1, 'µs'];
  const value = us / unitUs;
  return `${value < 100 && (value < 10 || unit !== 'ms') ? Math.round(value * 10) / 10 : Math.round(value)} ${unit}`;
}

/** Formats an offset with its sign: `+1.5 s`, `−468 µs`. */
export function signed(us: number): string {
  return us === 0 ? '±0' : `${us < 0 ? '−' : '+'}${briefly(Math.abs(us))}`;
}
