import { decodeRawKey } from '../../../src/model/key.ts';
import { parseRecordKey } from '../../../src/model/record-key.ts';
import type { EventOf, TraceEvent } from '../../../src/model/trace.ts';
import type { Ts } from '../../../src/model/ts.ts';
import type { Message } from '../../../src/sim/actor.ts';
import type { TsoRequest, TsoResponse } from '../../../src/systems/pd/msg.ts';
import type { CdcEventBatch, CdcRegister, CdcResolved } from '../../../src/systems/tikv/msg.ts';
import type { TxnCommandMessage, TxnReadMessage, TxnResponse } from '../../../src/systems/tikv/txn/msg.ts';
import type { Rig } from '../rig.ts';
import type { Attempt, Call, Operation, Read, Statement, TxnRun } from './run.ts';

/** client-go's names of the calls. */
const CALL_NAMES: Readonly<Record<string, string>> = {
  'pd.tso-request': 'Tso',
  'kv.get': 'Get',
  'kv.pessimistic-lock': 'PessimisticLock',
  'kv.pessimistic-rollback': 'PessimisticRollback',
  'kv.prewrite': 'Prewrite',
  'kv.commit': 'Commit',
  'kv.rollback': 'BatchRollback',
  'kv.check-txn-status': 'CheckTxnStatus',
  'kv.check-secondary-locks': 'CheckSecondaryLocks',
  'kv.resolve-lock': 'ResolveLock',
  'kv.txn-heart-beat': 'TxnHeartBeat',
};

const NAMED_ERRORS = new Set<unknown>([
  'WriteConflict',
  'Deadlock',
  'LockWaitTimeout',
  'PessimisticLockNotFound',
]);

/** Converts a simulated client's failure to the name under which the real client's error was recorded. */
function errorOf([kind, name]: readonly unknown[]): string {
  if (NAMED_ERRORS.has(name)) return String(name);
  if (kind === 'failure.gc-too-early') return 'GCTooEarly';
  return kind === 'failure.rolled-back' ? 'rolled back' : 'gave up';
}

/** The account of a user key or of an encoded one; -1 for any other key. */
const accountOf = (key: string): number =>
  (parseRecordKey(key) ?? parseRecordKey(decodeRawKey(key)))?.handle ?? -1;

type Request = TsoRequest | TxnReadMessage | TxnCommandMessage;
type Response = TsoResponse | TxnResponse;
type Begun<Each extends Operation, Later extends string = never> = Omit<Each, 'endsAt' | 'error' | Later>;

const callKey = (process: string, message: Request | Response) =>
  'call' in message ? `${process} ${message.request} ${message.call}` : `${process} ${message.id}`;

/** Removes and returns an entry. */
function take<Each>(open: Map<string, Each>, key: string): Each | undefined {
  const each = open.get(key);
  open.delete(key);
  return each;
}

/** Records the trace and the messages into a `TxnRun` while the experiment plays. */
export class Observer {
  /** The latest safe ts, by store and Region. */
  readonly safeTs = new Map<string, Ts>();
  /** Reads that were asked for, and have no timestamp yet. A client gets its timestamps in turn. */
  readonly askedReads: Begun<Read, 'balance'>[] = [];
  private readonly reads = new Map<string, Begun<Read, 'balance'>>();
  private readonly calls = new Map<string, Begun<Call, 'action'>>();
  private readonly statements = new Map<string, Begun<Statement>>();
  private readonly attempts = new Map<string, Begun<Attempt, 'protocol'>>();
  private readonly askedForTsAt = new Map<string, number>();
  private readonly subscriptions = new Map<number, { who: string; account: number }>();

  constructor(
    private readonly rig: Rig,
    private readonly run: TxnRun,
    /** The experiment's name of each client, by its process. */
    private readonly clients: ReadonlyMap<string, string>,
  ) {
    rig.engine.observe({ onRecord: ({ event }) => this.onEvent(event) });
    rig.watchMessages((from, to, message) => this.onSend(from, to, message));
  }

  private onSend(from: string, to: string, message: Message): void {
    if (message.kind in CALL_NAMES) this.onRequest(from, to, message as Request);
    else if (/^(kv\..*|pd\.tso)-response$/.test(message.kind)) this.onResponse(to, message as Response);
    else if (message.kind.startsWith('cdc.'))
      this.onFeed(from, message as CdcRegister | CdcEventBatch | CdcResolved);
  }

