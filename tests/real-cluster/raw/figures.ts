import { must } from '../../../src/base/assert.ts';
import { median } from '../agreement.ts';
import { joined, medianInterval, timesOf, unique, worstAge, type Figures } from '../figure.ts';
import { chain, firstAfter, LANES, meanOver, type RawRun, type Region } from './run.ts';

/** The figures of experiments with raw keys. Times are in seconds, and a figure that ends in `After` counts from the fault or from its end. */

const ELECTION = ['pre-candidate', 'candidate', 'leader', 'ts-synced'];

const namesOf = (names: readonly string[]) => joined(unique(names).sort());

const epochRise = (now: Region, was: Region) =>
  `version +${now.version - was.version}, conf_ver +${now.confVer - was.confVer}`;

/** Returns the order in which a store first takes each of the `wanted` Raft steps in `regions`. */
function orderOf(run: RawRun, store: string | undefined, regions: Region[], wanted: string[]): string {
  const steps = run
    .of('step')
    .filter(({ process, region }) => process === store && regions.some(({ id }) => id === region));
  return chain(unique(steps.map(({ name }) => name).filter((name) => wanted.includes(name))));
}

/** How many spans each capture has, such as `2+2`. */
const sharesOf = (run: RawRun, when: 'before' | 'held' | 'end') =>
  Object.values(run.picture(when).spans)
    .sort((a, b) => b - a)
    .join('+');

const sentOf = (run: RawRun, wanted: string) =>
  run.of('raftMessage', ...run.counted).filter(({ type }) => type === wanted).length;

const perSecond = (type: string) => (run: RawRun) => sentOf(run, type) / (run.counted[1] - run.counted[0]);

const perWrite = (type: string) => (run: RawRun) => sentOf(run, type) / run.writesTo(LANES).length;

const feedErrorOf = (lane: string) => (run: RawRun) =>
  run.of('feedError').find(({ region }) => region === run.regionOf(lane).id)?.name ?? 'none';

const clientSees = (error: string) => (run: RawRun) => run.of('retry').some(({ name }) => name === error);

/** Returns the age, in seconds, of the timestamp of each row in a lane when its store sends it. */
const rowAges = (run: RawRun, lane: string) =>
  run.of('row').flatMap(({ key, at, physical }) => (key.startsWith(lane) ? at - physical : []));

/** Returns the events of one kind on processes other than the victim while the fault lasts. */
const byOthers = (run: RawRun, kind: 'owner' | 'pdLeader' | 'spanStarted') =>
  run.of(kind, 0, run.hold).filter(({ process }) => process !== run.victim);

const byVictim = (run: RawRun, kind: 'gone' | 'registered', from: number, to: number) =>
  run.of(kind, from, to).filter(({ process }) => process === run.victim);

const otherLanes = (run: RawRun) => LANES.filter((lane) => run.regionOf(lane).leader !== run.victim);

const visibleAt = (run: RawRun, written: string) =>
  run.of('visible', -Infinity, Infinity).find(({ key }) => key === written)?.at ?? Infinity;

/** Returns the time from the fault's end until the next write to `lanes` is acknowledged. */
export const writesAgainAfter = (run: RawRun, lanes: readonly string[]): number =>
  meanOver(lanes, (lane) => (run.ackTimes(lane).find((at) => at > run.hold) ?? Infinity) - run.hold);

