import type { CardKind } from '../../model/fork.ts';
import type { MarkEvent, StateEvents, StateId } from '../../model/history.ts';
import type { EventOf } from '../../model/trace.ts';
import type { Ts } from '../../model/ts.ts';
import type { Statement } from '../../model/words/index.ts';

export type Arrival = EventOf<'sql.committed' | 'queue.appended' | 'storage.put'>;

/** How the cards of one fork name things, so that they agree with each other. */
export interface Names {
  /** The process of the card. */
  readonly who: string;
  /** The log entry that was harmed, if any. */
  readonly entry: number;
  /** A Region splits or merges, so it matters which one a write goes to. */
  readonly hasRegions: boolean;
  /** A key that looks like a word is called a key. */
  key(key: string): string;
  ts(ts: Ts): string;
  /** The end of a batch of timestamps that the harm names, or else its first. */
  granted(last: Ts, count: number): string;
  value(value: string | null): string;
  /** T1, T2 and so on, in the order of their first mention. */
  txn(startTs: Ts): string;
  /** The harmed key with its value, or else the first two. */
  rows(keys: readonly string[], values: readonly (string | null)[]): string;
  /** The harmed change among those that arrived, or else the first. */
  change(arrival: Arrival): readonly [key: string, ts: string];
  tell(statement: Statement): string;
}

/** A sentence for each kind of card, without its full stop. */
export type EventWords = { readonly [Kind in CardKind]: (event: EventOf<Kind>, names: Names) => string };

/** For the words on a bar, where `who` is its lane. */
export interface BarNames extends Names {
  readonly harmedKey: string;
  readonly subscriber: string;
  otherEnd(link: readonly [string, string, string, ...unknown[]]): string;
}

export interface HistoryWords {
  readonly bars: { readonly [State in StateId]: (event: StateEvents[State], names: BarNames) => string };
  /** A step without words here is a dot. */
  readonly marks: { readonly [Kind in MarkEvent['kind']]?: (event: EventOf<Kind>, names: Names) => string };
  /** By the kind of a message, or the type of a Raft message. */
  readonly messages: Readonly<Record<string, string>>;
  onItsWay(message: string, duration: string): string;
  readonly overlaps: {
    leads(region: number): string;
    readonly 'leads-pd': string;
    replicates(key: string): string;
  };
  /** What a bar's early end is called in the ending with the rule. */
  readonly ends: { readonly [State in StateId]?: string };
  readonly noAnswer: string;
  readonly withRule: string;
}
