import { isSlowMessage } from '../../../model/fork.ts';
import type { ForkExplanation, TimedViolation } from '../../../model/fork.ts';
import type {
  RaceDiagramBar,
  RaceDiagramMessage,
  RaceDiagramData,
  ForbiddenStateOverlap,
  RaceStateId,
} from '../../../model/race-diagram.ts';
import type { SimTime } from '../../../model/time.ts';
import { recordsBeforeViolation } from '../choose.ts';
import type { DecisiveStepSearchResult as Searched } from '../search.ts';
import { buildStateBars } from './bars.ts';
import type { RaceDiagramBarWithTrace } from './bars.ts';
import { differencesWithRuleOn } from './differences.ts';
import { raceDiagramMessages } from './messages.ts';
import { RaceDiagramScope } from './scope.ts';
import { isEventOfKind, STATE_BAR_SPECS } from './states.ts';

/**
 * In the timeline diagram of a race, a state shorter than `INSTANT_MAX_US` counts as an instant. An overlap of states shorter than
 * `HANDOVER_OVERLAP_US` is ignored, since a former leader needs a message to learn of its successor.
 */
const INSTANT_MAX_US = 5_000;
const HANDOVER_OVERLAP_US = 20_000;
/** The timeline diagram of a race is not drawn if it has more lanes or bars than these limits. */
const LANES_MAX = 6;
const BARS_MAX = 14;

/** The states that only one process may hold at a time. */
const EXCLUSIVE_STATES: readonly RaceStateId[] = ['leads', 'leads-pd', 'replicates'];
/**
 * The process states that mean that a protocol is half done, such as a split in progress. A failure counts as a race if one of its key
 * events happens during such a state.
 */
const TRANSITIONAL_STATES: readonly RaceStateId[] = [
  'asks',
  'uncommitted',
  'lease',
  'session',
  'splitting',
  'merging',
  'no-replica',
  'snapshot',
  'scans',
  'closed',
  'not-sent',
  'stamped',
  'request',
  'lock',
  'lost-lock',
];

/**
 * Builds the timeline diagram (lanes, bars and arrows) of a failure that is a race. Returns null if the failure is no race, or the diagram
 * would be too large.
 */
export function buildRaceDiagram(
  found: Searched,
  { cards, arrows, instead }: Pick<ForkExplanation, 'cards' | 'arrows' | 'instead'>,
  origin: TimedViolation,
): RaceDiagramData | null {
  const { records, leases, items } = found.broken;
  const scope = new RaceDiagramScope(cards, origin, recordsBeforeViolation(records, origin));
  const allBars = buildStateBars(scope.past, leases, origin.at, scope).filter((bar) =>
    touchesCard(bar, scope),
  );
  const arrivingMessages = raceDiagramMessages(arrows, allBars, items, scope);
  const brought = allBars.filter(
    ({ state }) => state !== 'lease' && state !== 'lost-lock' && STATE_BAR_SPECS[state].bringsLane,
  );
  const lanes = [
    ...new Set([
      ...scope.lanes,
      ...brought.map(({ lane }) => lane),
      ...arrivingMessages.flatMap(({ from, to }) => [from, to]),
    ]),
  ];
  const shownBars = allBars.filter(({ lane }) => lanes.includes(lane));
  const overlaps = overlapsOf(shownBars, scope);
  if (
    lanes.length > LANES_MAX ||
    shownBars.length > BARS_MAX ||
    !isRace(shownBars, arrivingMessages, overlaps, scope)
  )
    return null;
  const bars = shownBars.map(({ item: _item, last: _last, ...bar }): RaceDiagramBar => bar);
  return {
    lanes,
    bars,
    flights: arrivingMessages,
    overlaps,
    differences: differencesWithRuleOn(found, instead, bars, overlaps, scope),
    key: scope.key,
  };
}

function touchesCard(bar: RaceDiagramBarWithTrace, scope: RaceDiagramScope): boolean {
  const { cards, origin } = scope;
  const to = bar.to ?? origin.at;
  const isWithinBar = ({ at }: { readonly at: SimTime }) =>
    bar.from <= at && at <= to && to - bar.from > INSTANT_MAX_US;
  const step = cards.find(({ isStep }) => isStep);
  if (bar.state === 'uncommitted') return step !== undefined && isWithinBar(step) && bar.from < step.at;
  // The lease that a newly elected leader takes is routine, so it is not drawn.
  if (bar.state === 'lease')
    return (
      cards.some(isWithinBar) &&
      !cards.some(
        ({ process, at, events: [event] }) =>
          process === bar.lane && at > (step?.at ?? to) && event?.kind === 'raft.role-changed',
      )
    );
  // When a peer keeps campaigning, every term of its election is drawn.
  if (bar.state === 'asks' && bar.from >= (cards[0]?.at ?? 0) && scope.isOf('leader-calm')) return true;
  const isOwn =
    scope.isOnCard(bar.event) ||
    (bar.last !== null && scope.isOnCard(bar.last.event) && to - bar.from > 1_000);
  return isOwn || cards.some(isWithinBar);
}