export const COMMON_FIGURES = {
  // Figures of the client's writes.
  writeMs: (run) => 1_000 * median(run.acked(LANES).map(({ at, endsAt }) => endsAt - at)),
  slowestWrite: (run) =>
    Math.max(...run.writesTo(LANES).map(({ at, endsAt }) => Math.min(endsAt, run.end) - at)),
  failedWrites: (run) => run.failed(LANES).length,
  outage: (run) => meanOver(run.lanesOf(run.victim), (lane) => run.outage(lane)),
  clientErrors: (run) => namesOf(run.of('retry').map(({ name }) => name)),
  clientSeesEpochNotMatch: clientSees('EpochNotMatch'),
  clientSeesNotLeader: clientSees('NotLeader'),
  clientSeesRegionNotFound: clientSees('RegionNotFound'),

  // Figures of Raft.
  heartbeatsPerSecond: perSecond('MsgHeartbeat'),
  appendsPerSecond: perSecond('MsgApp'),
  appendsPerWrite: perWrite('MsgApp'),
  appendRepliesPerWrite: perWrite('MsgAppResp'),
  elections: (run) => run.steps(LANES, 'leader').length,
  electedAfter: (run) => meanOver(run.lanesOf(run.victim), (lane) => firstAfter(run.steps([lane], 'leader'))),
  termRise: (run) => must(run.steps(['j'], 'leader')[0]?.term, 'an election') - run.termAt('j', 0),

  // Figures of what stores send to captures.
  rowTsAge: (run) => median(rowAges(run, 'j')),
  storeResolvedEvery: (run) => medianInterval(run.resolved('j')),
  storeResolvedAge: (run) => median(run.resolved('j').map(({ at, physical }) => at - physical)),
  storeResolvedWorstAge: (run) => worstAge(run.resolved('b'), run.end),
  resolvedStallOfOthers: (run) => run.longestGap(timesOf(run.resolved('b'))),
  feedError: feedErrorOf('j'),
  versionsScannedOfThree: (run) =>
    run.of('row').filter(({ key, isScanned }) => key === 'o' && isScanned).length,
  resolvedTs: (run) => {
    const lock = must(run.of('row').filter(({ isPrewrite }) => isPrewrite)[0], 'a lock');
    const last = run.of('resolved').findLast(({ region }) => region === lock.region);
    const apart = must(last, 'a resolved ts').ts - lock.ts;
    if (Math.abs(apart) <= 1) return `start ts + ${apart}`;
    return apart > 0 ? 'passes the lock' : 'below the lock';
  },

  // Figures of the changefeed.
  checkpointLag: (run) => median(run.lags('checkpoint')),
  resolvedLag: (run) => median(run.lags('resolved')),
  worstLag: (run) => Math.max(...run.lags('checkpoint')),
  checkpointEvery: (run) => run.end / run.advances().length,
  checkpointStall: (run) => run.longestGap(timesOf(run.advances())),
  /** The time until the checkpoint's lag is under 10 s again. */
  caughtUpAfter: (run) =>
    firstAfter(
      run.advances(run.hold).filter(({ at, checkpoint }) => at - checkpoint < 10),
      run.hold,
    ),
  visibleAfter: (run) =>
    median(run.acked(LANES, run.end - 12).map(({ key, endsAt }) => visibleAt(run, key) - endsAt)),
  /** Writes that were acknowledged before the last checkpoint, and never arrived. */
  missingDownstream: (run) => {
    const { checkpoint } = must(run.advances(-Infinity).at(-1), 'a checkpoint');
    return run.acked(LANES, checkpoint, -4).filter(({ key }) => visibleAt(run, key) === Infinity).length;
  },
  states: (run) => chain(['normal', ...run.of('status').map(({ state }) => state)]),

  // Figures of the captures and of PD.
  spans: (run) => sharesOf(run, 'end'),
  spansMoved: (run) => run.of('spanStarted').length,
  spanRestartedAfter: (run) => firstAfter(byOthers(run, 'spanStarted')),
  newOwners: (run) => run.of('owner').length,
  newOwnerAfter: (run) => firstAfter(byOthers(run, 'owner')),
  keyGoneAfter: (run) => firstAfter(byVictim(run, 'gone', 0, run.hold)),
  registersAgainAfter: (run) => firstAfter(byVictim(run, 'registered', run.hold, run.end), run.hold),
  capturesLost: (run) =>
    unique([...run.of('gone'), ...run.of('gaveUp')].map(({ process }) => process)).length,
  newLeaderAfter: (run) => firstAfter(byOthers(run, 'pdLeader')),
  leaderChanges: (run) => run.of('pdLeader').length,
  exits: (run) => namesOf(run.of('exit').map(({ process }) => process.replace(/-\w+$/, ''))),
} satisfies Figures<RawRun>;

/** The figures of a split of the Region [i, m) at key k, which leaves key j in the left half and key l in the right. */
export const SPLIT: Figures<RawRun> = {
  keepsTheId: (run) => {
    const sides = Object.entries({ left: 'j', right: 'l' });
    return joined(
      sides.flatMap(([side, key]) => (run.regionOf(key, 'end').id === run.regionOf('j').id ? side : [])),
    );
  },
  leftEpoch: (run) => epochRise(run.regionOf('j', 'end'), run.regionOf('j')),
  rightEpoch: (run) => epochRise(run.regionOf('l', 'end'), run.regionOf('j')),
  leaders: (run) => `${run.regionOf('j', 'end').leader} ${run.regionOf('l', 'end').leader}`,
  order: (run) =>
    orderOf(run, 'store-3', [run.regionOf('j', 'end'), run.regionOf('l', 'end')], ['split', ...ELECTION]),
  firstTerm: (run) =>
    run.of('step').find(({ name, region }) => name === 'leader' && region === run.regionOf('j', 'end').id)
      ?.term ?? 'none',
  spansChange: (run) => sharesOf(run, 'end') !== sharesOf(run, 'before'),
};

