import type { ActionOf } from '../../model/command.ts';
import type { RegionId, StoreId } from '../../model/ids.ts';
import type { SimTime } from '../../model/time.ts';
import { say } from '../strings/index.ts';
import {
  eventsSinceCommand,
  expectedProtocolStep,
  firstEventSinceCommand,
  protocolStepIfFound,
} from './command-data.ts';
import type { CommandNarrationData, TimedEvent, ProtocolStep } from './command-data.ts';

/** Captures that subscribe again after the same error do so within this time of each other. */
const BURST_WINDOW_US = 50_000;

/** Finds the milestone events of a Region split, as far as the trace has them. */
export function splitEventsOf({ region }: ActionOf['splitRegion'], data: CommandNarrationData) {
  const splitProposal = firstEventSinceCommand(data, 'region.split-proposed', { region });
  const newRegionId = splitProposal?.newRegion ?? 0;
  const splitEvent = firstEventSinceCommand(data, 'region.updated', {
    region: newRegionId,
    reason: 'split-new',
  });
  const electionWin = leaderOf(data, newRegionId);
  return {
    proposed: splitProposal,
    cut: splitEvent,
    elected: electionWin,
    ready: readyAfter(data, newRegionId, electionWin, electionWin?.store),
  };
}

export function mergeEventsOf({ region }: ActionOf['mergeRegion'], data: CommandNarrationData) {
  const freezeEvent = firstEventSinceCommand(data, 'region.updated', { region, reason: 'prepare-merge' });
  const mergeCommit = firstEventSinceCommand(data, 'region.merge-committed', { source: region });
  return {
    frozen: freezeEvent,
    closed: mergeCommit,
    ready: readyAfter(data, mergeCommit?.region ?? 0, mergeCommit),
  };
}

export function leaderTransferEventsOf(
  { region, store }: ActionOf['transferLeader'],
  data: CommandNarrationData,
) {
  const transferStart = firstEventSinceCommand(data, 'raft.transfer-started', { region, to: store });
  const candidacy = firstEventSinceCommand(data, 'raft.role-changed', { region, store, role: 'candidate' });
  const electionWin = leaderOf(data, region, store);
  return {
    started: transferStart,
    asks: candidacy,
    elected: electionWin,
    ready: readyAfter(data, region, electionWin, store),
  };
}

export function splitProtocolSteps(
  action: ActionOf['splitRegion'],
  data: CommandNarrationData,
): ProtocolStep[] {
  const { proposed, cut, elected, ready } = splitEventsOf(action, data);
  const { steps } = say.story;
  return [
    expectedProtocolStep(steps.proposed, proposed),
    expectedProtocolStep(steps.cut(cut?.store ?? null), cut),
    expectedProtocolStep(
      elected === undefined ? steps.newElects : steps.elects(elected.region, elected.store),
      elected,
    ),
    expectedProtocolStep(steps.takesWrites, ready),
    ...capturesFollow(data, proposed?.newRegion ?? 0, elected),
  ];
}

export function mergeProtocolSteps(
  action: ActionOf['mergeRegion'],
  data: CommandNarrationData,
): ProtocolStep[] {
  const { frozen, closed, ready } = mergeEventsOf(action, data);
  const { steps } = say.story;
  return [
    expectedProtocolStep(steps.frozen(action.region), frozen),
    expectedProtocolStep(steps.seamCloses, closed),
    expectedProtocolStep(steps.takesWrites, ready),
    ...capturesFollow(data, closed?.region ?? 0, closed),
  ];
}

export function leaderTransferProtocolSteps(
  action: ActionOf['transferLeader'],
  data: CommandNarrationData,
): ProtocolStep[] {
  const { started, asks, elected, ready } = leaderTransferEventsOf(action, data);
  const { steps } = say.story;
  return [
    expectedProtocolStep(steps.campaignNow, started),
    expectedProtocolStep(steps.asksForVotes, asks),
    expectedProtocolStep(steps.leads, elected),
    expectedProtocolStep(ready?.kind === 'ts.led' ? clockStep(ready, data) : steps.freshTimestamps, ready),
    ...capturesFollow(data, action.region, elected),
  ];
}

