import type { Result } from '../base/result.ts';
import { fail, ok } from '../base/result.ts';
import type { LayoutWorkload, LayoutRunResult, SeedMinMax, OperatorRemedy } from '../model/layouts.ts';
import type { Outcome } from '../model/outcome.ts';
import type { ScenarioDoc } from '../scenario/document/document.ts';
import { healthyMetricsOf, layoutFailureResultOf, minMaxOf } from '../scenario/layouts/cells.ts';
import type { HealthyMetrics, LayoutFailureResult, FinishedLayoutRuns } from '../scenario/layouts/cells.ts';
import { possibleFailuresOf } from '../scenario/layouts/failures.ts';
import { dataCopyCountOf, regionCount } from '../scenario/layouts/layout.ts';
import { failureReplayScenario, layoutRunIds, FAILURE_REPLAY_FROM } from '../scenario/layouts/runs.ts';
import type { LayoutJobResult, LayoutJob } from '../scenario/layouts/runs.ts';
import { runAddress, writeAddress } from '../scenario/link/address.ts';
import { didYouMean } from '../scenario/nearest-spelling.ts';

/** A request to compare layouts: which layouts, under which load, seeds and failures. */
export interface LayoutsPlan {
  readonly layouts: readonly ScenarioDoc[];
  /** For each layout, the settings of its scenario document that the comparison ignores. */
  readonly dropped: readonly (readonly string[])[];
  readonly load: LayoutWorkload;
  readonly seeds: readonly number[];
  /** The ids of the failures to run; null: all. */
  readonly only: readonly string[] | null;
}

/** What `raftide layouts --json` prints (docs/reference/json.md#layouts). */
export interface LayoutsReport {
  readonly v: 1;
  readonly load: LayoutWorkload;
  readonly seeds: readonly number[];
  /** True if no check was violated. An outage is a valid result, and does not make this false. */
  readonly ok: boolean;
  readonly layouts: readonly LayoutReport[];
}

export interface LayoutReport {
  readonly id: string;
  /** The settings of the layout's scenario document that were ignored, as paths for `--set`. */
  readonly dropped: readonly string[];
  readonly copies: number;
  readonly regions: number;
  readonly atRest: HealthyMetrics;
  readonly failures: readonly FailureReport[];
}

export interface FailureReport {
  readonly id: string;
  /** The zone in which the application runs during this failure. */
  readonly from: string;
  readonly needsPerson: boolean;
  /** What an operator must do to restore writes; null if no operator is needed. */
  readonly remedy: OperatorRemedy | null;
  /**
   * The operator's recovery commands that were simulated, or null if there were none. `writesAfterMs` is null if writes did not resume on
   * some seed.
   */
  readonly step: { readonly commands: readonly string[]; readonly writesAfterMs: SeedMinMax | null } | null;
  readonly withoutServiceMs: SeedMinMax | null;
  readonly stoppedRegions: SeedMinMax;
  readonly lostWrites: SeedMinMax | null;
  readonly writeMsAfter: SeedMinMax | null;
  /** The median write latency of the slowest Region at the end of the run, as a range over the seeds. */
  readonly slowestMsAfter: SeedMinMax | null;
  readonly runs: readonly {
    readonly seed: number;
    readonly link: string;
    readonly ok: boolean;
    readonly outcome: Outcome;
  }[];
}

/** The most seeds in a layout comparison. It limits the report, which has a link and an outcome for every run. */
export const LAYOUT_SEEDS_MAX = 200;

/** Returns a one-line error if `only` names a failure that none of the layouts has; otherwise null. */
export function unknownFailureError({ layouts, only }: LayoutsPlan): string | null {
  const ids = [...new Set(layouts.flatMap(possibleFailuresOf).map(({ id }) => id))];
  const unknownId = only?.find((id) => !ids.includes(id));
  if (unknownId === undefined) return null;
  return `no failure ${JSON.stringify(unknownId)} in these topologies${didYouMean(unknownId, ids) || `; there are ${ids.join(', ')}`}`;
}