/** The figures of a merge of the Region of key j into that of key l. */
export const MERGE: Figures<RawRun> = {
  keepsTheId: (run) => {
    const { id } = run.regionOf('j', 'end');
    if (id !== run.regionOf('l', 'end').id) return 'not merged';
    return id === run.regionOf('l').id ? 'target' : 'source';
  },
  epoch: (run) => epochRise(run.regionOf('l', 'end'), run.regionOf('l')),
  leader: (run) => run.regionOf('j', 'end').leader,
  order: (run) =>
    orderOf(
      run,
      'store-3',
      [run.regionOf('j'), run.regionOf('l')],
      ['prepare-merge', 'commit-merge', 'destroyed'],
    ),
  targetSyncsTs: (run) => orderOf(run, 'store-3', [run.regionOf('l')], ['commit-merge', 'ts-synced']),
  elections: (run) => run.steps(['j', 'l'], 'leader').length,
  committedAfter: (run) => firstAfter(run.steps(['j', 'l'], 'commit-merge')),
  sourceFeedError: feedErrorOf('j'),
  targetFeedError: feedErrorOf('l'),
};

export const TRANSFER: Figures<RawRun> = {
  order: (run) => orderOf(run, 'store-1', [run.regionOf('j')], ELECTION),
  epoch: (run) => epochRise(run.regionOf('j', 'end'), run.regionOf('j')),
  electedAfter: (run) => firstAfter(run.steps(['j'], 'leader')),
  /** A new leader flushes its store's timestamp cache, which shows as a fresh timestamp in another Region of that store. */
  youngestRowTsAge: (run) => Math.min(...rowAges(run, 'b')),
};

export const CAPTURE: Figures<RawRun> = {
  order: (run) => {
    const firsts = Object.entries({
      owner: firstAfter(byOthers(run, 'owner')),
      'span-started': firstAfter(byOthers(run, 'spanStarted')),
    });
    const happened = firsts.filter(([, at]) => at < Infinity).sort((a, b) => a[1] - b[1]);
    return chain(happened.map(([name]) => name));
  },
  spansWithoutIt: (run) => sharesOf(run, 'held'),
  spansItGetsBack: (run) => run.picture('end').spans[run.victim] ?? 0,
  ownerAgain: (run) => run.picture('end').owner === run.victim,
};

export const PAUSE: Figures<RawRun> = {
  spansWhilePaused: (run) => sharesOf(run, 'held'),
  checkpointMovesWhilePaused: (run) => run.advances(2, run.hold).length,
  spanRestartedAfter: (run) => firstAfter(run.of('spanStarted', run.hold), run.hold),
};

export const STORE: Figures<RawRun> = {
  order: (run) => orderOf(run, run.steps(['j'], 'leader')[0]?.process, [run.regionOf('j')], ELECTION),
  outageOfOthers: (run) => Math.max(...otherLanes(run).map((lane) => run.outage(lane))),
  electionsOfOthers: (run) => run.steps(otherLanes(run), 'leader').length,
  electionsAtReturn: (run) => run.steps(LANES, 'leader', run.hold).length,
};

export const DOWNSTREAM: Figures<RawRun> = {
  checkpointStopsAfter: (run) => run.advances(0, run.hold).at(-1)?.at ?? 0,
  spanRestartsWhileDown: (run) => run.of('spanStarted', 0, run.hold).length > 0,
};

/** The figures of the experiments in which stores 2 and 3 both fail, so that store 1 has no majority. */
export const TWO_STORES: Figures<RawRun> = {
  ackedWithoutMajority: (run) => run.acked(LANES, run.hold, 0.5).length,
  stepsDownAfter: (run) =>
    meanOver(run.lanesOf('store-1'), (lane) => firstAfter(run.steps([lane], 'follower', 0, run.hold))),
  candidatesWithoutMajority: (run) => run.steps(LANES, 'candidate', 0, run.hold).length,
  resolvedWithoutMajority: (run) => run.resolved('b', run.hold).filter(({ at }) => at > 1).length,
  feedError: feedErrorOf('b'),
  firstFailureAfter: (run) => Math.min(...run.failed(LANES, run.hold).map(({ endsAt }) => endsAt)),
  writesAgainAfter: (run) => writesAgainAfter(run, LANES),
};

/** The figures of an outage of all of PD. A burst of writes to keys with the prefix `a` uses up store 1's cached timestamps. */
export const ALL_PD: Figures<RawRun> = {
  writesOfOneStore: (run) => run.acked(['a', ...run.lanesOf('store-1')], run.hold).length,
  usedUpStoreStops: (run) => run.acked(run.lanesOf('store-1'), run.hold, run.hold - 5).length === 0,
  firstRefusalTakes: (run) => {
    const [refused] = run.failed(run.lanesOf('store-1'), run.hold);
    return refused ? refused.endsAt - refused.at : Infinity;
  },
  errors: (run) => namesOf(run.failed(LANES).flatMap(({ error }) => error ?? [])),
  outageOfOtherStores: (run) =>
    Math.max(...[...run.lanesOf('store-2'), ...run.lanesOf('store-3')].map((lane) => run.outage(lane))),
  leaderAgainAfter: (run) => firstAfter(run.of('pdLeader', run.hold), run.hold),
};
