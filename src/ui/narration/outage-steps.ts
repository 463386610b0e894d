import { isDeadEnd } from '../../model/cause.ts';
import { processOfCapture } from '../../model/ids.ts';
import type { ProcessId, RegionId } from '../../model/ids.ts';
import { say } from '../strings/index.ts';
import { agentSteps, movesFrom, restartSteps } from './design-steps.ts';
import { all, caused, expected, first, ifFound } from './evidence.ts';
import type { Evidence, Step } from './evidence.ts';

/** More do not fit into their row. */
const STEPS_MAX = 5;

/** The Regions that these processes led just before the command. */
export function ledBy(processes: readonly ProcessId[], { frame, experiment }: Evidence): readonly RegionId[] {
  const stores = frame.stores.filter(({ process }) => processes.includes(process)).map(({ id }) => id);
  return (experiment?.before?.leaders ?? []).flatMap(([region, store]) =>
    stores.includes(store) ? [region] : [],
  );
}

/** The first election that was won after the command, with the campaign that led to it. */
export function electionOf(evidence: Evidence) {
  const known = new Set(evidence.experiment?.before?.leaders.map(([region]) => region));
  const changes = all(evidence, 'raft.role-changed', ({ region }) => known.has(region));
  // A leader that is handed its place has not waited for a timeout.
  const transfers = all(evidence, 'raft.transfer-started');
  const won = changes.find(
    ({ role, region, store, at }) =>
      role === 'leader' &&
      !transfers.some((each) => each.region === region && each.to === store && each.at <= at),
  );
  if (won === undefined) return null;
  const own = changes.filter(
    ({ region, store, at }) => region === won.region && store === won.store && at <= won.at,
  );
  const asks = own.findLast(({ role }) => role === 'candidate');
  const probes = own.findLast(({ role }) => role === 'pre-candidate');
  return { won, asks, probes, from: (probes ?? asks ?? won).at };
}

/**
 * How the cluster gets over whatever was done to it. `stopped` are the processes that the command stopped: their successors are
 * expected, so those steps show before they happen.
 */
export function aftermath(known: Evidence, stopped: readonly ProcessId[] = []): Step[] {
  const evidence = caused(known);
  const { steps } = say.story;
  const { experiment } = evidence;
  const lostLeaders = ledBy(stopped, evidence).length > 0;
  const lostSpans = (experiment?.before?.spans ?? []).filter(({ process }) => stopped.includes(process));
  // An earlier click of the same episode may have cost a leader. The stop of a capture cannot.
  const mayElect = stopped.length === 0 || stopped.some((process) => !process.startsWith('capture-'));
  const pd = first(evidence, 'pd.elected', ({ cluster }) => mayElect && cluster === 'upstream');
  const owner = first(evidence, 'owner.elected');
  const restart = first(evidence, 'stream.restarting');
  const areViewsBlocked = evidence.frame.outcome.delivery.some(
    ({ kind, cause }) => kind === 'view' && isDeadEnd(cause),
  );
  const found = [
    ...(mayElect ? electionSteps(evidence, lostLeaders) : []),
    ...ifFound(steps.leadsPd(pd?.pd ?? ''), pd),
    ...ifFound(steps.owns(say.story.process(owner?.process ?? '')), owner),
    ...(lostLeaders ? [] : ofDelivery(takeoverSteps(evidence, lostSpans.length, stopped), evidence)),
    ...agentSteps(evidence),
    ...restartSteps(evidence),
    ...stopped.flatMap((process) => movesFrom(process, evidence)),
    ...(restart === undefined || areViewsBlocked
      ? []
      : [expected(steps.viewsRun, first(evidence, 'stream.running'))]),
  ].sort((a, b) => (a.at ?? Number.MAX_VALUE) - (b.at ?? Number.MAX_VALUE));
  const caughtUp = { at: experiment?.caughtUpAt ?? null };
  const last =
    lostSpans.length > 0 ? [expected(steps.caughtUp, caughtUp)] : ifFound(steps.caughtUp, caughtUp);
  return [...found, ...ofDelivery(last, evidence)].slice(0, STEPS_MAX);
}

/** While a changefeed waits for somebody to act, only the steps that the run has taken are told. */
export function ofDelivery(steps: Step[], { frame }: Evidence): Step[] {
  const isBlocked = frame.outcome.delivery.some(
    ({ kind, cause }) => kind === 'changefeed' && isDeadEnd(cause),
  );
  return isBlocked ? steps.filter(({ at }) => at !== null) : steps;
}

function electionSteps(evidence: Evidence, isExpected: boolean): Step[] {
  const election = electionOf(evidence);
  const causes = evidence.frame.outcome.service.waits.map(({ cause }) => cause);
  const isBlocked = causes.some(isDeadEnd);
  const canElect = !isBlocked || causes.some(({ end }) => end === 'election');
  if (election === null && !(isExpected && canElect)) return [];
  const { steps } = say.story;
  const figures = evidence.experiment?.pair.with;
  const hasWaited = figures !== undefined && figures.waitedWrites > 0;
  // A new leader needs timestamps, and a client needs routes.
  const lacksPd = isDeadEnd(evidence.frame.pdCause);
  return [
    expected(
      steps.timesOut(election?.won.store ?? null),
      election === null ? undefined : { at: election.from },
    ),
    ...(election !== null && election.probes === undefined
      ? []
      : [expected(steps.asksForVotes, election?.asks)]),
    expected(steps.leads, election?.won),
    ...(hasWaited && !isBlocked && !lacksPd
      ? [expected(steps.writesGoOn, { at: figures.waitingWrites === 0 ? figures.waitEndedAt : null })]
      : []),
  ];
}

/** Spans go to another capture: because theirs is gone, or because the owner moves them. */
export function takeoverSteps(evidence: Evidence, lost: number, stopped: readonly ProcessId[]): Step[] {
  const { steps } = say.story;
  const moves = all(evidence, 'span.state-changed');
  const prepared = moves.find(({ to }) => to === 'Prepare');
  if (lost === 0 && prepared === undefined) return [];
  const running = moves.filter(({ to }) => to === 'Replicating');
  const count = Math.max(
    lost,
    new Set(moves.filter(({ to }) => to === 'Prepare').map(({ span }) => span)).size,
  );
  const done = running.length >= count ? running.at(-1) : undefined;
  const scans = all(
    evidence,
    'cdc.initialized',
    ({ at }) => at >= (prepared?.at ?? Infinity) && at <= (done?.at ?? Infinity),
  );
  const heirs = new Set(
    moves.flatMap(({ secondary }) => (secondary === null ? [] : [processOfCapture(secondary)])),
  );
  const heir = heirs.size === 1 ? say.story.process([...heirs][0] ?? '') : null;
  const rows = scans.reduce((sum, scan) => sum + scan.rows, 0);
  // A new owner reports no loss of its predecessor, so etcd is asked first.
  const gone =
    first(evidence, 'etcd.lease-expired', ({ owner }) => stopped.includes(owner)) ??
    first(
      evidence,
      'capture.gone',
      ({ capture }) => stopped.length === 0 || stopped.includes(processOfCapture(capture)),
    );
  return [
    ...(lost > 0 ? [expected(steps.leaseRunsOut, gone)] : ifFound(steps.leaseRunsOut, gone)),
    expected(steps.scans(heir, scans.length > 0 ? rows : null), scans.at(-1)),
    expected(steps.hasSpans(count), done),
  ];
}
