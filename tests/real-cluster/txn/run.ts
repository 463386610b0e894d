import { assert, must } from '../../../src/base/assert.ts';
import type { Ts } from '../../../src/model/ts.ts';

/** Something that a client began at second `at`. It is recorded only if it ends within the experiment. */
export interface Operation {
  readonly who: string;
  readonly at: number;
  readonly endsAt: number;
  readonly error: string | undefined;
}

/** A request to a store or for a timestamp, under client-go's name. */
export interface Call extends Operation {
  readonly name: string;
  readonly to: string;
  /** The lock TTL that the call asks for, in seconds; NaN if it has none. */
  readonly ttl: number;
  /** For a Get, the kind of read: `leader`, `replica` or `stale`. */
  readonly mode: string | undefined;
  /** What a CheckTxnStatus did, if anything. */
  readonly action: string | undefined;
}

export interface Statement extends Operation {
  readonly txn: string;
  readonly what: string;
}

/** A transaction, from its request for a start ts until its client knows the result. Those of a bank have no name. */
export interface Attempt extends Operation {
  readonly txn: string | undefined;
  readonly protocol: string | undefined;
}

export interface Read extends Operation {
  readonly account: number;
  readonly balance: number;
}

/** A timestamp that a store had for an account's Region. `physical` is its time, in the experiment's seconds. */
export interface Stamp {
  readonly at: number;
  readonly store: string;
  readonly account: number;
  readonly ts: Ts;
  readonly physical: number;
}

/** A change that a store sent to the subscriber `who`. */
export interface Row {
  readonly who: string;
  readonly type: string;
  readonly account: number;
  readonly startTs: Ts | undefined;
}

const ofClient = <Each extends Operation>(operations: readonly Each[], client: string) =>
  operations.filter(({ who }) => who === client).sort((a, b) => a.at - b.at);

/** What was seen in one run with transactions: the same things that were recorded on the real cluster. */
export class TxnRun {
  readonly calls: Call[] = [];
  readonly statements: Statement[] = [];
  readonly attempts: Attempt[] = [];
  readonly reads: Read[] = [];
  readonly rows: Row[] = [];
  /** The resolved timestamps that the subscriber `feed` received, each with the first account of its subscription. */
  readonly resolved: Stamp[] = [];
  readonly safeTs: Stamp[] = [];
  readonly startTs = new Map<string, Ts>();
  safePointAt = NaN;

  constructor(
    readonly end: number,
    /** The client of each read and transaction that begins after the experiment's start. */
    readonly begunAfterZero: readonly string[],
  ) {}

  callsOf(client: string, name?: string): Call[] {
    return ofClient(this.calls, client).filter((call) => name === undefined || call.name === name);
  }

  callsDuring({ who, at, endsAt }: Operation): Call[] {
    return this.callsOf(who).filter((call) => call.at >= at && call.at < endsAt);
  }

  attemptsOf(client: string): Attempt[] {
    return ofClient(this.attempts, client);
  }

  readsOf(client: string): Read[] {
    return ofClient(this.reads, client);
  }

  statement(name: string, kind: string, n = 0): Statement | undefined {
    return this.statements.filter(({ txn, what }) => txn === name && what === kind)[n];
  }

  /** Returns how a transaction ended: `committed`, `open`, or its error. */
  outcome(name: string): string {
    const attempt = this.attempts.find(({ txn }) => txn === name);
    return attempt ? (attempt.error ?? 'committed') : 'open';
  }

  startTsOf(name: string): Ts {
    return must(this.startTs.get(name), 'a start ts');
  }

  rowsOf(name: string, subscriber = 'feed'): Row[] {
    assert(this.resolved.length > 0, 'the subscription works');
    return this.rows.filter(({ who, startTs }) => who === subscriber && startTs === this.startTsOf(name));
  }

  resolvedOf(first: number): Stamp[] {
    return this.resolved.filter(({ account }) => account === first);
  }
}
