import type { ExplanationEventKind } from '../../model/fork.ts';
import type { RegionId } from '../../model/ids.ts';
import type { Names } from '../../model/names.ts';
import type { RaceDiagramEvent, StartEventByRaceState, RaceStateId } from '../../model/race-diagram.ts';
import type { EventOf } from '../../model/trace.ts';
import type { Ts } from '../../model/ts.ts';
import type { Statement } from '../../model/words/index.ts';

export type TargetWriteEvent = EventOf<'sql.committed' | 'queue.appended' | 'storage.put'>;

/** Formatters that all cards of one "Why it broke" explanation share, so that they name keys, values and transactions consistently. */
export interface ForkFormatters {
  /** The name of the process that the card is about. */
  readonly who: string;
  /** The index of the Raft log entry that the violation concerns; 0 if there is none. */
  readonly entry: number;
  /** True if a Region splits or merges in this history, so that cards should say which Region a write goes to. */
  readonly hasRegions: boolean;
  /** Formats a key. If it is shown as letters only, the word "key" is put before it. */
  key(key: string): string;
  /** Formats a key in a sentence that already has the word "key" before it. */
  keyName(key: string): string;
  readonly process: Names['process'];
  ts(ts: Ts): string;
  /** Formats one timestamp of a granted batch: the last if the violation names it, or else the first. */
  granted(last: Ts, count: number): string;
  value(value: string | null): string;
  /** Names a transaction T1, T2 and so on, in the order of first mention. */
  txn(startTs: Ts): string;
  /** Formats a transaction's rows: only the row whose key the violation names, or else the first two. */
  rows(keys: readonly string[], values: readonly (string | null)[]): string;
  /** Returns the key and timestamp of the delivered change that the violation names, or else of the first change. */
  change(arrival: TargetWriteEvent): readonly [key: string, ts: string];
  tell(statement: Statement): string;
}

/** For each kind of event card in "Why it broke", a function that returns its sentence without the full stop. */
export type EventCardStrings = {
  readonly [Kind in ExplanationEventKind]: (event: EventOf<Kind>, names: ForkFormatters) => string;
};

/** Formatters for the label of a bar in the history diagram. Here `who` is the process of the bar's lane. */
export interface BarFormatters extends ForkFormatters {
  readonly harmedKey: string;
  readonly subscriber: string;
  otherEnd(link: readonly [string, string, string, ...unknown[]]): string;
}

export interface HistoryStrings {
  readonly bars: {
    readonly [State in RaceStateId]: (event: StartEventByRaceState[State], names: BarFormatters) => string;
  };
  /** Labels for the marks in the history diagram, by kind of event. An event without a label is drawn as a dot. */
  readonly marks: {
    readonly [Kind in RaceDiagramEvent['kind']]?: (event: EventOf<Kind>, names: ForkFormatters) => string;
  };
  /** Labels for the arrows in the history diagram, by the kind of a message or the type of a Raft message. */
  readonly messages: Readonly<Record<string, string>>;
  onItsWay(message: string, duration: string): string;
  readonly overlaps: {
    leads(region: RegionId): string;
    readonly 'leads-pd': string;
    replicates(key: string): string;
  };
  /** For each state, the label of its bar if the state ends early in the run with the safety rule on. */
  readonly ends: { readonly [State in RaceStateId]?: string };
  readonly noAnswer: string;
  readonly withRule: string;
}
