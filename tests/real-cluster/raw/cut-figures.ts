import { joined, timesOf, type Figures } from '../figure.ts';
import { COMMON_FIGURES, writesAgainAfter } from './figures.ts';
import { chain, firstAfter, LANES, meanOver, type RawRun } from './run.ts';

/** The figures that the experiments with network cuts and PD's schedulers add to the common ones. */

const STORES = ['store-1', 'store-2', 'store-3'];

/** Returns a figure that lists all unexpected harm in a run, except the kinds in `subjects`, which the experiment measures separately. */
function harmBut(...subjects: string[]) {
  const { failedWrites, states, exits, capturesLost, leaderChanges, missingDownstream } = COMMON_FIGURES;
  return (run: RawRun) => {
    const harms = Object.entries({
      writes: failedWrites(run) > 0 && 'writes fail',
      states: states(run) !== 'normal' && `the changefeed is ${states(run)}`,
      exits: exits(run) !== 'none' && `${exits(run)} exits`,
      sessions: capturesLost(run) > 0 && 'a capture loses its session',
      pd: leaderChanges(run) > 0 && 'PD elects',
      keys: missingDownstream(run) > 0 && 'keys are missing downstream',
    });
    return joined(
      harms.flatMap(([name, text]) => (text === false || subjects.includes(name) ? [] : text)),
      '; ',
    );
  };
}

const victimFollows = (run: RawRun, lane: string) =>
  run.steps([lane], 'follower').filter(({ process }) => process === run.victim);

const lanesStalledFor = (run: RawRun, seconds: number) => LANES.filter((lane) => run.outage(lane) > seconds);

export const CUT_FIGURES: Figures<RawRun> = {
  harm: harmBut(),
  outages: (run) => joined(lanesStalledFor(run, 0.8).map((lane) => `${lane} ${run.outage(lane).toFixed(1)}`)),
  regionsStalled: (run) => joined(lanesStalledFor(run, 3)),
  writesAgainAfter: (run) => writesAgainAfter(run, run.lanesOf(run.victim)),
  connectionBreaksAfter: (run) =>
    firstAfter(run.of('connectionLost').filter(({ from, to }) => from === run.link[0] && to === run.link[1])),
  termRise: (run) => run.termAt('j', run.end) - run.termAt('j', 0),
  stepsDownAfter: (run) => meanOver(run.lanesOf(run.victim), (lane) => firstAfter(victimFollows(run, lane))),
  /** The time from the fault's end until the isolated store follows the new leaders of its Regions. */
  followsAgainAfter: (run) =>
    meanOver(run.lanesOf(run.victim), (lane) => {
      const later = victimFollows(run, lane).filter(({ term = 0 }) => term > run.termAt(lane, 0));
      return firstAfter(later, run.hold);
    }),
  /** The mean time until a pre-vote in the Regions that stores 2 and 3 lead. */
  preVoteAfter: (run) =>
    meanOver([...run.lanesOf('store-2'), ...run.lanesOf('store-3')], (lane) =>
      firstAfter(run.steps([lane], 'pre-candidate')),
    ),
  checkpointAgainAfter: (run) => firstAfter(run.advances(run.hold), run.hold),
  pdElections: COMMON_FIGURES.leaderChanges,
  // These two figures vary only in real runs: a simulated cut lasts as planned, and a simulated process starts at once.
  cutLasted: (run) => run.hold,
  startTook: () => 0,
};

export const CLIENT: Figures<RawRun> = { harm: harmBut('writes') };

export const CAPTURE: Figures<RawRun> = { harm: harmBut('sessions') };

export const PD: Figures<RawRun> = { harm: harmBut('sessions', 'pd') };

export const LEADER_ZONE: Figures<RawRun> = {
  ...PD,
  pdElectedAfter: (run) => firstAfter(run.of('pdLeader')),
  newOwnerAfter: (run) => firstAfter(run.of('owner').filter(({ process }) => !run.victims.includes(process))),
  writesAgainAfter: (run) => writesAgainAfter(run, LANES),
};

