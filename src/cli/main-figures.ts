import type { Figure } from '../model/figures.ts';
import type { FigureId, FigureValues } from '../model/figure-table.ts';
import { comparedFigure } from '../model/figures.ts';

/**
 * The metrics that `compare` prints without `--all`, each as a pattern for its path in the report and a label, in which `$1` is the id in
 * the path. A third item names an engine measurement to use instead, since a report's latencies omit writes that still wait and mix all
 * kinds of read, and its lag is only sampled.
 */
const MAIN_FIGURE_PATHS: readonly (readonly [path: RegExp, name: string, figure?: FigureId])[] = [
  [/^throughput\.opsPerS$/, 'operations per second'],
  [/^latency\.write\.p50Ms$/, 'write latency p50, ms', 'writeP50Ms'],
  [/^latency\.write\.p99Ms$/, 'write latency p99, ms', 'writeP99Ms'],
  [/^latency\.read\.p50Ms$/, 'read latency p50, ms', 'readP50Ms'],
  [/^latency\.read\.p99Ms$/, 'read latency p99, ms', 'readP99Ms'],
  [/^outcome\.service\.withoutServiceMs$/, 'writes unavailable, ms'],
  [/^outcome\.service\.failed$/, 'failed writes'],
  [/^latency\.checkpointLag\.maxMs$/, 'peak checkpoint lag, ms', 'worstLagMs'],
  [/^latency\.cdc\.p99Ms$/, 'CDC latency p99, ms'],
  [/^traffic\.crossAzBytes$/, 'cross-AZ bytes'],
  [/^recovery\.rpoMs$/, 'RPO, ms'],
  [/^recovery\.rtoMs$/, 'RTO, ms'],
  [/^outcome\.lost$/, 'acknowledged changes lost'],
  [/^streaming\.([^.]+)\.viewsRestarted$/, 'views of $1 restarted'],
  [/^streaming\.([^.]+)\.logKeptBytes$/, 'log kept by $1, bytes'],
  [/^violations\.(.+)$/, 'violations of $1'],
];

export function mainComparisonFigures(figures: readonly Figure[], [a, b]: readonly FigureValues[]): Figure[] {
  return MAIN_FIGURE_PATHS.flatMap(([path, name, id]) => {
    if (id !== undefined && a !== undefined && b !== undefined && (a[id] ?? b[id]) !== null)
      return comparedFigure(name, a[id], b[id]);
    return figures.flatMap((figure) =>
      path.test(figure.name) ? { ...figure, name: figure.name.replace(path, name) } : [],
    );
  });
}
