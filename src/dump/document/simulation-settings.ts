import type { SystemConfig } from '../../model/config.ts';
import { PD_SCHEDULERS } from '../../model/settings/pd.ts';
import { MIB } from '../../model/settings/setting.ts';
import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import type { ScenarioCommand, ScenarioDoc } from '../../scenario/document/document.ts';
import { LIMITS } from '../../scenario/document/limits.ts';
import type { ClusterChangePlan } from '../plan/index.ts';
import { withoutFalse } from '../questions/fact.ts';
import { SECOND } from '../time.ts';
import type { Sentence } from '../words/index.ts';
import { FIRST_PD_ROUND_US } from './config.ts';
import type { SimulatedDisks } from './disks.ts';
import type { RegionGroup } from './region-groups.ts';
import { scaledStoreLimits } from './store-limits.ts';
import type { RunStoreLimits } from './store-limits.ts';

/**
 * The target duration of simulated replica moves, in seconds. The simulation is sped up only until their predicted minimum time has shrunk
 * to this, or stays longer if balancing needs many rounds.
 */
const AIM_S = 12;
/**
 * The interval of PD's scheduling rounds when a planned change is simulated. Balancing starts one move per round, and two rounds are
 * allowed per move, so that the store limits set the pace and not the rounds.
 */
const ROUND_MS = 25;
const ROUNDS_PER_MOVE = 2;
/**
 * The speedup of a simulated rolling restart: the same as that of elections and heartbeats. It is raised if the restart would otherwise
 * last more than half of the longest allowed run.
 */
const RESTART_SPEEDUP = 10;
const RESTART_AIM_S = 1_800;
/** The allowed speedups, in real seconds per simulated second: round numbers that an operator can convert at a glance. */
const SPEEDUPS = [
  1, 2, 3, 5, 10, 15, 20, 30, 60, 120, 180, 300, 600, 900, 1_200, 1_800, 3_600, 7_200, 14_400, 43_200, 86_400,
];

/** The highest rate that a setting accepts, in bytes per second. */
const RATE_MAX = 1_048_576 * MIB;

type Parts = Pick<ScenarioDoc, 'config' | 'commands' | 'untilUs' | 'rate'> & {
  readonly rehearsal: NonNullable<ScenarioDoc['rehearsal']>;
  readonly limits: RunStoreLimits;
  readonly notes: readonly Sentence[];
};

/**
 * Returns the parts of a scenario that simulate a planned change. Store limits and the rates of snapshots, disks and links are all
 * `speedup` times higher, so the real cluster's bottleneck is also the simulation's.
 */
export function planSimulationSettings(
  plan: ClusterChangePlan,
  groups: readonly RegionGroup[],
  { inSnapshot }: SimulatedDisks,
  { pd, store, net, disk, ...others }: SystemConfig,
): Parts {
  const { changed, change, least, isBalanced } = plan;
  const leastS = least.ms / SECOND;
  const moves = ((plan.replicas + plan.dropped) * groups.length) / changed.regions.length;
  const aimS = Math.max(AIM_S, isBalanced ? (moves * ROUNDS_PER_MOVE * ROUND_MS) / SECOND : 0);
  const speedup =
    change.restartMs === null
      ? (SPEEDUPS.findLast((each) => each <= leastS / aimS) ?? 1)
      : (SPEEDUPS.find((each) => each >= Math.max(RESTART_SPEEDUP, leastS / RESTART_AIM_S)) ?? 1);
  // Divide snapshot rates by the compression ratio: a simulated snapshot has the uncompressed size that PD counts, while a real one is
  // compressed.
  const speedUpRate = (rate: number): number => Math.floor(Math.min(RATE_MAX, (rate * speedup) / inSnapshot));
  const limits = scaledStoreLimits(changed, groups, speedup);
  const downtimeUs = change.restartMs === null ? null : Math.ceil((change.restartMs * US_PER_MS) / speedup);
  // Unlike the real PD, the simulated one cannot disable single kinds of replica repair. So disable them all if the real cluster's settings
  // leave nothing to move.
  const repairs = downtimeUs === null && (moves > 0 || changed.settings.repairsOff.length === 0);
  const kept =
    downtimeUs === null
      ? ['balance-leader', 'rule-checker', 'joint-state-checker']
      : ['balance-leader', 'joint-state-checker'];

  // Issue the commands just before PD's first scheduling round, at one second. A store limit saves up tokens for no longer than that, so no
  // run beats the predicted minimum time.
  const at = 0.9 * FIRST_PD_ROUND_US;
  const commands = withoutFalse<ScenarioCommand>([
    {
      at,
      do: 'pdConfig',
      name: 'patrol-region-interval',
      value: `${isBalanced || downtimeUs !== null ? ROUND_MS : 4 * ROUND_MS}ms`,
    },
    downtimeUs !== null && { at: FIRST_PD_ROUND_US, do: 'rollingRestart', downUs: downtimeUs },
  ]);
  return {
    config: {
      ...others,
      pd: {
        ...pd,
        schedulers: PD_SCHEDULERS.filter((name) =>
          name === 'balance-region' ? isBalanced : kept.includes(name) && pd.schedulers.includes(name),
        ),
        patrolUs: groups.length < changed.regions.length ? firstRoundUs(least, limits) : pd.patrolUs,
        replicaScheduleLimit: repairs ? pd.replicaScheduleLimit : 0,
        maxStoreDownUs: Math.max(2 * pd.storeDisconnectedUs, Math.round(pd.maxStoreDownUs / speedup)),
      },
      store: {
        ...store,
        regionSplitBytes: 0,
        maxPeerDownUs: Math.max(pd.storeDisconnectedUs, Math.round(store.maxPeerDownUs / speedup)),
        snapshotBytesPerS: speedUpRate(store.snapshotBytesPerS),
      },
      net: { ...net, bandwidthBytesPerS: speedUpRate(net.bandwidthBytesPerS) },
      disk: { ...disk, bytesPerS: speedUpRate(disk.bytesPerS) },
    },
    commands,
    limits,
    untilUs: Math.min(
      LIMITS.untilUs,
      Math.ceil(60 + (6 * leastS) / speedup + moves / 2 + (downtimeUs === null ? 0 : groups.length / 5)) *
        US_PER_S,
    ),
    rate: 1,
    rehearsal: { speedup, replicas: plan.replicas, dropped: plan.dropped, leastS: Math.floor(leastS) },
    notes: [['run.clock', speedup], ['run.only-plan']],
  };
}

/**
 * Returns the time for PD's first scheduling round. A store limit lets the first Region move at once, but a simulated Region represents
 * many real ones, so PD waits until the tightest limit has saved up tokens for them.
 */
function firstRoundUs({ limit, stores }: ClusterChangePlan['least'], limits: RunStoreLimits): number {
  if (limit !== 'add-peer' && limit !== 'remove-peer') return FIRST_PD_ROUND_US;
  const lowest = Math.min(
    ...stores.map((id) => limits.of(id)[limit === 'add-peer' ? 'addPeer' : 'removePeer']),
  );
  return Math.min(LIMITS.untilUs, Math.max(FIRST_PD_ROUND_US, Math.ceil((60 * US_PER_S) / lowest)));
}
