import { sum } from 'd3-array';

/** How much of a protocol step is shown: only its dot, also its name, or also its time. */
export type StepDetail = 'dot' | 'name' | 'time';

/**
 * Chooses how much of each step to show in a row of width `room`. The current step is shown in full. Then the others get their names,
 * nearest first, and only then their times. Returns null if no other step can be named.
 */
export function stepDetailsThatFit(
  widths: readonly Readonly<Record<StepDetail, number>>[],
  current: number,
  room: number,
): StepDetail[] | null {
  if (sum(widths, ({ time }) => time) <= room) return widths.map(() => 'time');
  const details = widths.map((_, index): StepDetail => (index === current ? 'time' : 'dot'));
  let free = room - sum(widths, ({ time, dot }, index) => (index === current ? time : dot));
  const others = [...widths.entries()]
    .filter(([index]) => index !== current)
    .sort(([a], [b]) => Math.abs(a - current) - Math.abs(b - current));
  for (const [index, { dot, name }] of others) {
    if (name - dot > free) break;
    free -= name - dot;
    details[index] = 'name';
  }
  return details.includes('name') ? details : null;
}
