/** Reads what the page's main thread did from a Chromium trace. Times are CPU times, so other load on the machine matters little. */

/** @typedef {{ name: string, ph: string, pid: number, tid: number, ts: number, dur: number, tdur?: number }} TraceEvent */

const SCRIPT = /^(FunctionCall|EvaluateScript|FireAnimationFrame|TimerFire|RunMicrotasks|HandlePostMessage)$/;
const LONG_TASK_MS = 50;

/** @param {number[]} values @param {number} share */
export function quantile(values, share) {
  const sorted = values.toSorted((a, b) => a - b);
  return sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * share))] ?? 0;
}

/** An event's CPU time, or its duration where the browser gives none. @param {TraceEvent} event */
function cpuMs(event) {
  return (event.tdur ?? event.dur) / 1_000;
}

/** Drops events that are nested in an earlier one. @param {TraceEvent[]} events */
function outermost(events) {
  let end = -Infinity;
  return events.filter(({ ts, dur }) => {
    if (ts < end) return false;
    end = ts + dur;
    return true;
  });
}

/** Script that runs between two animation frames is counted for the first of them. @param {TraceEvent[]} events */
function readTrace(events) {
  // The browser may keep a spare renderer; the page's is the one that animates.
  const main = events.find(({ name }) => name === 'FireAnimationFrame');
  if (main === undefined) throw new Error('the page drew no frame while it was traced');
  const own = events
    .filter(({ ph, pid, tid }) => ph === 'X' && pid === main.pid && tid === main.tid)
    .toSorted((a, b) => a.ts - b.ts || b.dur - a.dur);
  const tasks = outermost(own.filter(({ name }) => name.endsWith('RunTask')));
  const starts = new Set(tasks);
  const script = new Set(outermost(own.filter(({ name }) => SCRIPT.test(name))));
  /** @type {number[]} */
  const perFrame = [];
  // All callbacks of one animation frame run in one task.
  let isNewTask = false;
  let ms = 0;
  for (const event of own) {
    if (starts.has(event)) isNewTask = true;
    if (isNewTask && event.name === 'FireAnimationFrame') {
      perFrame.push(ms);
      ms = 0;
      isNewTask = false;
    }
    if (script.has(event)) ms += cpuMs(event);
  }
  // The first entry is what ran before the first frame.
  perFrame.shift();
  const taskMs = tasks.map(cpuMs);
  return {
    frames: perFrame.length,
    p50: quantile(perFrame, 0.5),
    p95: quantile(perFrame, 0.95),
    longTasks: taskMs.filter((each) => each > LONG_TASK_MS).length,
    longestTaskMs: quantile(taskMs, 1),
  };
}

/** Runs in the page. Counts the frames that paint the stage, until the returned function is called. */
function watchPaints() {
  const { prototype } = CanvasRenderingContext2D;
  const clear = Reflect.get(prototype, 'clearRect');
  const frames = new Set();
  prototype.clearRect = function (...box) {
    if (this.canvas.matches('.stage-canvas')) frames.add(document.timeline.currentTime);
    clear.apply(this, box);
  };
  return () => {
    prototype.clearRect = clear;
    return frames.size;
  };
}

/** Script per frame and the longest tasks while `during` runs. @param {import('@playwright/test').Page} page @param {() => Promise<void>} during */
export async function traced(page, during) {
  const cdp = await page.context().newCDPSession(page);
  /** @type {TraceEvent[]} */
  const events = [];
  cdp.on('Tracing.dataCollected', (/** @type {any} */ part) => events.push(...part.value));
  await cdp.send('Tracing.start', {
    transferMode: 'ReportEvents',
    traceConfig: {
      includedCategories: ['devtools.timeline', 'toplevel'],
      excludedCategories: ['*'],
    },
  });
  const paints = await page.evaluateHandle(watchPaints);
  const from = performance.now();
  await during();
  const seconds = (performance.now() - from) / 1_000;
  const painted = await paints.evaluate((stop) => stop());
  const done = new Promise((resolve) => cdp.once('Tracing.tracingComplete', resolve));
  await cdp.send('Tracing.end');
  const { dataLossOccurred } = await done;
  if (dataLossOccurred) throw new Error('the trace did not fit into its buffer');
  await cdp.detach();
  const found = readTrace(events);
  return { ...found, painted, paintedPerS: painted / seconds };
}
