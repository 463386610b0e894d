import type { Figures } from '../figure.ts';
import * as cuts from './cut-figures.ts';
import * as figures from './figures.ts';
import type { RawRun } from './run.ts';

/**
 * An action and its time in seconds from moment 0, the experiment's start. `<owner>` stands for the process that has that role then,
 * `<region k>` for the Region of key k, and `<6s ago>` for that time before moment 0.
 */
type Step = readonly [at: number, action: string];

export interface RawExperiment {
  readonly id: string;
  /** The experiment's own figures, which override common ones of the same name. */
  readonly figures?: Figures<RawRun>;
  readonly steps: readonly Step[];
  /** The second at which the fault ends. */
  readonly hold: number;
  /** How many seconds the cluster is observed after the fault ends. */
  readonly tail?: number;
  /** The roles or processes that the fault hits. */
  readonly victims?: readonly string[];
  /** The capture that must be replicating a span when the experiment starts. */
  readonly holder?: 'owner' | 'worker';
  /** The connection for which the experiment measures the time until it first breaks. */
  readonly link?: readonly [caller: string, called: string];
  /** The interval, in seconds, over which Raft messages are counted. TiKV publishes those counters every 10 s. */
  readonly counted?: readonly [from: number, to: number];
  /**
   * Changes the steady writes. With `none` they end when the experiment starts. With `lock` they do too, and a client dies in the middle of
   * a commit. With `burst`, one more thread writes to store 1 from 5 to 25 s as fast as it can, to use up its cached timestamps.
   */
  readonly load?: 'none' | 'lock' | 'burst';
  /** Adds 18 idle Regions, since PD does not balance fewer. Store 1 leads all 24, or each store leads 8. */
  readonly leaders?: 'piled' | 'spread';
  /**
   * By how many seconds each further seed delays the experiment's start, to vary the phase of timers, which all start at 0. The default
   * spreads five seeds over one lease renewal.
   */
  readonly seedShift?: number;
}

/** The `seedShift` that spreads five seeds over the 10 s between a leader's quorum checks. */
const OVER_QUORUM_CHECK = 2.2;

const PD = ['pd-leader', 'pd-follower', 'pd-third'];
const STORES = ['store-1', 'store-2', 'store-3'];
/** The zone of each role. Real captures and PD members have no zone, so they were assigned by role just before each experiment. */
const ZONES = {
  'az-1': ['store-1', 'pd-leader', 'owner', 'client'],
  'az-2': ['store-2', 'pd-follower', 'worker'],
  'az-3': ['store-3', 'pd-third'],
  dr: ['r-store-101', 'r-pd-1'],
};

type Details = Omit<RawExperiment, 'id' | 'steps'>;

const toEach = (victims: readonly string[], at: number, action: string): Step[] =>
  victims.map((victim) => [at, `${action} process=<${victim}>`]);

function killed(id: string, victims: readonly string[], details: Details): RawExperiment {
  const steps = [...toEach(victims, 0, 'kill'), ...toEach(victims, details.hold, 'restart')];
  return { id, victims, steps, ...details };
}

/** Returns three experiments that hit `victim` with SIGKILL, SIGTERM and SIGSTOP. */
function signalled(name: string, victim: string, details: Details): RawExperiment[] {
  const victims = [victim];
  const stopped = [...toEach(victims, 0, 'terminate'), ...toEach(victims, details.hold, 'restart')];
  const frozen = [...toEach(victims, 0, 'pause'), ...toEach(victims, details.hold, 'resume')];
  return [
    killed(`${name}-kill`, victims, details),
    { id: `${name}-term`, victims, steps: stopped, ...details },
    { id: `${name}-stop`, victims, steps: frozen, ...details },
  ];
}

const PROCESSES: RawExperiment[] = [
  { id: 'rest', steps: [], hold: 30, counted: [0, 30] },
  { id: 'idle', load: 'none', steps: [], hold: 65, counted: [55, 65] },
  {
    id: 'scan',
    steps: [
      ...[0, 0.5, 1].map((at): Step => [at, 'put key=o value=v bytes=128']),
      [2, 'createChangefeed changefeed=cf-2 startKey=m endKey=q startTs=<6s ago> sink=blackhole://'],
    ],
    hold: 5,
  },
  { id: 'locks', load: 'lock', steps: [], hold: 6 },
  { id: 'split', figures: figures.SPLIT, steps: [[0, 'splitRegion region=<region k> key=k']], hold: 8 },
  {
    id: 'merge',
    figures: figures.MERGE,
    steps: [
      [-8, 'splitRegion region=<region k> key=k'],
      [-7, 'transferLeader region=<region j> store=1'],
      [0, 'mergeRegion region=<region j> target=<region l>'],
    ],
    hold: 10,
  },
  {
    id: 'transfer',
    figures: figures.TRANSFER,
    steps: [[0, 'transferLeader region=<region j> store=1']],
    hold: 8,
  },
  ...signalled('worker', 'worker', {
    figures: figures.CAPTURE,
    holder: 'worker',
    hold: 17,
    tail: 6,
  }),
  ...signalled('owner', 'owner', {
    figures: figures.CAPTURE,
    holder: 'owner',
    hold: 17,
    tail: 6,
  }),
  { id: 'capture-joins', steps: [[0, 'addCapture az=az-3']], hold: 10 },
  {
    id: 'pause-resume',
    figures: figures.PAUSE,
    steps: [
      [0, 'pauseChangefeed changefeed=cf-1'],
      [10, 'resumeChangefeed changefeed=cf-1'],
    ],
    hold: 10,
    tail: 8,
  },
  ...signalled('store', 'store-3', {
    figures: figures.STORE,
    hold: 30,
    tail: 6,
  }),
  ...signalled('pd', 'pd-leader', { hold: 28, tail: 4 }),
  killed('downstream-down', ['r-store-101'], { figures: figures.DOWNSTREAM, hold: 30, tail: 18 }),
  killed('two-stores-down', ['store-2', 'store-3'], {
    figures: figures.TWO_STORES,
    seedShift: OVER_QUORUM_CHECK,
    hold: 28,
    tail: 27,
  }),
  killed('all-pd-down', ['pd-1', 'pd-2', 'pd-3'], {
    figures: figures.ALL_PD,
    load: 'burst',
    hold: 35,
    tail: 28,
  }),
];

