import { isDeepEqual } from '../../../../base/deep-equal.ts';
import { isSlowMessage } from '../../../../model/fork.ts';
import type { ExplanationCard, ExplanationEventKind, ForkExplanation } from '../../../../model/fork.ts';
import type {
  RaceDiagramBar,
  DifferenceWithRuleOn,
  RaceDiagramMessage,
  RaceDiagramData,
  RaceDiagramEvent,
  ForbiddenStateOverlap,
  RaceStateId,
} from '../../../../model/race-diagram.ts';
import type { ProcessId } from '../../../../model/ids.ts';
import type { SimTime } from '../../../../model/time.ts';
import { briefDuration } from '../../../strings/format.ts';
import type { BarFormatters, ForkFormatters } from '../../../strings/fork-strings.ts';
import { processLaneName, forkStrings } from '../describe-fork.ts';

/** The style of a state bar in the diagram of a race. `owed` marks something that should have happened by now. */
type BarStyle = 'role' | 'halfway' | 'held' | 'fault' | 'down' | 'owed';

const BAR_STYLE_BY_STATE: Readonly<Record<RaceStateId, BarStyle>> = {
  leads: 'role',
  'leads-pd': 'role',
  owner: 'role',
  replicates: 'role',
  asks: 'halfway',
  splitting: 'halfway',
  merging: 'halfway',
  merged: 'halfway',
  scans: 'halfway',
  lease: 'held',
  session: 'held',
  snapshot: 'held',
  subscription: 'held',
  stamped: 'held',
  request: 'held',
  lock: 'held',
  frozen: 'fault',
  fault: 'fault',
  down: 'down',
  uncommitted: 'owed',
  'no-replica': 'owed',
  closed: 'owed',
  'not-copied': 'owed',
  'not-sent': 'owed',
  'lost-lock': 'owed',
};

/** Maps each kind of event that only ends a state to that state. Such an event is drawn as a dot on the state's bar. */
const ENDED_BY: { readonly [Kind in ExplanationEventKind]?: RaceStateId } = {
  'process.resumed': 'frozen',
  'pd.stepped-down': 'leads-pd',
  'txn.locks-lost': 'lock',
  'raft.snapshot-applied': 'snapshot',
};

export interface LabelledBar {
  readonly lane: ProcessId;
  readonly from: SimTime;
  readonly to: SimTime | null;
  readonly look: BarStyle;
  readonly label: string;
  /** The indexes in `RaceDiagramData.bars` that this bar stands for. Faults that begin and end together share a bar. */
  readonly places: readonly number[];
}

export interface LabelledMark {
  readonly lane: ProcessId;
  readonly at: SimTime;
  /** The index of the event card that describes this mark; null if the mark belongs to the run with the safety rule on. */
  readonly card: number | null;
  readonly look: 'event' | 'step' | 'harm' | 'saved' | 'absent';
  /** The label of an event in the diagram of a race. With '' the event is drawn only as a dot. */
  readonly label: string;
  /** The index of the state bar whose start or end this event marks, and on which it is drawn; null if there is none. */
  readonly bar: number | null;
}

export interface LabelledRaceHistory {
  readonly lanes: readonly { readonly id: ProcessId; readonly name: string }[];
  readonly moments: readonly Pick<ExplanationCard, 'at' | 'process' | 'isStep'>[];
  readonly end: SimTime;
  readonly bars: readonly LabelledBar[];
  readonly marks: readonly LabelledMark[];
  readonly flights: readonly (RaceDiagramMessage & { readonly label: string })[];
  readonly overlaps: readonly (ForbiddenStateOverlap & { readonly label: string })[];
  /** The marks that show what happens differently in the run with the safety rule on. */
  readonly saved: readonly LabelledMark[];
}

/**
 * If the violation is reported within this time after the last event card, that card is drawn as the violation. The card of the step at
 * which the safety rule would act is excepted.
 */
const AT_ONCE_US = 100_000;

