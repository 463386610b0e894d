/** The number of accounts. In the steps below, `at` is in seconds from the experiment's start, and each client (`who`) is a process. */

export const ACCOUNTS = 360;
export const BALANCE = 10_000;
export const GC_LIFE_S = 600;

export const OPTIMISTIC = 'optimistic';
export const PESSIMISTIC = 'pessimistic';
export type Mode = typeof OPTIMISTIC | typeof PESSIMISTIC;

interface Bank {
  readonly accounts: number;
  readonly threads: number;
  readonly think: number;
  readonly seconds: number;
  readonly asyncCommit: boolean;
  readonly onePc: boolean;
}

/** The options of a read: with a `zone` it asks the closest replica, and with a `staleness` it is a stale read. */
interface ReadOptions {
  readonly zone?: string;
  readonly staleness?: number;
}

export type Step = { readonly at: number } & (
  | { readonly do: 'begin'; readonly who: string; readonly txn: string; readonly mode: Mode }
  /** An action, in which `<120>` stands for the Region of that account and `<a>` for the process of that client. */
  | { readonly do: 'act'; readonly action: string }
  /** The client dies when `count` calls of the kind `after` have succeeded, before it acts on the last answer. */
  | { readonly do: 'die'; readonly who: string; readonly after: string; readonly count: number }
  /** Threads that repeat transfers among the accounts from `account` on, and try again at once after an abort. */
  | ({ readonly do: 'bank'; readonly who: string; readonly mode: Mode; readonly account: number } & Bank)
  | ({ readonly do: 'read'; readonly who: string; readonly account: number } & ReadOptions)
  /** Subscribes to the changes of the accounts below `to`, from `ago` seconds ago. The subscriber resolves no locks. */
  | { readonly do: 'watch'; readonly who: string; readonly to: number; readonly ago: number }
  /** Notes the safe ts of an account's Region at a store. */
  | { readonly do: 'safeTs'; readonly account: number; readonly store: string }
  /** The GC safe point moves to `GC_LIFE_S` ago. */
  | { readonly do: 'safePoint' }
);

export const COMMIT = 'txnCommit';
export const ROLLBACK = 'txnRollback';

export const update = (account: number, rows = 1, rowBytes = 0): string =>
  `txnUpdate account=${account} rows=${rows} rowBytes=${rowBytes}`;

export const transfer = (account: number, to: number): string =>
  `txnUpdate account=${account} to=${to} amount=7`;

export const act = (at: number, action: string): Step => ({ at, do: 'act', action });

type Part = [at: number, ...statements: string[]];

/** Returns the steps of a transaction, which begins at the time of its first part. Its client is its name up to any dash: `a` for `a-1`. */
export function txn(name: string, mode: Mode, ...parts: [Part, ...Part[]]): Step[] {
  return [
    { at: parts[0][0], do: 'begin', who: name.replace(/-.*/, ''), txn: name, mode },
    ...parts.flatMap(([at, ...statements]) =>
      statements.map((statement) => act(at, `${statement} txn=${name}`)),
    ),
  ];
}

export const die = (who: string, after: string, count: number): Step => ({
  at: -0.2,
  do: 'die',
  who,
  after,
  count,
});

export function read(at: number, who: string, account: number, options?: ReadOptions): Step {
  return { at, do: 'read', who, account, ...options };
}

export function watch(at: number, who: string, to = ACCOUNTS, ago = 0): Step {
  return { at, do: 'watch', who, to, ago };
}

export const safeTs = (at: number, account: number, store: string): Step => ({
  at,
  do: 'safeTs',
  account,
  store,
});

export function bank(at: number, who: string, mode: Mode, account: number, options?: Partial<Bank>): Step {
  const defaults = { accounts: 2, threads: 1, think: 0.15, seconds: 2.5, asyncCommit: true, onePc: true };
  return { at, do: 'bank', who, mode, account, ...defaults, ...options };
}

/** The steps that `make` returns for `count` moments, which are `gap` seconds apart. */
export function repeated(
  count: number,
  from: number,
  gap: number,
  make: (at: number, i: number) => Step[],
): Step[] {
  return Array.from({ length: count }, (_, i) => make(from + i * gap, i)).flat();
}