function overlapsOf(
  bars: readonly RaceDiagramBarWithTrace[],
  scope: RaceDiagramScope,
): ForbiddenStateOverlap[] {
  const end = scope.origin.at;
  // A leader that has applied a merge also leads the keys of the source Region.
  const claimOf = (bar: RaceDiagramBarWithTrace): string | null => {
    if (bar.state === 'merged') return leadsAt(bar, scope) ? `leads ${bar.event.source}` : null;
    if (!EXCLUSIVE_STATES.includes(bar.state)) return null;
    return bar.state === 'leads' ? `leads ${bar.event.region}` : bar.state;
  };
  const endTimeOf = (bar: RaceDiagramBarWithTrace) =>
    (bar.state === 'merged' ? (leadsUntil(bar, scope) ?? bar.to) : bar.to) ?? Infinity;
  return bars.flatMap((a, i) =>
    bars.flatMap((b, j): ForbiddenStateOverlap[] => {
      const [from, to] = [Math.max(a.from, b.from), Math.min(endTimeOf(a), endTimeOf(b))];
      const isClash = i < j && a.lane !== b.lane && claimOf(a) !== null && claimOf(a) === claimOf(b);
      return isClash && Math.min(to, end) - from > HANDOVER_OVERLAP_US
        ? [{ bars: [i, j], from, to: to > end ? null : to }]
        : [];
    }),
  );
}

function rolesOf({ lane, event: { region } }: RaceDiagramBarWithTrace<'merged'>, { past }: RaceDiagramScope) {
  return past.flatMap(({ at, by, event }) => {
    if (isEventOfKind(event, 'process.crashed') && event.process === lane) return { at, role: 'down' };
    return by === lane && isEventOfKind(event, 'raft.role-changed') && event.region === region
      ? { at, role: event.role }
      : [];
  });
}

const leadsAt = (bar: RaceDiagramBarWithTrace<'merged'>, scope: RaceDiagramScope) =>
  rolesOf(bar, scope).findLast(({ at }) => at <= bar.from)?.role === 'leader';
const leadsUntil = (bar: RaceDiagramBarWithTrace<'merged'>, scope: RaceDiagramScope) =>
  rolesOf(bar, scope).find(({ at }) => at > bar.from)?.at;

/**
 * True if the violation comes from a race. Any of these counts: two processes hold an exclusive state at once; a slow message is in flight
 * across a key event; a role changes hands; or a key event, at or after the step where the disabled rule matters, happens while a protocol
 * is half done.
 */
function isRace(
  bars: readonly RaceDiagramBarWithTrace[],
  flights: readonly RaceDiagramMessage[],
  overlaps: readonly ForbiddenStateOverlap[],
  { cards, origin }: RaceDiagramScope,
): boolean {
  const stepTime = cards.find(({ isStep }) => isStep)?.at ?? origin.at;
  const decisiveCards = cards.filter(
    ({ at, events: [event] }) =>
      at >= stepTime && event?.kind !== 'fault.began' && event?.kind !== 'process.paused',
  );
  // Tests whether a key event falls inside a process's state, such as its leadership. The event that ends the state in the normal way does
  // not count.
  const isInside = (bar: RaceDiagramBarWithTrace) =>
    decisiveCards.some(
      ({ at, events, isStep }) =>
        bar.from < at &&
        at <= (bar.to ?? origin.at) &&
        (isStep || !events.some((event) => event === bar.last?.event)),
    );
  const leaderLanes = bars.flatMap(({ state, lane }) =>
    state === 'leads-pd' || state === 'owner' ? lane : [],
  );
  return (
    overlaps.length > 0 ||
    flights.some(
      (message) =>
        isSlowMessage(message) &&
        cards.some(({ at }) => message.sentAt < at && at < message.at - INSTANT_MAX_US),
    ) ||
    new Set(leaderLanes).size > 1 ||
    bars.some((bar) => TRANSITIONAL_STATES.includes(bar.state) && isInside(bar))
  );
}
