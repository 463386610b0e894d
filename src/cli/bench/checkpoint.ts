import { AssertionError } from '../../base/assert.ts';
import type { Result } from '../../base/result.ts';
import { ok } from '../../base/result.ts';
import { COMMIT_SCOPES } from '../../model/streaming/spec.ts';
import type { StreamingSpec } from '../../model/streaming/spec.ts';
import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import type { ScenarioCommand } from '../../scenario/document/document.ts';
import {
  streamingClusterSpec,
  streamingStory,
  MATERIALIZED_VIEWS,
} from '../../scenario/library/streaming-parts.ts';
import { BarrierTimes } from './barrier-times.ts';
import type { Io } from '../io.ts';
import type { CliDependencies } from '../dependencies.ts';
import { formatTable } from '../table.ts';

/**
 * `bench checkpoint`: what each checkpoint scope costs and saves, in simulated time. One streaming cluster per scope reads the same
 * changefeed.
 */

type Engines = Pick<CliDependencies, 'createEngine'>;

const { accounts, rich, levels, ledger, auditAccounts } = MATERIALIZED_VIEWS;
/** The time that the view `levels` needs per row when it cannot keep up. With `BUSY_ROW_COST_US` it is busy for only a part of each second. */
const OVERLOADED_ROW_COST_US = 150 * US_PER_MS;
const BUSY_ROW_COST_US = 15 * US_PER_MS;
const COMPARISON_RUN_US = 30 * US_PER_S;
const FAILS_AT_US = 20_900 * US_PER_MS;
const PREDICTED_S = 120;
const TOLERANCE_PERCENT = 5;
const CHECKPOINT_SETTINGS = [
  { barrierIntervalUs: US_PER_S / 2, checkpointFrequency: 1 },
  { barrierIntervalUs: 5 * US_PER_S, checkpointFrequency: 1 },
  { barrierIntervalUs: US_PER_S, checkpointFrequency: 5 },
];

function run(
  deps: Engines,
  rowUs: number,
  untilUs: number,
  changes: Partial<StreamingSpec> = {},
  commands: readonly ScenarioCommand[] = [],
) {
  const views = [accounts, rich, { ...levels, rowUs }, ledger, auditAccounts];
  const scenario = streamingStory(
    COMMIT_SCOPES.map((scope) => streamingClusterSpec(views, { id: scope, scope, ...changes })),
    { id: 'bench-checkpoint', title: '', shows: '', untilUs, commands },
  );
  const engineResult = deps.createEngine(scenario, { history: false, checks: [] });
  if (!engineResult.ok) throw new AssertionError(engineResult.error);
  const times = COMMIT_SCOPES.map((scope) => new BarrierTimes(scope, rich.name));
  engineResult.value.observe({ onRecord: (record) => times.forEach((each) => each.observe(record)) });
  engineResult.value.advance(untilUs);
  return { times, reports: engineResult.value.report().streaming ?? [] };
}

/**
 * For each checkpoint scope, measures how stale the materialized views get and how much log is kept while one view is overloaded. A second
 * run measures the restart after that view's actor fails.
 */
export function compareCheckpointScopes(deps: Engines) {
  const failureReports = run(deps, OVERLOADED_ROW_COST_US, FAILS_AT_US + US_PER_S, {}, [
    { at: FAILS_AT_US, do: 'failActor', view: levels.name },
  ]).reports;
  return run(deps, OVERLOADED_ROW_COST_US, COMPARISON_RUN_US).reports.map(
    ({ scope, views, logKeptBytes }, i) => {
      const age = (view: { readonly name: string }) =>
        views.find(({ name }) => name === view.name)?.lagMs?.p50 ?? NaN;
      const restart = failureReports[i]?.restarts[0];
      return {
        scope,
        ageMs: {
          slow: age(levels),
          sibling: age(rich),
          unconnected: age(ledger),
          otherDatabase: age(auditAccounts),
        },
        logKeptBytes,
        viewsRestarted: restart?.affected.length ?? 0,
        restartMs: restart?.tookMs ?? NaN,
        rowsRepeated: failureReports[i]?.rowsRepeated ?? 0,
      };
    },
  );
}

