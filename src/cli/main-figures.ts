import type { Figure } from '../model/figures.ts';

/** The figures that `compare` prints without `--all`: their paths in the report, and their names. `$1` is the id in the path. */
const MAIN: readonly (readonly [path: RegExp, name: string])[] = [
  [/^throughput\.opsPerS$/, 'operations per second'],
  [/^latency\.write\.p50Ms$/, 'write latency p50, ms'],
  [/^latency\.write\.p99Ms$/, 'write latency p99, ms'],
  [/^latency\.read\.p99Ms$/, 'read latency p99, ms'],
  [/^outcome\.service\.withoutServiceMs$/, 'without service, ms'],
  [/^outcome\.service\.failed$/, 'failed writes'],
  [/^latency\.checkpointLag\.maxMs$/, 'worst checkpoint lag, ms'],
  [/^latency\.cdc\.p99Ms$/, 'CDC latency p99, ms'],
  [/^traffic\.crossAzBytes$/, 'cross-zone bytes'],
  [/^recovery\.rpoMs$/, 'RPO, ms'],
  [/^recovery\.rtoMs$/, 'RTO, ms'],
  [/^outcome\.lost$/, 'acknowledged changes lost'],
  [/^streaming\.([^.]+)\.viewsRestarted$/, 'views of $1 restarted'],
  [/^streaming\.([^.]+)\.logKeptBytes$/, 'log kept by $1, bytes'],
  [/^violations\.(.+)$/, 'violations of $1'],
];

export function mainFigures(figures: readonly Figure[]): Figure[] {
  return MAIN.flatMap(([path, name]) =>
    figures.flatMap((figure) =>
      path.test(figure.name) ? { ...figure, name: figure.name.replace(path, name) } : [],
    ),
  );
}
