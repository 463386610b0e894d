import type { Result } from '../../base/result.ts';
import { fail, ok } from '../../base/result.ts';
import type { SpaceTimeItem } from '../../model/spacetime.ts';
import { formatTimeToMs, US_PER_MS } from '../../model/time.ts';
import type { SimTime } from '../../model/time.ts';
import type { TraceRecord } from '../../model/trace.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { createEngine } from '../engine.ts';

/** One queue item with everything that was observed while it was handled. */
export interface RecordedStep {
  readonly item: SpaceTimeItem;
  readonly records: readonly TraceRecord[];
}

/** A run prepared for export: every queue item in the order of handling, and the records of what a user did from outside. */
export interface ExportRecording {
  readonly steps: readonly RecordedStep[];
  readonly outside: readonly TraceRecord[];
  readonly ok: boolean;
}

/** The span of simulated time that an export reads from the engine at once, which is a few thousand queue items. */
const WINDOW_US = 250 * US_PER_MS;
/** The most handled queue items in an exported trace, so that a browser can still open it. */
const STEPS_MAX = 400_000;

/** Runs `scenario` to its end and records what caused what. Fails when the cluster cannot be built or the run is too long to draw. */
export function recordForExport(scenario: ScenarioDoc): Result<ExportRecording> {
  const engineResult = createEngine(scenario, { history: true });
  if (!engineResult.ok) return engineResult;
  const engine = engineResult.value;
  const byItem = new Map<number, TraceRecord[]>();
  const records: TraceRecord[] = [];
  engine.observe({ onRecord: (each) => void records.push(each) });
  const steps: SpaceTimeItem[] = [];
  let seen = -1;
  for (let from = 0; from <= scenario.untilUs;) {
    const to = Math.min(scenario.untilUs, from + WINDOW_US);
    const { ended } = engine.advance(to);
    for (let at = from; at <= to;) {
      const windowDiagram = engine.spaceTime(at, to);
      appendNew(steps, windowDiagram.items, at, seen);
      seen = Math.max(0, steps.length - windowDiagram.items.length);
      if (!windowDiagram.cut || windowDiagram.to <= at) break;
      at = windowDiagram.to;
    }
    if (steps.length > STEPS_MAX)
      return fail(
        `more than ${STEPS_MAX} events up to ${formatTimeToMs(to)}, too many for a picture; give a shorter --until`,
      );
    if (ended || to >= scenario.untilUs) break;
    from = to + 1;
  }
  const knownSeqs = new Set(steps.map((item) => item.seq));
  const recordsWithoutStep: TraceRecord[] = [];
  for (const each of records) {
    if (each.by === '' || !knownSeqs.has(each.item)) {
      recordsWithoutStep.push(each);
      continue;
    }
    const itemRecords = byItem.get(each.item);
    if (itemRecords === undefined) byItem.set(each.item, [each]);
    else itemRecords.push(each);
  }
  return ok({
    steps: steps.map((item) => ({ item, records: byItem.get(item.seq) ?? [] })),
    outside: recordsWithoutStep,
    ok: engine.violations.length === 0,
  });
}

/**
 * Appends the queue items of one time window to `steps`, without duplicates. A window that was cut in the middle of the time `at` overlaps
 * the next at that time. The previous window begins at `steps[seen]`.
 */
function appendNew(steps: SpaceTimeItem[], items: readonly SpaceTimeItem[], at: SimTime, seen: number): void {
  for (const item of items) {
    const isRepeated = item.at === at && steps.slice(seen).some((each) => each.seq === item.seq);
    if (!isRepeated) steps.push(item);
  }
}