export function layoutJobsOfPlan({ layouts, load, seeds, only }: LayoutsPlan): LayoutJob[] {
  return layouts.flatMap((layout) =>
    seeds.flatMap((seed) => layoutRunIds(layout, only).map((run) => ({ layout, load, seed, run }))),
  );
}

/** Collects the answers to the jobs of a plan, which must come in the order of the jobs. */
export class LayoutResults {
  private readonly played = new Map<ScenarioDoc, Map<string, { run: LayoutRunResult; outcome: Outcome }[]>>();

  constructor(private readonly plan: LayoutsPlan) {}

  /** Records the result of one run of a deployment layout. Returns a one-line error if the layout cannot be run. */
  add({ layout, run }: LayoutJob, answer: LayoutJobResult): Result<null> {
    if (!answer.ok) return fail(`${layout.id} cannot be run: ${answer.error}`);
    const runsByFailure = this.played.get(layout) ?? new Map<string, (typeof answer.value)[]>();
    this.played.set(layout, runsByFailure.set(run, [...(runsByFailure.get(run) ?? []), answer.value]));
    return ok(null);
  }

  runsOf(layout: ScenarioDoc): FinishedLayoutRuns {
    return Object.fromEntries(
      [...(this.played.get(layout) ?? [])].map(([id, all]) => [id, all.map(({ run }) => run)]),
    );
  }

  cellsOf(layout: ScenarioDoc): LayoutFailureResult[] {
    const layoutRuns = this.runsOf(layout);
    return possibleFailuresOf(layout).flatMap((failure) => layoutFailureResultOf(failure, layoutRuns) ?? []);
  }

  /** Builds the layouts report, with links that begin with `base`. */
  async report(base: string): Promise<LayoutsReport> {
    const { load, seeds } = this.plan;
    const layouts = await Promise.all(
      this.plan.layouts.map(async (layout, i) => ({
        id: layout.id,
        dropped: this.plan.dropped[i] ?? [],
        copies: dataCopyCountOf(layout),
        regions: regionCount(layout),
        atRest: healthyMetricsOf(layout, this.runsOf(layout)),
        failures: await Promise.all(
          this.cellsOf(layout).map((cell) => this.failureReport(layout, cell, base)),
        ),
      })),
    );
    const hasPassed = ({ atRest, failures }: LayoutReport) =>
      atRest.violated.length === 0 && failures.every(({ runs }) => runs.every((run) => run.ok));
    return { v: 1, load, seeds, ok: layouts.every(hasPassed), layouts };
  }

  private async failureReport(
    layout: ScenarioDoc,
    cell: LayoutFailureResult,
    base: string,
  ): Promise<FailureReport> {
    const { failure, remedy, withoutServiceMs, lostWrites, writeMsAfter, slowestMsAfter } = cell;
    const { load, seeds } = this.plan;
    const steps = cell.runs.flatMap(({ step }) => step ?? []);
    const runs = (this.played.get(layout)?.get(failure.id) ?? []).map(async ({ outcome }, i) => {
      const [seed = 0, run = cell.runs[0]] = [seeds[i], cell.runs[i]];
      const link = await writeAddress(
        runAddress(failureReplayScenario({ layout, load, seed }, failure, run), {
          at: FAILURE_REPLAY_FROM,
          selection: null,
        }),
      );
      return {
        seed,
        link: link.ok ? `${base}${link.value}` : link.error,
        ok: run.violated.length === 0,
        outcome,
      };
    });
    return {
      id: failure.id,
      from: failure.from,
      needsPerson: remedy !== null,
      remedy,
      stoppedRegions: cell.stoppedRegions,
      step:
        steps[0] === undefined
          ? null
          : { commands: steps[0].commands, writesAfterMs: minMaxOf(steps.map((step) => step.writesAfterMs)) },
      withoutServiceMs,
      lostWrites,
      writeMsAfter,
      slowestMsAfter,
      runs: await Promise.all(runs),
    };
  }
}
