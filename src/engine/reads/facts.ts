import type { RegionId, StoreId } from '../../model/ids.ts';
import type { InspectionFact } from '../../model/inspection.ts';
import { readerProcess } from '../../model/reads.ts';
import { formatDuration, US_PER_MS } from '../../model/time.ts';
import { formatTs, TS_ZERO } from '../../model/ts.ts';
import { hasReaders } from '../../scenario/workloads/traits.ts';
import type { Process } from '../../sim/process.ts';
import { readerCause } from '../causes/clients.ts';
import { RunMoment } from '../causes/run-moment.ts';
import { fact, label, verbatim } from '../frames/inspection.ts';
import type { Run } from '../run/run.ts';
import { lagUs, pdTimeUs } from '../run/monitors.ts';
import { readerActor } from './readers.ts';
import { readerReports } from './report.ts';
import { safeTsRows } from './rows.ts';

/** For the inspector: the safe ts of a Region's replicas, or of the one on `store`, and what holds it back. */
export function safeTsFacts(region: RegionId, store: StoreId | null, run: Run): InspectionFact[] {
  if (!hasReaders(run.scenario)) return [];
  const nowUs = pdTimeUs(run.world);
  return safeTsRows(run)
    .filter((row) => row.region === region && (store === null || row.store === store))
    .flatMap(({ store: at, ts, cause }) => [
      fact(
        'safeTs',
        verbatim(`store ${at}`),
        ts === TS_ZERO ? label('none') : `${formatTs(ts)} (${formatDuration(Math.max(0, lagUs(nowUs, ts)))})`,
        'safe ts',
      ),
      ...(cause === null ? [] : [...cause.chain, cause.says]).map((step, i) =>
        fact('heldBy', verbatim(`store ${at} · ${i + 1}`), step),
      ),
    ]);
}

export function readerFacts(process: Process, run: Run): InspectionFact[] {
  const { reads } = readerActor(process);
  const { replicaRead, stalenessUs, bounded } = reads.policy;
  const report = readerReports(run).find(({ id }) => readerProcess(id) === process.id);
  if (report === undefined) return [];
  const { latency, longestGapMs, served, fallbacks } = report;
  const trouble = readerCause(process, new RunMoment(run))?.says ?? null;
  const time = (ms: number) => formatDuration(Math.round(ms * US_PER_MS));
  return [
    fact('reader', verbatim('replicaRead'), replicaRead),
    fact('reader', bounded ? 'stalenessBound' : 'staleness', formatDuration(stalenessUs)),
    fact('reader', 'medianLatency', latency === null ? label('none') : time(latency.p50Ms)),
    fact('reader', 'longestWithoutAnswer', time(longestGapMs)),
    ...(trouble === null ? [] : [fact('reader', 'heldBy', trouble)]),
    ...Object.entries({ ...served, fallbacks }).map(([way, keys]) => fact('keysServed', verbatim(way), keys)),
  ];
}
