import type { ProcessId } from '../../model/ids.ts';
import { parseRecordKey } from '../../model/record-key.ts';
import { ACCOUNTS_TABLE } from '../../model/table-row.ts';
import type { EventOf, TraceRecord } from '../../model/trace.ts';
import type { Ts } from '../../model/ts.ts';
import type { CheckInfo, CheckSpec, CheckedRecord, ReportViolation } from '../check.ts';
import { CheckBase } from '../check.ts';

const INFO = {
  id: 'bank-sum',
  title: 'The total balance never changes',
  words:
    'Transfers only move money between accounts, so the sum of all balances is the same in every snapshot.',
  source: 'jepsen: jepsen/src/jepsen/tests/bank.clj',
  noticeable: true,
  only: 'bank transactions',
  kinds: ['txn.read'],
} as const satisfies CheckInfo;

/** The total that one reader got by adding up all balances. */
interface Sum {
  readonly sum: number;
  readonly client: ProcessId;
  readonly startTs: Ts;
}

/** Checks that all readers of the same accounts get the same total balance. */
class BankSum extends CheckBase {
  /** The first total that was read for each set of accounts, keyed by the number of accounts and the smallest key. */
  private first = new Map<string, Sum>();
  private most = 0;

  constructor() {
    super(INFO);
  }

  observe(record: CheckedRecord<typeof INFO>, report: ReportViolation): void {
    if (record.event.kind === 'txn.read') this.onRead(record.event, record, report);
  }

  clone(): BankSum {
    const copy = new BankSum();
    copy.evaluations = this.evaluations;
    copy.first = new Map(this.first);
    copy.most = this.most;
    return copy;
  }

  private onRead(event: EventOf<'txn.read'>, record: TraceRecord, report: ReportViolation): void {
    if ((parseRecordKey(event.keys[0] ?? '')?.table ?? ACCOUNTS_TABLE.id) !== ACCOUNTS_TABLE.id) return;
    // Only a read of all accounts shows the total; a transfer reads just two. The largest read so far is taken to be one of all accounts.
    if (event.keys.length < this.most) return;
    this.most = event.keys.length;
    const balances = event.values.map(balanceOf);
    if (balances.some((balance) => balance === null)) return;
    let sum = 0;
    for (const balance of balances) sum += balance ?? 0;
    const accountSetKey = `${this.most} ${event.keys.reduce((a, b) => (a < b ? a : b), event.keys[0] ?? '')}`;
    const first = this.first.get(accountSetKey);
    const { client, startTs } = event;
    if (first === undefined) {
      this.first.set(accountSetKey, { sum, client, startTs });
      return;
    }
    this.evaluations++;
    if (first.sum === sum) return;
    const firstReadDetails = [first.client, first.startTs, first.sum] as const;
    const statement = ['bank-sum.other-sum', client, startTs, this.most, sum, ...firstReadDetails] as const;
    report(this.violation(record, 0, 0, statement));
  }
}

function balanceOf(value: string | null): number | null {
  const balanceMatch = /\bbalance=(-?\d+)/.exec(value ?? '');
  return balanceMatch === null ? null : Number(balanceMatch[1]);
}

export const bankSumCheck: CheckSpec = { ...INFO, create: () => new BankSum() };
