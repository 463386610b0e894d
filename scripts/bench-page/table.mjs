import process from 'node:process';

/** One frame at 60 Hz. Over 5 % of frames have a render, so p95 is such a frame. */
const FRAME_MS = 16;

/** Prints one figure, and makes the exit code 1 if it misses its goal. @param {string} what @param {number} value @param {string} unit @param {{ max?: number, min?: number }} [goal] */
export function line(what, value, unit, { max, min } = {}) {
  const isMissed = Number.isNaN(value) || value > (max ?? Infinity) || value < (min ?? -Infinity);
  if (isMissed) process.exitCode = 1;
  const decimals = value < 10 ? 2 : 1;
  const shown = `${value.toFixed(Number.isInteger(value) || value >= 100 ? 0 : decimals)} ${unit}`;
  const atLeast = min === undefined ? '' : `goal ≥ ${min} ${unit}`;
  const wanted = max === undefined ? atLeast : `goal ≤ ${max} ${unit}`;
  process.stdout.write(
    `${what.padEnd(54)} ${shown.padStart(12)}  ${wanted.padEnd(20)} ${isMissed ? 'missed' : ''}\n`,
  );
}

/** @param {string} name @param {Awaited<ReturnType<typeof import('./trace.mjs').traced>>} found */
export function frameLines(name, found) {
  line(`${name}: script per frame, p50`, found.p50, 'ms');
  line(`${name}: script per frame, p95`, found.p95, 'ms', { max: FRAME_MS });
  line(`${name}: tasks over 50 ms`, found.longTasks, '', { max: 0 });
  line(`${name}: longest task`, found.longestTaskMs, 'ms');
}

/** Prints `frameLines`, and how often the cluster diagram was painted. @type {typeof frameLines} */
export function traceLines(name, found) {
  frameLines(name, found);
  line(`${name}: frames painted per second`, found.paintedPerS, '');
  line(`${name}: frames that paint`, (100 * found.painted) / found.frames, '%');
}