function faulted(id: string, faults: readonly string[], details: Details): RawExperiment {
  const steps = faults.flatMap((fault, i): Step[] => [
    [0, `fault id=f${i} fault=${fault}`],
    [details.hold, `heal id=f${i}`],
  ]);
  return { id, steps, ...details };
}

const zoneCut = (id: string, zone: keyof typeof ZONES, details: Details) =>
  faulted(id, [`partition-az az=${zone}`], { victims: ZONES[zone], ...details });

/** Returns an experiment that cuts `victim` off from the roles in `from`, or from all. `only` limits the cut to one direction. */
function cut(id: string, victim: string, details: Details & { from?: string[]; only?: 'in' | 'out' }) {
  const everybody = Object.values(ZONES).flat();
  const oneWay = (from: string, to: string) => `cut-link from=<${from}> to=<${to}> ways=one`;
  const faults = (details.from ?? everybody.filter((role) => role !== victim)).flatMap((other) => [
    ...(details.only === 'in' ? [] : [oneWay(victim, other)]),
    ...(details.only === 'out' ? [] : [oneWay(other, victim)]),
  ]);
  return faulted(id, faults, { victims: [victim], ...details });
}

function powerLoss(id: string, hold: number, tail: number): RawExperiment {
  const steps: Step[] = [
    [0, 'killAz az=az-3'],
    [hold, 'restartAz az=az-3'],
  ];
  return { id, victims: ZONES['az-3'], steps, hold, tail };
}

const TO_STORE_3 = ['store-1', 'store-3'] as const;

/** TCP retransmits 26 and 52 s after a loss, so a cut of 30 s that hits etcd's connections is watched until 56 s. */
const CUTS: RawExperiment[] = [
  zoneCut('zone-500ms', 'az-3', { hold: 0.5, tail: 10 }),
  zoneCut('zone-2s', 'az-3', { hold: 2, tail: 14 }),
  zoneCut('zone-8s', 'az-3', { link: TO_STORE_3, hold: 8, tail: 24 }),
  zoneCut('zone-30s', 'az-3', { hold: 30, tail: 26 }),
  cut('store-from-stores', 'store-3', { from: ['store-1', 'store-2'], hold: 33, tail: 10 }),
  cut('into-store', 'store-3', { only: 'in', link: TO_STORE_3, hold: 33, tail: 10 }),
  cut('out-of-store', 'store-3', { only: 'out', link: TO_STORE_3, hold: 33, tail: 10 }),
  cut('store-pair', 'store-3', { from: ['store-2'], hold: 30, tail: 5 }),
  cut('store-from-pd', 'store-3', { from: PD, link: ['store-3', 'pd-leader'], hold: 20, tail: 14 }),
  cut('client-from-store', 'store-3', {
    figures: cuts.CLIENT,
    from: ['client'],
    link: ['client', 'store-3'],
    hold: 48,
    tail: 10,
  }),
  cut('capture-from-stores', 'worker', {
    holder: 'worker',
    from: STORES,
    link: ['worker', 'store-1'],
    hold: 20,
    tail: 14,
  }),
  cut('capture-from-pd', 'worker', { figures: cuts.CAPTURE, holder: 'worker', from: PD, hold: 20, tail: 16 }),
  cut('owner-alone', 'owner', { figures: cuts.CAPTURE, holder: 'owner', hold: 20, tail: 16 }),
  cut('pd-leader-alone', 'pd-leader', { figures: cuts.PD, hold: 30, tail: 26 }),
  zoneCut('leader-zone', 'az-1', { figures: cuts.LEADER_ZONE, holder: 'owner', hold: 30, tail: 26 }),
  zoneCut('downstream-cut', 'dr', { figures: cuts.DOWNSTREAM, hold: 50, tail: 22 }),
  powerLoss('power-5s', 5, 24),
  powerLoss('power-30s', 30, 23),
  {
    id: 'evict-leader',
    figures: cuts.EVICT,
    leaders: 'spread',
    steps: [
      [0, 'evictLeader store=3'],
      [4, 'pdScheduler name=balance-leader state=on'],
      [14, 'evictLeader store=3 state=off'],
    ],
    hold: 14,
    tail: 12,
  },
  {
    id: 'balance-leader',
    figures: cuts.BALANCE,
    leaders: 'piled',
    steps: [[0, 'pdScheduler name=balance-leader state=on']],
    hold: 18,
  },
  {
    id: 'replace-store',
    figures: cuts.REPLACE,
    leaders: 'spread',
    steps: [
      [-12, 'addStore az=az-3'],
      [0, 'deleteStore store=3'],
    ],
    hold: 35,
  },
];

export const RAW_EXPERIMENTS: readonly RawExperiment[] = [
  ...PROCESSES.map((each) => ({ ...each, figures: { ...figures.COMMON_FIGURES, ...each.figures } })),
  ...CUTS.map((each) => ({
    ...each,
    figures: { ...figures.COMMON_FIGURES, ...cuts.CUT_FIGURES, ...each.figures },
    seedShift: OVER_QUORUM_CHECK,
  })),
];
