import { samePlain } from '../../../../base/same.ts';
import { isSlow } from '../../../../model/fork.ts';
import type { Card, CardKind, Fork } from '../../../../model/fork.ts';
import type {
  Bar,
  Difference,
  Flight,
  History,
  MarkEvent,
  Overlap,
  StateId,
} from '../../../../model/history.ts';
import type { ProcessId } from '../../../../model/ids.ts';
import type { SimTime } from '../../../../model/time.ts';
import { brief } from '../../../strings/format.ts';
import type { BarNames, Names } from '../../../strings/fork-words.ts';
import { finished, laneName, words } from '../tell-fork.ts';

/** The style of a bar. `owed` is for something that should have happened by now. */
export type Look = 'role' | 'halfway' | 'held' | 'fault' | 'down' | 'owed';

const LOOKS: Readonly<Record<StateId, Look>> = {
  ...{ leads: 'role', 'leads-pd': 'role', owner: 'role', replicates: 'role' },
  ...{ asks: 'halfway', splitting: 'halfway', merging: 'halfway', merged: 'halfway', scans: 'halfway' },
  ...{
    lease: 'held',
    session: 'held',
    snapshot: 'held',
    subscription: 'held',
    stamped: 'held',
    request: 'held',
    lock: 'held',
  },
  ...{ frozen: 'fault', fault: 'fault', down: 'down' },
  ...{
    uncommitted: 'owed',
    'no-replica': 'owed',
    closed: 'owed',
    'not-copied': 'owed',
    'not-sent': 'owed',
    'lost-lock': 'owed',
  },
};

/** For events that only end a state, the state that they end. Such a card is drawn as a dot on that state's bar. */
const ENDED_BY: { readonly [Kind in CardKind]?: StateId } = {
  'process.resumed': 'frozen',
  'pd.stepped-down': 'leads-pd',
  'txn.locks-lost': 'lock',
  'raft.snapshot-applied': 'snapshot',
};

export interface ToldBar {
  readonly lane: ProcessId;
  readonly from: SimTime;
  readonly to: SimTime | null;
  readonly look: Look;
  readonly label: string;
  /** The indexes in `History.bars` that this bar stands for. Faults that begin and end together share a bar. */
  readonly places: readonly number[];
}

export interface ToldMark {
  readonly lane: ProcessId;
  readonly at: SimTime;
  /** The index of the mark's card; null for a mark of the run with the rule. */
  readonly card: number | null;
  readonly look: 'event' | 'step' | 'harm' | 'saved' | 'absent';
  /** The mark's label. With '' the mark is only a dot. */
  readonly label: string;
  /** The index of the bar that this mark begins or ends, and is drawn on; else null. */
  readonly bar: number | null;
}

export interface ToldHistory {
  readonly lanes: readonly { readonly id: ProcessId; readonly name: string }[];
  readonly moments: readonly Pick<Card, 'at' | 'process' | 'isStep'>[];
  readonly end: SimTime;
  readonly bars: readonly ToldBar[];
  readonly marks: readonly ToldMark[];
  readonly flights: readonly (Flight & { readonly label: string })[];
  readonly overlaps: readonly (Overlap & { readonly label: string })[];
  /** The marks that show what differs with the rule on. */
  readonly saved: readonly ToldMark[];
}

/** If the violation is reported this soon after the last card, that card is drawn as the violation. */
const AT_ONCE_US = 100_000;