/**
 * Returns the text of the step about a new leader's hybrid clock. The leader advances the clock only if it is behind the Region's largest
 * timestamp, and then to just past that.
 */
function clockStep(
  { store, maxTs, clock }: TimedEvent<'ts.led'>,
  { experiment }: CommandNarrationData,
): string {
  const { steps } = say.story;
  if (clock <= maxTs) return steps.clockBehind;
  const wasAhead = experiment?.before?.clocks.some(([id, ts]) => id === store && ts > maxTs) === true;
  return wasAhead || clock > maxTs + 1 ? steps.clockAhead : steps.advancesClock;
}

/** Returns the protocol steps of adding, removing or moving a replica. */
export function membershipProtocolSteps(
  { region }: { readonly region: RegionId },
  data: CommandNarrationData,
): ProtocolStep[] {
  const ofRegion = (event: { readonly region: RegionId }) => event.region === region;
  const regionUpdate = firstEventSinceCommand(
    data,
    'region.updated',
    (event) => ofRegion(event) && event.reason === 'conf-change',
  );
  const { steps } = say.story;
  return [
    expectedProtocolStep(steps.membershipChanges, regionUpdate),
    ...protocolStepIfFound(steps.snapshotSent, firstEventSinceCommand(data, 'raft.snapshot-sent', ofRegion)),
    expectedProtocolStep(steps.done, firstEventSinceCommand(data, 'pd.operator-finished', ofRegion)),
  ];
}

/** Returns the event in which PD cancelled the operator that the command created, if PD did. */
export function operatorCancellation(
  data: CommandNarrationData,
): TimedEvent<'pd.operator-cancelled'> | undefined {
  const operatorCreation = firstEventSinceCommand(data, 'pd.operator-created', { at: data.at });
  return firstEventSinceCommand(data, 'pd.operator-cancelled', { operator: operatorCreation?.operator });
}

function leaderOf(data: CommandNarrationData, region: RegionId, store?: StoreId) {
  return firstEventSinceCommand(
    data,
    'raft.role-changed',
    (event) => event.region === region && event.role === 'leader' && event.store === (store ?? event.store),
  );
}

/** Finds the event after which a new leader can timestamp writes: it has fresh timestamps from PD, or has advanced its hybrid clock. */
function readyAfter(
  data: CommandNarrationData,
  region: RegionId,
  after: { readonly at: SimTime } | undefined,
  store?: StoreId,
) {
  const isMatchingEvent = (event: TimedEvent<'ts.synced' | 'ts.led'>) =>
    event.region === region && event.store === (store ?? event.store) && event.at >= (after?.at ?? Infinity);
  return (
    firstEventSinceCommand(data, 'ts.led', isMatchingEvent) ??
    firstEventSinceCommand(data, 'ts.synced', isMatchingEvent)
  );
}

function capturesFollow(
  data: CommandNarrationData,
  region: RegionId,
  after: { readonly at: SimTime } | undefined,
): ProtocolStep[] {
  if (data.frame.changefeeds.length === 0) return [];
  const scans = eventsSinceCommand(
    data,
    'cdc.initialized',
    (event) => event.region === region && event.at >= (after?.at ?? Infinity),
  );
  const last = scans.findLast(({ at }) => at < (scans[0]?.at ?? 0) + BURST_WINDOW_US);
  const subscribeEvent = firstEventSinceCommand(data, 'cdc.subscribed', { requestId: last?.requestId });
  const step = expectedProtocolStep(say.story.steps.capturesFollow, last);
  return [subscribeEvent === undefined ? step : { ...step, beganAt: subscribeEvent.at }];
}
