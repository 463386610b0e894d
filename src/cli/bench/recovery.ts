import { must } from '../../base/assert.ts';
import type { Result } from '../../base/result.ts';
import { ok } from '../../base/result.ts';
import { Rng } from '../../base/rng.ts';
import { runToCompletion, DisasterDrill } from '../../engine/index.ts';
import type { DataLoss, DrillRecoveryMethod } from '../../model/drill.ts';
import { REDO_DEFAULTS, REDO_STORE } from '../../model/recovery.ts';
import type { UndoMode } from '../../model/recovery.ts';
import type { SimTime } from '../../model/time.ts';
import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import type { ScenarioCommand, ScenarioDoc } from '../../scenario/document/document.ts';
import { libraryDoc } from '../../scenario/library/index.ts';
import type { Io } from '../io.ts';
import { median } from './stats.ts';
import { formatTable } from '../table.ts';
import { STORY_PRODUCTION_CONFIG, OPTIMISTIC_BANK } from '../../scenario/library/story.ts';

const DISASTER_COUNT = 100;
/** Disasters happen between this time and `LAST_DISASTER_US`: two syncpoint intervals, after the first syncpoint. */
const FIRST_DISASTER_US = 40 * US_PER_S;
const LAST_DISASTER_US = 100 * US_PER_S;
/** The syncpoint interval: the shortest that TiCDC accepts. */
const SYNCPOINT_INTERVAL_US = 30 * US_PER_S;

interface Setup {
  readonly name: string;
  readonly redo: boolean;
  readonly commands: readonly ScenarioCommand[];
  readonly ways: readonly (readonly [way: DrillRecoveryMethod, mode?: UndoMode])[];
}

const SETUPS: readonly Setup[] = [
  {
    name: 'healthy',
    redo: true,
    commands: [],
    ways: [['nothing'], ['undo'], ['undo', 'reverse'], ['flashback'], ['redo'], ['switchover']],
  },
  { name: 'redo off', redo: false, commands: [], ways: [['nothing'], ['undo'], ['flashback']] },
  {
    name: 'store out',
    redo: true,
    commands: [
      { at: FIRST_DISASTER_US, do: 'kill', process: REDO_STORE },
      { at: LAST_DISASTER_US, do: 'restart', process: REDO_STORE },
    ],
    ways: [['nothing'], ['undo'], ['redo']],
  },
  {
    name: 'slow sink',
    redo: true,
    commands: [
      {
        at: FIRST_DISASTER_US,
        do: 'fault',
        id: 'slow',
        fault: 'slow-link',
        with: { from: 'capture-b', to: 'r-store-101', ways: 'one', addUs: US_PER_S },
      },
    ],
    ways: [['nothing'], ['undo'], ['flashback'], ['redo']],
  },
];

interface Spread {
  readonly median: number;
  readonly worst: number;
}

export interface RecoveryRow {
  readonly way: string;
  readonly rpoMs: Spread | null;
  readonly rtoMs: Spread | null;
  readonly lostTxns: Spread | null;
  readonly tornTxns: Spread | null;
  /** The number of simulated disasters after which both clusters held equal data. `violated` counts those in which any check was violated. */
  readonly equal: number;
  readonly violated: number;
}

/** `bench recovery`: tries each recovery method on disasters at the same random instants, with production timers and all checks on. */
export async function benchRecovery(json: boolean, io: Io): Promise<Result<number>> {
  const rng = Rng.fromSeed(1).fork('disasters');
  const instants = Array.from({ length: DISASTER_COUNT }, () =>
    rng.between(FIRST_DISASTER_US, LAST_DISASTER_US),
  ).toSorted((a, b) => a - b);
  const rows: (RecoveryRow & { readonly setup: string })[] = [];
  for (const setup of SETUPS) {
    io.err(`measuring ${setup.name} …\n`);
    const measuredRows = measureRecovery(recoveryBenchScenario(setup), setup.ways, instants);
    if (!measuredRows.ok) return measuredRows;
    rows.push(...measuredRows.value.map((row) => ({ setup: setup.name, ...row })));
  }
  const inS = (ms: number): string => (ms / 1_000).toFixed(2);
  const cells = (spread: Spread | null, text: (value: number) => string) =>
    spread === null ? ['—', '—'] : [text(spread.median), text(spread.worst)];
  const lines = [
    ['setup', 'method', 'RPO s', 'worst', 'RTO s', 'worst', 'lost', 'worst', 'torn', 'worst', 'equal'],
    ...rows.map((row) => [
      row.setup,
      row.way,
      ...cells(row.rpoMs, inS),
      ...cells(row.rtoMs, inS),
      ...cells(row.lostTxns, String),
      ...cells(row.tornTxns, String),
      row.way === 'nothing' ? '—' : String(row.equal),
    ]),
  ];
  const violationCount = rows.reduce((sum, row) => sum + row.violated, 0);
  await io.out(
    json
      ? `${JSON.stringify({ instants: DISASTER_COUNT, rows })}\n`
      : `${formatTable(lines, [2, 3, 4, 5, 6, 7, 8, 9, 10])}\nmedian and worst of ${DISASTER_COUNT} disasters, in simulated time; each recovery begins at once; ${violationCount} violated a check\n`,
  );
  return ok(violationCount === 0 ? 0 : 1);
}

export function measureRecovery(
  scenario: ScenarioDoc,
  ways: Setup['ways'],
  instants: readonly SimTime[],
): Result<readonly RecoveryRow[]> {
  const drill = DisasterDrill.of(scenario);
  if (!drill.ok) return drill;
  const drillResults = instants.map((at) =>
    ways.map(([way, mode]) => runToCompletion(drill.value.rehearse(at, way, mode))),
  );
  return ok(
    ways.map((way, i) => {
      const resultsOfWay = drillResults.flatMap((each) => each[i] ?? []);
      const spread = (figure: keyof DataLoss | 'rtoMs'): Spread | null => {
        const values = resultsOfWay.flatMap(({ report }) => report?.[figure] ?? []);
        return values.length === 0 ? null : { median: median(values), worst: Math.max(...values) };
      };
      return {
        way: way.join(' '),
        rpoMs: spread('rpoMs'),
        rtoMs: spread('rtoMs'),
        lostTxns: spread('lostTxns'),
        tornTxns: spread('tornTxns'),
        equal: resultsOfWay.filter(({ report }) => report?.equal === true).length,
        violated: resultsOfWay.filter(({ violations }) => violations > 0).length,
      };
    }),
  );
}

export function recoveryBenchScenario({ redo, commands }: Pick<Setup, 'redo' | 'commands'>): ScenarioDoc {
  const scenario = must(libraryDoc('dr-nothing'), 'story');
  const recoveryOptions = {
    syncpointIntervalUs: SYNCPOINT_INTERVAL_US,
    ...(redo ? { redo: REDO_DEFAULTS } : {}),
  };
  return {
    ...scenario,
    commands,
    untilUs: LAST_DISASTER_US,
    config: STORY_PRODUCTION_CONFIG,
    cluster: {
      ...scenario.cluster,
      changefeeds: scenario.cluster.changefeeds.map((changefeed) => ({ ...changefeed, ...recoveryOptions })),
    },
    workload: [
      { ...OPTIMISTIC_BANK, kind: 'bank', id: 'bank', threads: 2, thinkUs: 180 * US_PER_MS, sumPercent: 0 },
    ],
  };
}
