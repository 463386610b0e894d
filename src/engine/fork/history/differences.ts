import { VIOLATION_GRACE_US } from '../../../model/fork.ts';
import type { ExplanationCard, ExplanationEvent } from '../../../model/fork.ts';
import type {
  RaceDiagramBar,
  DifferenceWithRuleOn,
  ForbiddenStateOverlap,
  RaceStateId,
} from '../../../model/race-diagram.ts';
import type { TraceEvent, TraceRecord } from '../../../model/trace.ts';
import type { DecisiveStepSearchResult as Searched } from '../search.ts';
import { buildStateBars } from './bars.ts';
import type { RaceDiagramScope } from './scope.ts';
import { isEventOfKind } from './states.ts';

const DIFFERENCES_MAX = 3;
/** The process states that are reported as differences if, with the protocol rule on, they end sooner or never begin. */
const WATCHED_STATES: readonly RaceStateId[] = ['leads', 'lease', 'replicates', 'not-copied', 'asks'];
/** The fields by which an event is matched between the runs with the protocol rule off and on. */
const IDENTITY_FIELDS = [
  'key',
  'value',
  'role',
  'term',
  'region',
  'source',
  'checkpoint',
  'savedMs',
  'last',
  'verb',
];

/**
 * Returns what changes if the disabled protocol rule is switched on at the step where it matters. Only what the race diagram shows is
 * compared, because after that step the two runs also differ by chance.
 */
export function differencesWithRuleOn(
  { broken, step, saved }: Searched,
  instead: readonly ExplanationCard[],
  bars: readonly RaceDiagramBar[],
  overlaps: readonly ForbiddenStateOverlap[],
  scope: RaceDiagramScope,
): DifferenceWithRuleOn[] {
  if (step === null) return [];
  const laterRecords = saved.records.filter(({ n }) => n >= step.n);
  const leases = [...broken.leases.filter(({ at }) => at < step.at), ...saved.leases];
  const end = scope.origin.at;
  const otherBars = buildStateBars(
    [...scope.past.filter(({ n }) => n < step.n), ...laterRecords],
    leases,
    end + VIOLATION_GRACE_US,
    scope,
  );
  const ofBars = bars.flatMap((bar, i): DifferenceWithRuleOn[] => {
    const isExclusiveState = bar.state === 'leads' || bar.state === 'replicates';
    if (!WATCHED_STATES.includes(bar.state) || (bar.to ?? end) < step.at) return [];
    if (isExclusiveState && !overlaps.some((overlap) => overlap.bars.includes(i))) return [];
    const matchingBar = otherBars.find(
      (each) =>
        each.state === bar.state &&
        each.lane === bar.lane &&
        (bar.from < step.at ? each.from === bar.from : each.from >= step.at),
    );
    if (bar.from >= step.at)
      return bar.state !== 'not-copied' && (matchingBar?.from ?? Infinity) > end
        ? [{ is: 'no-bar', bar: i }]
        : [];
    const limit = bar.to ?? (bar.state === 'not-copied' || bar.lane === step.by ? Infinity : end);
    const at = matchingBar?.to ?? Infinity;
    return at >= step.at && at < limit ? [{ is: 'end', bar: i, at }] : [];
  });
  const eventDifferences = instead.flatMap(({ process: lane, at, events }) =>
    events.map((event): DifferenceWithRuleOn => ({ is: 'event', lane, at, event })),
  );
  const outcome = outcomeOf(scope, laterRecords, step.at).filter(
    (each) =>
      !eventDifferences.some(
        (known) =>
          known.is === 'event' &&
          known.event.kind === (each.is === 'event' ? each.event : harmedIn(scope)?.event)?.kind,
      ),
  );
  // Do not report a missing event if the state that it begins is already reported as missing.
  const isReported = (each: DifferenceWithRuleOn) =>
    each.is === 'no-event' &&
    ofBars.some(
      (other) => other.is === 'no-bar' && bars[other.bar]?.event === scope.cards[each.card]?.events[0],
    );
  return [...eventDifferences, ...ofBars, ...outcome.filter((each) => !isReported(each))].slice(
    0,
    DIFFERENCES_MAX,
  );
}

/**
 * Returns the event in a violation's explanation that shows the harm, with the index of its card: the last write to the downstream cluster,
 * or else the last card's event.
 */
function harmedIn({
  cards,
}: RaceDiagramScope): { readonly card: number; readonly event: ExplanationEvent } | undefined {
  const copy = cards.findLastIndex(({ events }) =>
    events.some((event) => 'sourceTs' in event && event.sourceTs > 0),
  );
  const card = copy < 0 ? cards.length - 1 : copy;
  const [event] = cards[card]?.events ?? [];
  return event && { card, event };
}

function outcomeOf(
  scope: RaceDiagramScope,
  later: readonly TraceRecord[],
  stepAt: number,
): DifferenceWithRuleOn[] {
  const harmedCard = harmedIn(scope);
  const { at = -1, process } = scope.cards[harmedCard?.card ?? -1] ?? {};
  if (harmedCard === undefined || at < stepAt) return [];
  const { card, event } = harmedCard;
  if (event.kind === 'client.acked') {
    for (const { by: lane, at: answeredAt, event: answer } of later)
      if (
        lane === process &&
        isEventOfKind(answer, 'client.acked', 'client.failed', 'client.unknown') &&
        answer.request === event.request &&
        answer.key === event.key
      )
        return identityOf(answer) === identityOf(event)
          ? []
          : [{ is: 'event', lane, at: answeredAt, event: answer }];
    const isAsked = [...scope.past.filter((each) => each.at < stepAt), ...later].some(
      (each) =>
        isEventOfKind(each.event, 'client.invoked') &&
        each.event.request === event.request &&
        each.event.key === event.key,
    );
    return isAsked ? [{ is: 'no-answer', card }] : [];
  }
  const comesToo = later.some((each) => each.by === process && identityOf(each.event) === identityOf(event));
  return comesToo ? [] : [{ is: 'no-event', card }];
}

function identityOf(event: TraceEvent): string {
  const fields: Readonly<Record<string, unknown>> = event;
  const ts =
    fields['sourceTs'] ||
    (isEventOfKind(event, 'cdc.resolved', 'safe-ts.advanced', 'cdc.sent') ? event.ts : 0);
  return JSON.stringify([event.kind, ts, ...IDENTITY_FIELDS.map((field) => fields[field])]);
}