  private onRequest(from: string, to: string, request: Request): void {
    const [who, name, at] = [this.clients.get(from), CALL_NAMES[request.kind], this.rig.now];
    if (who === undefined || name === undefined) return;
    if (request.kind === 'pd.tso-request') this.askedForTsAt.set(from, at);
    let ttlMs = 'ttlMs' in request ? request.ttlMs : NaN;
    if (request.kind === 'kv.txn-heart-beat') ttlMs = request.adviseTtlMs;
    const mode = request.kind === 'kv.get' ? (request.mode ?? 'leader') : undefined;
    this.calls.set(callKey(from, request), { who, at, name, to, ttl: ttlMs / 1_000, mode });
  }

  private onResponse(to: string, response: Response): void {
    const call = take(this.calls, callKey(to, response));
    if (call === undefined) return;
    const error = 'keyError' in response ? (response.error ?? response.keyError)?.type : undefined;
    const hasActed = 'action' in response && response.action !== 'NoAction';
    const action = hasActed ? response.action.replace('Ts', 'TS') : undefined;
    this.run.calls.push({ ...call, endsAt: this.rig.now, error, action });
  }

  private onFeed(store: string, message: CdcRegister | CdcEventBatch | CdcResolved): void {
    const { rig, run, subscriptions } = this;
    if (message.kind === 'cdc.register') {
      subscriptions.set(message.requestId, { who: message.changefeed, account: accountOf(message.startKey) });
    } else if (message.kind === 'cdc.events') {
      const who = subscriptions.get(message.requestId)?.who ?? '';
      for (const row of [...message.rows, ...(message.txns ?? [])]) {
        const type = 'phase' in row ? row.phase.toUpperCase() : 'COMMITTED';
        run.rows.push({ who, type, account: accountOf(row.key), startTs: row.startTs });
      }
    } else if (message.kind === 'cdc.resolved') {
      const stamp = { at: rig.now, store, ts: message.ts, physical: rig.physicalOf(message.ts) };
      for (const { who, account } of message.requestIds.flatMap((id) => subscriptions.get(id) ?? []))
        if (who === 'feed') run.resolved.push({ ...stamp, account });
    }
  }

  private onEvent(event: TraceEvent): void {
    const at = this.rig.now;
    switch (event.kind) {
      case 'safe-ts.advanced':
      case 'safe-ts.reset':
        this.safeTs.set(`store-${event.store} ${event.region}`, event.ts);
        break;
      case 'pd.gc-safe-point':
        this.run.safePointAt = at;
        break;
      case 'txn.statement': {
        const who = this.clients.get(event.client) ?? '';
        this.statements.set(`${event.client} ${event.request}`, {
          who,
          at,
          txn: event.txn,
          what: event.statement,
        });
        break;
      }
      case 'txn.begun':
        return this.onBegun(event);
      case 'txn.committed':
      case 'txn.aborted':
      case 'txn.unknown':
        return this.onEnded(event);
      case 'client.answered':
        return this.onAnswered(event);
    }
  }

  private onBegun({ client, request, says, startTs }: EventOf<'txn.begun'>): void {
    const who = this.clients.get(client);
    if (who === undefined) return;
    const key = `${client} ${request}`;
    const asked = this.askedReads.find((each) => each.who === who);
    if (asked) {
      this.askedReads.splice(this.askedReads.indexOf(asked), 1);
      this.reads.set(key, asked);
    } else if (says[0] === 'bank.named' || says[0] === 'bank.move') {
      const txn = says[0] === 'bank.named' ? says[1] : undefined;
      if (txn !== undefined) this.run.startTs.set(txn, startTs);
      this.attempts.set(key, { who, at: this.askedForTsAt.get(client) ?? NaN, txn });
    }
  }

  private onEnded(event: EventOf<'txn.committed' | 'txn.aborted' | 'txn.unknown'>): void {
    const attempt = take(this.attempts, `${event.client} ${event.request}`);
    if (attempt === undefined) return;
    const protocol = event.kind === 'txn.committed' ? event.protocol : undefined;
    let error = event.kind === 'txn.aborted' ? errorOf(event.error) : undefined;
    if (event.kind === 'txn.unknown') error = 'unknown';
    this.run.attempts.push({ ...attempt, endsAt: this.rig.now, error, protocol });
  }

  private onAnswered({ client, request, answer: [kind, detail] }: EventOf<'client.answered'>): void {
    const [key, endsAt] = [`${client} ${request}`, this.rig.now];
    let error = kind.endsWith('failed') && Array.isArray(detail) ? errorOf(detail) : undefined;
    if (kind === 'answer.unknown') error = 'unknown';
    const statement = take(this.statements, key);
    if (statement) this.run.statements.push({ ...statement, endsAt, error });
    const read = take(this.reads, key);
    const balance = Number((typeof detail === 'string' && /balance=(\d+)/.exec(detail)?.[1]) || 0);
    if (read) this.run.reads.push({ ...read, endsAt, error, balance });
  }
}
