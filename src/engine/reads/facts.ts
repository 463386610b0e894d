import type { RegionId, StoreId } from '../../model/ids.ts';
import type { InspectionFact } from '../../model/inspection.ts';
import { readClientProcess } from '../../model/reads.ts';
import { formatDuration, US_PER_MS } from '../../model/time.ts';
import { TS_ZERO } from '../../model/ts.ts';
import { hasReadWorkloads } from '../../scenario/workloads/traits.ts';
import type { Process } from '../../sim/process.ts';
import { readClientWaitCause } from '../causes/clients.ts';
import { CauseSearchContext } from '../causes/search-context.ts';
import { inspectorFact, inspectorLabel, untranslatedText } from '../frames/inspection.ts';
import type { Run } from '../run/run.ts';
import { tsLagUs, pdTimeUs } from '../run/monitors.ts';
import { readerActor } from './readers.ts';
import { readerReports } from './report.ts';
import { safeTsRows } from './rows.ts';

/** For the inspector: the safe ts of a Region's replicas, or of the one on `store`, and what holds it back. */
export function safeTsFacts(region: RegionId, store: StoreId | null, run: Run): InspectionFact[] {
  if (!hasReadWorkloads(run.scenario)) return [];
  const nowUs = pdTimeUs(run.world);
  return safeTsRows(run)
    .filter((row) => row.region === region && (store === null || row.store === store))
    .flatMap(({ store: storeId, ts, cause }) => [
      inspectorFact(
        'safeTs',
        untranslatedText(`store ${storeId}`),
        ts === TS_ZERO
          ? inspectorLabel('none')
          : ['inspect.ts-and-age', ts, formatDuration(Math.max(0, tsLagUs(nowUs, ts)))],
        'safe ts',
      ),
      ...(cause === null ? [] : [...cause.chain, cause.says]).map((step, i) =>
        inspectorFact('heldBy', untranslatedText(`store ${storeId} · ${i + 1}`), step),
      ),
    ]);
}

export function readerFacts(process: Process, run: Run): InspectionFact[] {
  const { reads } = readerActor(process);
  const { replicaRead, stalenessUs, bounded } = reads.policy;
  const report = readerReports(run).find(({ id }) => readClientProcess(id) === process.id);
  if (report === undefined) return [];
  const { latency, longestGapMs, served, fallbacks } = report;
  const cause = readClientWaitCause(process, new CauseSearchContext(run))?.says ?? null;
  const formatTime = (ms: number) => formatDuration(Math.round(ms * US_PER_MS));
  return [
    inspectorFact('reader', untranslatedText('replicaRead'), replicaRead),
    inspectorFact('reader', bounded ? 'stalenessBound' : 'staleness', formatDuration(stalenessUs)),
    inspectorFact(
      'reader',
      'medianLatency',
      latency === null ? inspectorLabel('none') : formatTime(latency.p50Ms),
    ),
    inspectorFact('reader', 'longestWithoutAnswer', formatTime(longestGapMs)),
    ...(cause === null ? [] : [inspectorFact('reader', 'heldBy', cause)]),
    ...Object.entries({ ...served, fallbacks }).map(([way, keys]) =>
      inspectorFact('keysServed', untranslatedText(way), keys),
    ),
  ];
}