/** Returns the diagram of a race with all its labels in the page's language, ready for layout. */
export function labelRaceHistory(
  fork: ForkExplanation,
  history: RaceDiagramData,
  names: ForkFormatters,
): LabelledRaceHistory {
  const { cards, origin } = fork;
  const markOf = (event: RaceDiagramEvent | undefined) => {
    const describeEvent =
      event &&
      (forkStrings().history.marks[event.kind] as
        | ((own: RaceDiagramEvent, n: ForkFormatters) => string)
        | undefined);
    return event === undefined || describeEvent === undefined ? '' : describeEvent(event, names);
  };
  const labels = history.bars.map((bar) => labelOf(bar, history, names));
  const bars = joined(history.bars, labels);
  const marks = cards.flatMap(({ at, process, events, isStep }, card): LabelledMark => {
    const barIndex = history.bars.findIndex(
      (bar) =>
        bar.lane === process && bar.from === at && events.some((event) => isDeepEqual(event, bar.event)),
    );
    const label =
      barIndex >= 0 && history.bars[barIndex]?.state !== 'closed'
        ? ''
        : markOf(events.find((event) => markOf(event) !== ''));
    const endedBarIndex = history.bars.findIndex(
      (bar) =>
        bar.lane === process && bar.to === at && events.some(({ kind }) => ENDED_BY[kind] === bar.state),
    );
    const relatedBarIndex = barIndex >= 0 ? barIndex : endedBarIndex;
    const isViolation = card === cards.length - 1 && origin.at - at <= AT_ONCE_US;
    const bar =
      label === '' && relatedBarIndex >= 0
        ? bars.findIndex(({ places }) => places.includes(relatedBarIndex))
        : null;
    const markStyle = isViolation ? 'harm' : 'event';
    return { lane: process, at, card, label, bar, look: isStep ? 'step' : markStyle };
  });
  const tellDifference = (
    each: DifferenceWithRuleOn,
  ): Pick<LabelledMark, 'lane' | 'at' | 'look' | 'label'> | undefined => {
    if (each.is === 'event') return { ...each, look: 'saved', label: markOf(each.event) };
    if (each.is === 'no-event' || each.is === 'no-answer') {
      const { process: lane = '', at = 0, events = [] } = cards[each.card] ?? {};
      return each.is === 'no-event'
        ? { lane, at, look: 'absent', label: markOf(events[0]) }
        : { lane, at, look: 'saved', label: forkStrings().history.noAnswer };
    }
    const bar = history.bars[each.bar];
    if (bar === undefined) return undefined;
    if (each.is === 'no-bar')
      return { lane: bar.lane, at: bar.from, look: 'absent', label: labels[each.bar] ?? '' };
    return { lane: bar.lane, at: each.at, look: 'saved', label: forkStrings().history.ends[bar.state] ?? '' };
  };
  return {
    lanes: history.lanes.map((id) => ({ id, name: processLaneName(id) })),
    moments: cards,
    end: origin.at,
    bars,
    marks,
    flights: history.flights.map((message) => ({ ...message, label: flightLabel(message) })),
    overlaps: history.overlaps.map((overlap) => ({
      ...overlap,
      bars: overlap.bars.map((place) => bars.findIndex(({ places }) => places.includes(place))) as [
        number,
        number,
      ],
      label: overlapLabel(overlap, history, names),
    })),
    saved: history.differences.flatMap((each) => {
      const mark = tellDifference(each);
      if (mark === undefined || mark.label === '') return [];
      return {
        lane: mark.lane,
        at: mark.at,
        look: mark.look,
        card: null,
        bar: null,
        label: forkStrings().onLane(processLaneName(mark.lane), mark.label),
      };
    }),
  };
}

function labelOf(bar: RaceDiagramBar, { key }: RaceDiagramData, names: ForkFormatters): string {
  const formatters: BarFormatters = {
    ...names,
    who: names.process(bar.lane),
    harmedKey: key,
    subscriber: names.process(bar.subscriber ?? ''),
    otherEnd: ([, from, to]) => names.process(from === bar.lane ? to : from),
  };
  return (
    forkStrings().history.bars[bar.state] as (event: RaceDiagramBar['event'], n: BarFormatters) => string
  )(bar.event, formatters);
}

function joined(bars: readonly RaceDiagramBar[], labels: readonly string[]): LabelledBar[] {
  const isTwin = (a: RaceDiagramBar, b: RaceDiagramBar) =>
    a === b ||
    (a.state === 'fault' && b.state === 'fault' && a.lane === b.lane && a.from === b.from && a.to === b.to);
  return bars.flatMap((bar, i) => {
    const twinIndexes = bars.flatMap((each, j) => (isTwin(each, bar) ? j : []));
    const label = [...new Set(twinIndexes.map((place) => labels[place]))].join(forkStrings().and);
    return twinIndexes[0] === i
      ? {
          lane: bar.lane,
          from: bar.from,
          to: bar.to,
          look: BAR_STYLE_BY_STATE[bar.state],
          label,
          places: twinIndexes,
        }
      : [];
  });
}

/** Returns the label of a message's arrow. Only a slow message has one, since a quick message is drawn just to show who sent it. */
function flightLabel(message: RaceDiagramMessage): string {
  const { history, messages } = forkStrings();
  const name = [message.kind, ...message.types]
    .map((kind) => history.messages[kind])
    .find((each) => each !== undefined);
  const genericName = message.kind.endsWith('response') ? messages.reply : messages.other;
  return isSlowMessage(message)
    ? history.onItsWay(name ?? genericName, briefDuration(message.at - message.sentAt))
    : '';
}

function overlapLabel(
  { bars: places }: ForbiddenStateOverlap,
  { bars, key }: RaceDiagramData,
  names: ForkFormatters,
): string {
  const { overlaps } = forkStrings().history;
  const leader = places.map((place) => bars[place]).find((bar) => bar?.state !== 'merged');
  if (leader?.state === 'leads') return overlaps.leads(leader.event.region);
  return leader?.state === 'replicates' ? overlaps.replicates(names.key(key)) : overlaps['leads-pd'];
}