export const DOWNSTREAM: Figures<RawRun> = {
  harm: harmBut('states'),
  leavesNormalAfter: (run) => firstAfter(run.of('status').filter(({ state }) => state !== 'normal')),
  normalAgainAfter: (run) => {
    const statuses = run.of('status');
    const last = statuses.findLastIndex(({ state }) => state !== 'normal');
    return last < 0 ? 0 : firstAfter(statuses.slice(last + 1), run.hold);
  },
};

const leaderMoves = (run: RawRun, from = 0, to = run.end) =>
  run.of('step', from, to).filter(({ name }) => name === 'leader');

const leadersOf = (run: RawRun, store: string, when: 'held' | 'end') =>
  run.picture(when).regions.filter(({ leader }) => leader === store).length;

const lastOf = (events: readonly { readonly at: number }[]) => timesOf(events).at(-1) ?? Infinity;

const MOVES: Figures<RawRun> = {
  firstMoveAfter: (run) => firstAfter(leaderMoves(run, 0, run.hold)),
  lastMoveAfter: (run) => lastOf(leaderMoves(run, 0, run.hold)),
};

export const EVICT: Figures<RawRun> = {
  ...MOVES,
  order: (run) => {
    const heir = run.steps(['j'], 'leader')[0];
    const steps = run
      .of('step', 0, run.hold)
      .filter(({ process, region }) => process === heir?.process && region === heir.region);
    return chain(steps.map(({ name }) => name).filter((name) => name !== 'follower'));
  },
  leadersLeft: (run) => leadersOf(run, 'store-3', 'held'),
  mostLeaders: (run) => Math.max(...STORES.map((store) => leadersOf(run, store, 'held'))),
  firstBackAfter: (run) =>
    firstAfter(
      leaderMoves(run, run.hold).filter(({ process }) => process === 'store-3'),
      run.hold,
    ),
  leadersBack: (run) => leadersOf(run, 'store-3', 'end'),
};

export const BALANCE: Figures<RawRun> = {
  ...MOVES,
  leaders: (run) => STORES.map((store) => leadersOf(run, store, 'end')).join('+'),
  moves: (run) => leaderMoves(run).length,
};

/** Returns the steps of the PD operator on a lane's Region. The trace has none, so they are inferred from what store 1 applies. */
function operatorSteps(run: RawRun, lane: string): string {
  const { id, confVer } = run.regionOf(lane);
  const steps = run.steps([lane], 'leader').map(({ at }) => ({ at, name: 'transfer leader' }));
  let was = { replicas: 3, confVer, name: '' };
  for (const change of run.of('confChange').filter(({ region }) => region === id)) {
    let name = was.name === 'enter joint' ? 'leave joint' : 'enter joint';
    if (change.confVer === was.confVer + 1) name = 'promote learner';
    if (change.replicas > was.replicas) name = 'add learner';
    if (change.replicas < was.replicas) name = 'remove peer';
    steps.push({ at: change.at, name });
    was = { ...change, name };
  }
  return chain(steps.sort((a, b) => a.at - b.at).map(({ name }) => name));
}

const statesOfStore3 = (run: RawRun) => run.of('storeState').filter(({ process }) => process === 'store-3');

export const REPLACE: Figures<RawRun> = {
  stepsWhereItLeads: (run) => operatorSteps(run, 'j'),
  stepsWhereItFollows: (run) => operatorSteps(run, 'b'),
  confVerRise: (run) => run.regionOf('b', 'end').confVer - run.regionOf('b').confVer,
  firstOperatorAfter: (run) => firstAfter(run.of('operator').filter(({ isFinished }) => !isFinished)),
  lastOperatorEndsAfter: (run) => lastOf(run.of('operator').filter(({ isFinished }) => isFinished)),
  storeStates: (run) => chain(['Up', ...statesOfStore3(run).map(({ state }) => state)]),
  tombstoneAfter: (run) => firstAfter(statesOfStore3(run).filter(({ state }) => state === 'Tombstone')),
  leadersOfNewStore: (run) => leadersOf(run, 'store-4', 'end'),
};