/**
 * Predicts a materialized view's mean staleness at other barrier intervals and checkpoint frequencies, and measures it for comparison. The
 * prediction uses the stage durations of a run with one checkpoint per second.
 */
export function predictViewStaleness(deps: Engines, seconds = PREDICTED_S) {
  const baselineTimes = run(deps, BUSY_ROW_COST_US, seconds * US_PER_S).times;
  return CHECKPOINT_SETTINGS.flatMap((rhythm) => {
    const { times } = run(deps, BUSY_ROW_COST_US, seconds * US_PER_S, rhythm);
    return baselineTimes.map(({ terms }, i) => {
      const predictedUs =
        terms.pathUs +
        terms.uploadUs +
        terms.commitUs +
        terms.notifyUs +
        (rhythm.checkpointFrequency * rhythm.barrierIntervalUs) / 2;
      const measuredUs = times[i]?.meanAgeUs ?? NaN;
      return {
        scope: COMMIT_SCOPES[i] ?? '',
        ...rhythm,
        ...terms,
        predictedUs,
        measuredUs,
        offPercent: (100 * (predictedUs - measuredUs)) / measuredUs,
      };
    });
  });
}

export async function benchCheckpoint(json: boolean, io: Io, deps: Engines): Promise<Result<number>> {
  io.err('measuring four scopes …\n');
  const scopes = compareCheckpointScopes(deps);
  const predictions = predictViewStaleness(deps);
  const isWithinTolerance = predictions.every(({ offPercent }) => Math.abs(offPercent) <= TOLERANCE_PERCENT);
  const formatAsMs = (us: number) => (us / US_PER_MS).toFixed(1);
  const sections = [
    formatTable(
      [
        [
          'scope',
          'slow view',
          'its sibling',
          'unconnected',
          'other database',
          'log kept',
          'restarted',
          'restart',
          'rows repeated',
        ],
        ...scopes.map((row) => [
          row.scope,
          ...Object.values(row.ageMs).map((age) => `${(age / 1_000).toFixed(2)} s`),
          `${row.logKeptBytes} B`,
          `${row.viewsRestarted} of 5`,
          `${row.restartMs.toFixed(0)} ms`,
          String(row.rowsRepeated),
        ]),
      ],
      [1, 2, 3, 4, 5, 6, 7, 8],
    ),
    'Median ages over 30 s in which one view cannot keep up. In a second run its actor fails after 21 s.',
    formatTable(
      [
        [
          'scope',
          'interval',
          'frequency',
          'path',
          'upload',
          'commit',
          'notify',
          'predicted',
          'measured',
          'off',
        ],
        ...predictions.map((row) => [
          row.scope,
          String(row.barrierIntervalUs / US_PER_MS),
          String(row.checkpointFrequency),
          ...[row.pathUs, row.uploadUs, row.commitUs, row.notifyUs, row.predictedUs, row.measuredUs].map(
            formatAsMs,
          ),
          `${row.offPercent.toFixed(1)}%`,
        ]),
      ],
      [1, 2, 3, 4, 5, 6, 7, 8, 9],
    ),
    'Mean age of the sibling of a busy view, in ms from the barrier: path + upload + commit + notify + frequency × interval / 2.\n' +
      `The four terms are from another run, with an interval of 1 s. ${isWithinTolerance ? 'All' : 'NOT all'} predictions are within ${TOLERANCE_PERCENT}%.`,
  ];
  await io.out(
    `${json ? JSON.stringify({ scopes, predictions, agrees: isWithinTolerance }) : sections.join('\n\n')}\n`,
  );
  return ok(isWithinTolerance ? 0 : 1);
}
