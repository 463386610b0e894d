import { assert } from '../../../base/assert.ts';
import type { Rng } from '../../../base/rng.ts';
import { ACCOUNTS_TABLE } from '../../../model/table-row.ts';
import { recordKey } from '../../../model/record-key.ts';
import type { TxnMode } from '../../../model/txn.ts';
import { paddedValue } from '../../../model/value.ts';
import type { TxnPurpose } from '../../../model/words/clients.ts';
import type { WorkloadStatement } from '../../../model/words/workloads.ts';
import type { Program, TxnSpec } from '../operations/txn-program.ts';
import { DONE, BARRIER, Workload } from '../workload.ts';
import type { ThreadStep, WorkloadBase, WorkloadContext } from '../workload.ts';

/**
 * The bank workload: a table of `accounts` rows that start with the same balance. Each transaction either transfers money between two
 * accounts or sums all of them in one snapshot. The sum must never change.
 */
export interface BankSpec extends WorkloadBase {
  readonly kind: 'bank';
  readonly accounts: number;
  readonly firstAccount?: number;
  readonly balance: number;
  /** The time at which the workload ends, or 0 for never. */
  readonly endAtUs: number;
  /** Mean pause of a thread after each transaction. */
  readonly thinkUs: number;
  readonly sumPercent: number;
  readonly lockTtlMs: number;
  readonly asyncCommit: boolean;
  readonly keepAlive: boolean;
  readonly mode: TxnMode;
  readonly onePc: boolean;
  /** The length of the note in each row. A long value is not inlined in locks and write records. */
  readonly noteBytes: number;
}

/** The largest amount of one transfer. */
const AMOUNT_MAX = 10;

export class BankWorkload extends Workload {
  readonly total = 0;
  private readonly spec: BankSpec;

  constructor(spec: BankSpec, place: WorkloadContext) {
    super(spec, place);
    assert(spec.accounts >= 2, `workload ${spec.id} needs two accounts`);
    this.spec = spec;
  }

  get says(): WorkloadStatement {
    const { threads, accounts, sumPercent } = this.spec;
    return ['workload.bank', threads, accounts, 100 - sumPercent, sumPercent];
  }

  next(thread: number, opsStarted: number, nowUs: number, rng: () => Rng): ThreadStep {
    const { spec } = this;
    // Thread 0 opens the accounts, and the other threads wait for it.
    if (thread === 0 && opsStarted === 0) return this.move(['bank.open'], allAccounts(spec), this.opening());
    if (!this.released) return BARRIER;
    if (this.isOver(spec.endAtUs, nowUs)) return DONE;
    const random = rng();
    if (random.below(100) < spec.sumPercent)
      return this.move(['bank.add-up'], allAccounts(spec), { type: 'read' });
    const from = random.below(spec.accounts);
    const to = (from + 1 + random.below(spec.accounts - 1)) % spec.accounts;
    const amount = 1 + random.below(AMOUNT_MAX);
    const note = paddedValue(`${thread}.${opsStarted}`, spec.noteBytes);
    const { firstAccount = 0 } = spec;
    const accountPair = [firstAccount + from, firstAccount + to] as const;
    return this.move(['bank.move', amount, ...accountPair], accountPair.map(accountKey), {
      type: 'transfer',
      amount,
      note,
    });
  }

  protected override get isPrepared(): boolean {
    return this.released;
  }

  /**
   * True for a thread that the load factor did not add, until the accounts are created. They must be created under any load factor, since
   * read-only clients and the user's transactions need them.
   */
  protected override mustContinue(thread: number): boolean {
    return !this.released && thread < this.threads;
  }

  protected fresh(place: WorkloadContext): Workload {
    return new BankWorkload(this.spec, place);
  }

  private opening(): Program {
    return { type: 'open', balance: this.spec.balance, note: paddedValue('opened', this.spec.noteBytes) };
  }

  private move(purpose: TxnPurpose, reads: readonly string[], program: Program): ThreadStep {
    const { lockTtlMs, asyncCommit, keepAlive, onePc, mode } = this.spec;
    const op: TxnSpec = { op: 'txn', purpose, reads, program, lockTtlMs, asyncCommit, keepAlive, onePc };
    // A pessimistic transfer locks its accounts in two statements, the payer's first. So two transfers can deadlock.
    const pessimisticTxn: TxnSpec = { ...op, mode, statements: [1, 2] };
    return { type: 'op', op: mode === 'pessimistic' && program.type === 'transfer' ? pessimisticTxn : op };
  }
}

/** Returns the first transaction after a failover. It proves that all accounts can be read and one written, and changes nothing. */
export function probeOf(spec: Pick<BankSpec, 'accounts' | 'firstAccount' | 'lockTtlMs'>): TxnSpec {
  return {
    op: 'txn',
    purpose: ['bank.probe'],
    reads: allAccounts(spec),
    program: { type: 'probe' },
    lockTtlMs: spec.lockTtlMs,
    asyncCommit: false,
    keepAlive: false,
  };
}

function allAccounts({ accounts, firstAccount = 0 }: Pick<BankSpec, 'accounts' | 'firstAccount'>): string[] {
  return Array.from({ length: accounts }, (_, i) => accountKey(firstAccount + i));
}

export function accountKey(account: number): string {
  return recordKey(ACCOUNTS_TABLE.id, account);
}