/** Returns a history with all its labels in the page's language, ready for layout. */
export function tellHistory(fork: Fork, history: History, names: Names): ToldHistory {
  const { cards, origin } = fork;
  const markOf = (event: MarkEvent | undefined) => {
    const tell =
      event && (words().history.marks[event.kind] as ((own: MarkEvent, n: Names) => string) | undefined);
    return event === undefined || tell === undefined ? '' : finished(tell(event, names));
  };
  const labels = history.bars.map((bar) => finished(labelOf(bar, history, names)));
  const bars = joined(history.bars, labels);
  const marks = cards.flatMap(({ at, process, events, isStep }, card): ToldMark => {
    const own = history.bars.findIndex(
      (bar) => bar.lane === process && bar.from === at && events.some((event) => samePlain(event, bar.event)),
    );
    const label =
      own >= 0 && history.bars[own]?.state !== 'closed'
        ? ''
        : markOf(events.find((event) => markOf(event) !== ''));
    const ended = history.bars.findIndex(
      (bar) =>
        bar.lane === process && bar.to === at && events.some(({ kind }) => ENDED_BY[kind] === bar.state),
    );
    const place = own >= 0 ? own : ended;
    const isHarm = card === cards.length - 1 && origin.at - at <= AT_ONCE_US;
    const bar = label === '' && place >= 0 ? bars.findIndex(({ places }) => places.includes(place)) : null;
    const look = isHarm ? 'harm' : 'event';
    return { lane: process, at, card, label, bar, look: isStep ? 'step' : look };
  });
  const tellDifference = (each: Difference): Pick<ToldMark, 'lane' | 'at' | 'look' | 'label'> | undefined => {
    if (each.is === 'event') return { ...each, look: 'saved', label: markOf(each.event) };
    if (each.is === 'no-event' || each.is === 'no-answer') {
      const { process: lane = '', at = 0, events = [] } = cards[each.card] ?? {};
      return each.is === 'no-event'
        ? { lane, at, look: 'absent', label: markOf(events[0]) }
        : { lane, at, look: 'saved', label: words().history.noAnswer };
    }
    const bar = history.bars[each.bar];
    if (bar === undefined) return undefined;
    if (each.is === 'no-bar')
      return { lane: bar.lane, at: bar.from, look: 'absent', label: labels[each.bar] ?? '' };
    return { lane: bar.lane, at: each.at, look: 'saved', label: words().history.ends[bar.state] ?? '' };
  };
  return {
    lanes: history.lanes.map((id) => ({ id, name: laneName(id) })),
    moments: cards,
    end: origin.at,
    bars,
    marks,
    flights: history.flights.map((flight) => ({ ...flight, label: flightLabel(flight) })),
    overlaps: history.overlaps.map((overlap) => ({
      ...overlap,
      bars: overlap.bars.map((place) => bars.findIndex(({ places }) => places.includes(place))) as [
        number,
        number,
      ],
      label: finished(overlapLabel(overlap, history, names)),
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
        label: words().onLane(laneName(mark.lane), mark.label),
      };
    }),
  };
}

function labelOf(bar: Bar, { key }: History, names: Names): string {
  const own: BarNames = {
    ...names,
    who: bar.lane,
    harmedKey: key,
    subscriber: bar.subscriber ?? '',
    otherEnd: ([, from, to]) => (from === bar.lane ? to : from).replace('az:', ''),
  };
  return (words().history.bars[bar.state] as (event: Bar['event'], n: BarNames) => string)(bar.event, own);
}

function joined(bars: readonly Bar[], labels: readonly string[]): ToldBar[] {
  const isTwin = (a: Bar, b: Bar) =>
    a === b ||
    (a.state === 'fault' && b.state === 'fault' && a.lane === b.lane && a.from === b.from && a.to === b.to);
  return bars.flatMap((bar, i) => {
    const places = bars.flatMap((each, j) => (isTwin(each, bar) ? j : []));
    const label = [...new Set(places.map((place) => labels[place]))].join(words().and);
    return places[0] === i
      ? { lane: bar.lane, from: bar.from, to: bar.to, look: LOOKS[bar.state], label, places }
      : [];
  });
}

/** Returns a message's label. Only a slow message has one, since a quick one is drawn just to show its sender. */
function flightLabel(flight: Flight): string {
  const { history, messages } = words();
  const name = [flight.kind, ...flight.types]
    .map((kind) => history.messages[kind])
    .find((each) => each !== undefined);
  const plain = flight.kind.endsWith('response') ? messages.reply : messages.other;
  return isSlow(flight) ? history.onItsWay(name ?? plain, brief(flight.at - flight.sentAt)) : '';
}

function overlapLabel({ bars: places }: Overlap, { bars, key }: History, names: Names): string {
  const { overlaps } = words().history;
  const leader = places.map((place) => bars[place]).find((bar) => bar?.state !== 'merged');
  if (leader?.state === 'leads') return overlaps.leads(leader.event.region);
  return leader?.state === 'replicates' ? overlaps.replicates(names.key(key)) : overlaps['leads-pd'];
}
