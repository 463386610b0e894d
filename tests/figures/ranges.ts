import { expect } from 'vitest';
import type { EngineCore } from '../../src/engine/core.ts';
import type { RangeFigures, TimeRange } from '../../src/model/range.ts';
import type { TraceRecord } from '../../src/model/trace.ts';
import type { ScenarioDoc } from '../../src/scenario/document/document.ts';
import { timeRangeTableRows } from '../../src/ui/narration/range-table.ts';
import { engineOf } from './moment.ts';
import {
  countWrites,
  isRecounted,
  percentileOf,
  read,
  readsOf,
  recountChanges,
  recountWorstLagUs,
  recountWorstViewAgeUs,
  writesOf,
} from './recount.ts';

/** Judges the figures of a range, and its table, by a recount of the run's records. */

const MS = 1_000;

export interface RecordedRun {
  readonly engine: EngineCore;
  readonly records: readonly TraceRecord[];
}

export function recorded(scenario: ScenarioDoc): RecordedRun {
  const engine = engineOf(scenario);
  const records: TraceRecord[] = [];
  engine.observe({
    onRecord: (record) => {
      // After an action the engine computes the newest records again.
      while ((records.at(-1)?.n ?? -1) >= record.n) records.pop();
      if (isRecounted(record)) records.push(record);
    },
  });
  return { engine, records };
}

/** Matches a time in ms. A percentile may be off by a bin of its sketch. */
export function about(us: number | null, slackUs = 0): unknown {
  if (us === null) return null;
  const isNear = (ms: number | null) => ms !== null && Math.abs(ms * MS - us) <= us / 100 + slackUs;
  return expect.toSatisfy(isNear, `about ${us / MS}`);
}

/** PD's clock is off by a millisecond or so. */
export const LAG_SLACK_US = 5 * MS;

/** Returns what the trace says of a range, in the shape of its figures. */
export function recountedFigures(
  doc: ScenarioDoc,
  records: readonly TraceRecord[],
  { from, to }: TimeRange,
  waitsUs: number,
) {
  const writes = countWrites(writesOf(records), from, to, waitsUs);
  const disasterAt = doc.commands.find((command) => command.do === 'disaster')?.at ?? Infinity;
  const [changefeed] = doc.cluster.changefeeds;
  const hasLag = changefeed !== undefined && from < disasterAt;
  const changes = recountChanges(records, from, to);
  const reads = readsOf(records).filter(({ at }) => from <= at && at <= to);
  return {
    from,
    to,
    answered: writes.answered,
    writesPerS: (writes.answered * 1_000 * MS) / (to - from),
    abortedAttempts: writes.aborted,
    readsPerS: (reads.length * 1_000 * MS) / (to - from),
    worstLagMs: hasLag ? about(recountWorstLagUs(records, changefeed.id, from, to), LAG_SLACK_US) : null,
    streams: (doc.cluster.streaming ?? []).map(() => ({
      worstAgeMs: about(recountWorstViewAgeUs(records, from, to), LAG_SLACK_US),
    })),
    // After a disaster, transactions wait for a timestamp that never comes, and so have no record.
    ...(to < disasterAt && {
      failed: writes.failed,
      waiting: writes.waiting,
      latencyCount: writes.latencies.length,
      writeP50Ms: about(percentileOf(writes.latencies, 50), writes.slackUs),
      writeP99Ms: about(writes.p99Us, writes.slackUs),
    }),
    cdcCount: changes.length,
    cdcP99Ms: about(percentileOf(changes, 99)),
  };
}

export function expectTrueRange({ engine, records }: RecordedRun, range: TimeRange): RangeFigures {
  const figures = engine.measureRange(range);
  const { waitsUs } = engine.journal(0, 0);
  const where = `${range.from} to ${range.to}`;
  const right = recountedFigures(engine.doc, records, range, waitsUs);
  expect(figures, where).toMatchObject({ ...right, isExact: true });
  const rows = timeRangeTableRows([figures], { design: null, hasReads: true });
  const printed = (name: string) =>
    read(rows.find((row) => row.name === name)?.cells[0]?.split('·')[0] ?? '0')?.value;
  expect([printed('Writes · per second'), printed('Attempts aborted')], where).toEqual([
    right.answered,
    right.abortedAttempts,
  ]);
  return figures;
}
