import type { Result } from '../base/result.ts';
import { fail, ok } from '../base/result.ts';
import type { Scrape } from '../engine/metrics/families.ts';
import { openMetrics } from '../engine/metrics/openmetrics.ts';
import type { Args } from './args.ts';
import type { Io, RunningServer } from './io.ts';
import type { HeadlessEngine } from './dependencies.ts';

const PORT_MAX = 65_535;
const SECOND_MS = 1_000;
const EOF = '# EOF\n';
/** The end of every file of `--metrics`, by which a later run knows it. OpenMetrics has no comments, so it is a family without samples. */
const OWN_END = `# TYPE raftide_run info\n# HELP raftide_run These metrics are of a simulated run.\n${EOF}`;

async function whyNotReplaceable(file: string, io: Io): Promise<string | null> {
  const probeResult = await io.probeFile(file, OWN_END.length);
  if ('problem' in probeResult) return probeResult.problem;
  return ['', OWN_END].includes(probeResult.end)
    ? null
    : "no run wrote this file; expected a new one, or an earlier run's metrics";
}

/**
 * Exports a run's metrics. `--metrics FILE` saves what Prometheus would scrape in each simulated second. `--serve-metrics PORT` lets a real
 * Prometheus scrape it, and then the run goes no faster than real time.
 */
export class MetricsExporter {
  private readonly scrapes: Scrape[] = [];
  private newest: Scrape = { at: 0, samples: [] };
  private served: RunningServer | null = null;
  private startedMs = 0;

  private constructor(
    private readonly file: string | null,
    private readonly io: Io,
  ) {}

  /** Creates the exporter from the flags; null if neither `--metrics` nor `--serve-metrics` is given. */
  static async asked(args: Args, io: Io): Promise<Result<MetricsExporter | null>> {
    const file = args.value('--metrics');
    const portText = args.value('--serve-metrics');
    if (file === null && portText === null) return ok(null);
    if (file?.trim() === '') return fail('--metrics: expected the name of a file, got nothing');
    const problem = file === null ? null : await whyNotReplaceable(file, io);
    if (problem !== null) return fail(`--metrics: ${file}: ${problem}`);
    const exporter = new MetricsExporter(file, io);
    if (portText === null) return ok(exporter);
    const port = /^\d{1,5}$/.test(portText) ? Number(portText) : -1;
    if (port < 0 || port > PORT_MAX)
      return fail(`--serve-metrics: expected a port from 0 to ${PORT_MAX}, got ${JSON.stringify(portText)}`);
    const serveResult = await io.serve(port, () => openMetrics([exporter.newest], false));
    if ('problem' in serveResult) return fail(`--serve-metrics: port ${port} ${serveResult.problem}`);
    io.err(
      `metrics: http://127.0.0.1:${serveResult.port}/metrics, until the run ends; scrape with honor_labels: true\n`,
    );
    exporter.served = serveResult;
    exporter.startedMs = io.now();
    return ok(exporter);
  }

  /** Scrapes the engine; call after each simulated second. While metrics are served, also waits for real time to catch up. */
  readonly read = async (engine: HeadlessEngine, second: number): Promise<void> => {
    this.newest = engine.scrape();
    if (this.file !== null) this.scrapes.push(this.newest);
    if (this.served === null) return;
    await this.io.sleep(Math.max(0, this.startedMs + second * SECOND_MS - this.io.now()));
  };

  /** Writes the file of `--metrics`, if one was asked for. Returns an error message, or null. */
  async write(): Promise<string | null> {
    if (this.file === null) return null;
    const text = openMetrics(this.scrapes, true).slice(0, -EOF.length) + OWN_END;
    const problem = await this.io.writeFile(this.file, text);
    return problem === null ? null : `--metrics: ${this.file}: ${problem}`;
  }

  close(): void {
    this.served?.close();
  }
}
