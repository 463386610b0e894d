import { isDeepEqual } from '../../base/deep-equal.ts';
import { US_PER_MS, US_PER_S, type SimTime } from '../../model/time.ts';
import type { PlottedFigurePair, CurveKind } from '../../model/trade-off.ts';
import { withoutTimestampCache } from '../document/baselines.ts';
import { sortCommands, absentCommandPredicate } from '../document/commands.ts';
import type { ScenarioCommand, ScenarioDoc } from '../document/document.ts';
import { timersInUseOf } from '../document/timers.ts';
import type { StoryId } from '../library/catalogue.ts';
import { libraryDoc } from '../library/index.ts';

/**
 * A predefined trade-off of a built-in scenario: one setting at several values, shown as a slider. The scenario's protocol page has the
 * arithmetic, which `tests/figures/dials.test.ts` checks.
 */
export interface TradeOffDial {
  readonly over: readonly string[];
  readonly values: readonly string[];
  /** The slider's labels, if they are more informative than the values. */
  readonly labels?: readonly string[];
  /** Converts a slider value to the texts to assign, one for each path in `over`. By default, each path gets the value itself. */
  readonly textsOf?: (value: string) => readonly string[];
  readonly opensOn: string;
  /** A time in the run at which the cluster drawing shows the effect of the varied setting. */
  readonly showsAt: SimTime;
  readonly figures: PlottedFigurePair;
  /** Adapts the scenario so that it is a fair experiment for all values of the varied setting. */
  readonly prepare: (story: ScenarioDoc) => ScenarioDoc;
  /** The alternative configurations whose curves a trade-off chart shows beside the scenario's own. If absent, the default baseline is used. */
  readonly alternatives?: TradeOffBaselines;
  /** The set of names that the legend uses for the curves of `alternatives`. */
  readonly legend?: 'timestamps' | 'lease';
}

type TradeOffBaselines = Readonly<
  Partial<Record<Exclude<CurveKind, 'own'>, (own: ScenarioDoc) => ScenarioDoc | null>>
>;

const ZONES = ['az-1', 'az-2', 'az-3'];

export const ETCD_PAUSE_US = 1_200_000;

/**
 * The delay added to the commands of the undo story in its trade-off chart. It leaves time for two syncpoints at the longest interval
 * tried.
 */
const UNDO_DELAY_US = 20 * US_PER_S;

const loadUntil = ({ workload }: ScenarioDoc, endAtUs: SimTime) =>
  workload.map((spec) => ({ ...spec, endAtUs }));

const isKillOf = (command: ScenarioCommand, process: string) =>
  command.do === 'kill' && command.process === process;

