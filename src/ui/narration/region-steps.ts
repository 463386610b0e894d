import type { ActionOf } from '../../model/command.ts';
import type { RegionId, StoreId } from '../../model/ids.ts';
import type { SimTime } from '../../model/time.ts';
import { say } from '../strings/index.ts';
import { all, expected, first, ifFound } from './evidence.ts';
import type { Evidence, Found, Step } from './evidence.ts';

/** Captures that subscribe again after the same error do so within this time of each other. */
const BURST_US = 50_000;

/** Finds the milestone events of a Region split, as far as the trace has them. */
export function splitOf({ region }: ActionOf['splitRegion'], evidence: Evidence) {
  const proposed = first(evidence, 'region.split-proposed', (event) => event.region === region);
  const fresh = proposed?.newRegion ?? 0;
  const cut = first(
    evidence,
    'region.updated',
    (event) => event.region === fresh && event.reason === 'split-new',
  );
  const elected = leaderOf(evidence, fresh);
  return { proposed, cut, elected, ready: readyAfter(evidence, fresh, elected, elected?.store) };
}

export function mergeOf({ region }: ActionOf['mergeRegion'], evidence: Evidence) {
  const frozen = first(
    evidence,
    'region.updated',
    (event) => event.region === region && event.reason === 'prepare-merge',
  );
  const closed = first(evidence, 'region.merge-committed', (event) => event.source === region);
  return { frozen, closed, ready: readyAfter(evidence, closed?.region ?? 0, closed) };
}

export function transferOf({ region, store }: ActionOf['transferLeader'], evidence: Evidence) {
  const told = first(
    evidence,
    'raft.transfer-started',
    (event) => event.region === region && event.to === store,
  );
  const asks = first(
    evidence,
    'raft.role-changed',
    (event) => event.region === region && event.store === store && event.role === 'candidate',
  );
  const elected = leaderOf(evidence, region, store);
  return { told, asks, elected, ready: readyAfter(evidence, region, elected, store) };
}

export function splitSteps(action: ActionOf['splitRegion'], evidence: Evidence): Step[] {
  const { proposed, cut, elected, ready } = splitOf(action, evidence);
  const { steps } = say.story;
  return [
    expected(steps.proposed, proposed),
    expected(steps.cut(cut?.store ?? null), cut),
    expected(elected === undefined ? steps.newElects : steps.elects(elected.region, elected.store), elected),
    expected(steps.takesWrites, ready),
    ...capturesFollow(evidence, proposed?.newRegion ?? 0, elected),
  ];
}

export function mergeSteps(action: ActionOf['mergeRegion'], evidence: Evidence): Step[] {
  const { frozen, closed, ready } = mergeOf(action, evidence);
  const { steps } = say.story;
  return [
    expected(steps.frozen(action.region), frozen),
    expected(steps.seamCloses, closed),
    expected(steps.takesWrites, ready),
    ...capturesFollow(evidence, closed?.region ?? 0, closed),
  ];
}

export function transferSteps(action: ActionOf['transferLeader'], evidence: Evidence): Step[] {
  const { told, asks, elected, ready } = transferOf(action, evidence);
  const { steps } = say.story;
  return [
    expected(steps.campaignNow, told),
    expected(steps.asksForVotes, asks),
    expected(steps.leads, elected),
    expected(ready?.kind === 'ts.led' ? clockStep(ready, evidence) : steps.freshTimestamps, ready),
    ...capturesFollow(evidence, action.region, elected),
  ];
}

/**
 * Returns the text of the step about a new leader's hybrid clock. The leader advances the clock only if it is behind the Region's largest
 * timestamp, and then to just past that.
 */
function clockStep({ store, maxTs, clock }: Found<'ts.led'>, { experiment }: Evidence): string {
  const { steps } = say.story;
  if (clock <= maxTs) return steps.clockBehind;
  const wasAhead = experiment?.before?.clocks.some(([id, ts]) => id === store && ts > maxTs) === true;
  return wasAhead || clock > maxTs + 1 ? steps.clockAhead : steps.advancesClock;
}

/** Returns the protocol steps of adding, removing or moving a replica. */
export function membershipSteps({ region }: { readonly region: RegionId }, evidence: Evidence): Step[] {
  const ofRegion = (event: { readonly region: RegionId }) => event.region === region;
  const changed = first(
    evidence,
    'region.updated',
    (event) => ofRegion(event) && event.reason === 'conf-change',
  );
  const { steps } = say.story;
  return [
    expected(steps.membershipChanges, changed),
    ...ifFound(steps.snapshotSent, first(evidence, 'raft.snapshot-sent', ofRegion)),
    expected(steps.done, first(evidence, 'pd.operator-finished', ofRegion)),
  ];
}

/** Returns the event in which PD cancelled the operator that the command created, if PD did. */
export function cancellationOf(evidence: Evidence): Found<'pd.operator-cancelled'> | undefined {
  const created = first(evidence, 'pd.operator-created', ({ at }) => at === evidence.at);
  return first(evidence, 'pd.operator-cancelled', ({ operator }) => operator === created?.operator);
}

function leaderOf(evidence: Evidence, region: RegionId, store?: StoreId) {
  return first(
    evidence,
    'raft.role-changed',
    (event) => event.region === region && event.role === 'leader' && event.store === (store ?? event.store),
  );
}

/** Finds the event after which a new leader can timestamp writes: it has fresh timestamps from PD, or has advanced its hybrid clock. */
function readyAfter(
  evidence: Evidence,
  region: RegionId,
  after: { readonly at: SimTime } | undefined,
  store?: StoreId,
) {
  const test = (event: Found<'ts.synced' | 'ts.led'>) =>
    event.region === region && event.store === (store ?? event.store) && event.at >= (after?.at ?? Infinity);
  return first(evidence, 'ts.led', test) ?? first(evidence, 'ts.synced', test);
}

function capturesFollow(
  evidence: Evidence,
  region: RegionId,
  after: { readonly at: SimTime } | undefined,
): Step[] {
  if (evidence.frame.changefeeds.length === 0) return [];
  const scans = all(
    evidence,
    'cdc.initialized',
    (event) => event.region === region && event.at >= (after?.at ?? Infinity),
  );
  const last = scans.findLast(({ at }) => at < (scans[0]?.at ?? 0) + BURST_US);
  const asked = first(evidence, 'cdc.subscribed', ({ requestId }) => requestId === last?.requestId);
  const step = expected(say.story.steps.capturesFollow, last);
  return [asked === undefined ? step : { ...step, beganAt: asked.at }];
}