export const TRADE_OFF_DIALS = {
  'ycsb-a': {
    over: ZONES.map((_, i) => `cluster.distances.${i}.roundTripUs`),
    values: ['0.5ms', '1ms', '2ms', '5ms', '10ms', '30ms'],
    opensOn: '5ms',
    showsAt: 4 * US_PER_S,
    figures: ['writeP50Ms', 'medianLagMs'],
    prepare: ({ cluster, ...story }) => ({
      ...story,
      cluster: {
        ...cluster,
        azs: [...cluster.azs, { id: 'pd', name: 'PD' }],
        pd: { ...cluster.pd, az: 'pd' },
        distances: ZONES.map((zone) => ({ between: [zone, 'pd'], roundTripUs: US_PER_MS })),
      },
    }),
    legend: 'timestamps',
    alternatives: {
      baseline: withoutTimestampCache,
      hlc: ({ config, ...own }) => ({
        ...own,
        config: { ...config, causalTs: { ...config.causalTs, generation: 'hlc' } },
      }),
    },
  },
  'capture-joins': {
    over: ['config.ticdc.sessionTtlUs'],
    values: ['0.5s', '1s', '2s', '3s', '5s', '10s'],
    opensOn: '3s',
    showsAt: 9_500_000,
    figures: ['worstLagMs', 'sessionsLost'],
    prepare: (story) => ({
      ...story,
      commands: story.commands.filter((each) => !isKillOf(each, 'capture-a')),
    }),
    legend: 'lease',
    alternatives: {
      baseline: (own) => ({
        ...own,
        commands: sortCommands(
          own.commands.flatMap((each): ScenarioCommand[] =>
            isKillOf(each, 'capture-b')
              ? [
                  { at: each.at, do: 'pause', process: 'etcd-1' },
                  { at: each.at + ETCD_PAUSE_US, do: 'resume', process: 'etcd-1' },
                ]
              : [each],
          ),
        ),
      }),
    },
  },
  'dr-undo': {
    over: ['cluster.changefeeds.0.syncpointIntervalUs'],
    values: ['1s', '2s', '3s', '5s', '8s', '12s'],
    opensOn: '2s',
    showsAt: 15_500_000,
    figures: ['medianAtRiskMs', 'medianLagMs'],
    prepare: (story) => ({
      ...story,
      untilUs: story.untilUs + UNDO_DELAY_US,
      workload: loadUntil(story, 8 * US_PER_S + UNDO_DELAY_US),
      commands: story.commands.map((each) => ({ ...each, at: each.at + UNDO_DELAY_US })),
    }),
  },
  'ckpt-global-vs-partial': {
    over: ['commands.0.rowUs'],
    values: ['10ms', '20ms', '40ms', '80ms', '150ms', '300ms'],
    opensOn: '150ms',
    showsAt: 9 * US_PER_S,
    figures: ['othersAgeMs', 'logKeptBytes'],
    prepare: (story) => story,
  },
  'fr-vs-leader': {
    over: ['cluster.stores'],
    values: ['1', '2', '3', '4', '5'],
    textsOf: (replicas) => [
      JSON.stringify(
        Array.from({ length: Number(replicas) }, (_, i) =>
          ZONES.map((az) => (i === 0 ? { az } : { az, learners: true })),
        ).flat(),
      ),
    ],
    opensOn: '2',
    showsAt: 3 * US_PER_S,
    figures: ['crossZoneBytes', 'replicaLagP50Ms'],
    prepare: (story) => ({ ...story, untilUs: 4 * US_PER_S }),
  },
  'a-store-dies': {
    over: ['config.raft.tickUs', 'config.raft.leaderLeaseUs'],
    values: ['20ms', '50ms', '100ms', '200ms', '500ms'],
    labels: ['0.2s', '0.5s', '1s', '2s', '5s'],
    // The election timeout is ten ticks, so set the leader lease to nine, to end before it.
    textsOf: (tick) => [tick, `${9 * Number.parseInt(tick, 10)}ms`],
    opensOn: '100ms',
    showsAt: 4_500_000,
    figures: ['withoutServiceMs', 'crossZoneBytes'],
    prepare: (story) => ({ ...story, untilUs: 15 * US_PER_S }),
    alternatives: {},
  },
} as const satisfies Partial<Record<StoryId, TradeOffDial>>;

export type TradeOffDialId = keyof typeof TRADE_OFF_DIALS;

export const TRADE_OFF_DIAL_IDS = Object.keys(TRADE_OFF_DIALS) as readonly TradeOffDialId[];

/** Returns a scenario's predefined trade-off (dial), or null. A dial applies only with its story's zones, stores and script, on fast timers. */
export function tradeOffDialOf(scenario: ScenarioDoc): TradeOffDialId | null {
  const { id, cluster, commands } = scenario;
  const dial = TRADE_OFF_DIAL_IDS.find((each) => each === id);
  const story = libraryDoc(id);
  if (dial === undefined || story === null || timersInUseOf(scenario).timers !== 'watchable') return null;
  const hasCluster = isDeepEqual([cluster.azs, cluster.stores], [story.cluster.azs, story.cluster.stores]);
  return hasCluster && !story.commands.some(absentCommandPredicate(commands)) ? dial : null;
}
