import { must } from '../../base/assert.ts';
import type { ProcessId } from '../../model/ids.ts';
import { parseRecordKey } from '../../model/record-key.ts';
import { readableValue } from '../../model/table-row.ts';
import type { SimTime } from '../../model/time.ts';
import type { EventOf, TraceRecord } from '../../model/trace.ts';
import { TS_ZERO } from '../../model/ts.ts';
import { isUndetermined } from '../../model/undetermined.ts';
import type { ClientFailure } from '../../model/words/clients.ts';
import type { World } from '../../sim/world.ts';
import type { ClientActor, SingleSpec } from '../../systems/client/index.ts';
import type { TxnSpec } from '../../systems/client/operations/txn-program.ts';
import { elementOf, mutationsOf } from '../../systems/client/operations/txn-program.ts';
import type { ClientThread } from '../../systems/client/client-thread.ts';
import { workOf } from '../../systems/tikv-client/txn/send.ts';
import { clientActors } from '../servers/clients.ts';
import type { Edn, OperationEnd, JepsenHistoryTime, JepsenOperation } from './jepsen.ts';
import { formatJepsenHistory, ednKeyword } from './jepsen.ts';

/** A thread of a client, while it carries out a request. */
interface Carrier {
  readonly thread: ClientThread;
  readonly who: JepsenOperation['who'];
}

interface Open extends Carrier {
  operation: JepsenOperation;
  /** The id of the request that carries the operation: its own, or that of its batch. */
  readonly carrier: number;
  /** What a transaction has read and will write in its latest attempt. */
  steps?: Edn;
}

const JEPSEN_FUNCTIONS = { get: 'read', put: 'write', delete: 'write', cas: 'cas' } as const;

/**
 * Records the clients' requests and answers, for external checkers that know nothing of the servers. The trace names no thread, and shows a
 * transaction only once it has a start ts, so at each record this class also reads what the clients have begun.
 */
export class ClientHistory {
  private readonly operations: JepsenOperation[] = [];
  private readonly open = new Map<number, Open>();
  /** The latest request of each thread, by client and by thread index. */
  private readonly threads = new Map<ProcessId, Map<number, number>>();
  private readonly carriers = new Map<number, Carrier>();
  /** For each client, the id of the first request that has not been examined yet. */
  private readonly unseen = new Map<ProcessId, number>();
  private order = 0;
  private lastAt: SimTime = 0;

  constructor(private readonly world: World) {}

  /** Must be called with every record, as it is traced. */
  observe({ at, event }: TraceRecord): void {
    for (const client of clientActors(this.world)) this.look(client);
    this.lastAt = at;
    switch (event.kind) {
      case 'client.invoked':
        return this.onInvoked(event);
      case 'client.retried':
        return this.onRetried(event);
      case 'client.acked':
        return this.onAcked(event);
      case 'txn.begun':
        // A transaction that the client tries again is still one operation.
        must(this.open.get(event.request), 'a transaction').operation.ending = null;
        return;
      // A pessimistic transaction has all its values only when it begins to commit.
      case 'txn.read':
      case 'txn.committing':
        return this.onRead(event);
      case 'txn.committed':
        return this.end(event.request, { type: 'ok', value: this.open.get(event.request)?.steps });
      case 'client.failed':
      case 'txn.aborted':
        return this.end(event.request, { type: 'fail', error: errorOf(event.error) });
      case 'client.unknown':
      case 'txn.unknown':
        return this.end(event.request, { type: 'info', error: errorOf(event.error) });
      default:
        return;
    }
  }

  /** Returns the history so far, in Jepsen's format. */
  lines(): string[] {
    return formatJepsenHistory(this.operations, { order: this.order, at: this.lastAt });
  }

  private now(): JepsenHistoryTime {
    return { order: this.order++, at: this.lastAt };
  }

  /**
   * Records an `invoke` for each request that a client has begun since the last trace record. This keeps the invokes in their exact order,
   * and their times are never too late.
   */
  private look(client: ClientActor): void {
    const from = this.unseen.get(client.process) ?? 0;
    if (from === client.nextRequestNumber) return;
    this.unseen.set(client.process, client.nextRequestNumber);
    const latest = this.threads.get(client.process) ?? new Map<number, number>();
    this.threads.set(client.process, latest);
    for (const { thread, workload } of client.busyThreads()) {
      if (thread.request < from) continue;
      const before = latest.get(thread.index) ?? 0;
      this.carriers.delete(before);
      this.open.delete(before);
      latest.set(thread.index, thread.request);
      const carrier = { thread, who: { client: client.process, thread: thread.index, workload } };
      this.carriers.set(thread.request, carrier);
      if (thread.spec.op === 'txn')
        this.begin(
          thread.request,
          thread.request,
          'txn',
          stepsOf(thread.spec as TxnSpec, thread.request, null),
        );
    }
  }

  private begin(request: number, carrier: number, verb: JepsenOperation['f'], value: Edn): void {
    const { thread, who } = must(this.carriers.get(carrier), 'the thread of a request');
    const { ttlS } = thread.spec as SingleSpec;
    const operation = { who, f: verb, value, ttlS, invoked: this.now(), ending: null };
    // Leave stale reads out, because a checker would require them to follow real-time order.
    if ((thread.spec as TxnSpec).isOfPast !== true) this.operations.push(operation);
    this.open.set(request, { thread, who, carrier, operation });
  }

  private end(request: number, ending: Omit<OperationEnd, keyof JepsenHistoryTime>): void {
    const { operation } = must(this.open.get(request), 'an open operation');
    operation.ending = { ...ending, ...this.now() };
    if (operation.f !== 'txn') this.open.delete(request);
  }

  private onInvoked({ request, batch, op, key, value, expected }: EventOf<'client.invoked'>): void {
    this.begin(request, batch ?? request, JEPSEN_FUNCTIONS[op], [
      key,
      op === 'cas' ? [expected ?? null, value] : value,
    ]);
  }

  /**
   * Records a lost attempt as a separate operation, since it may still take effect besides the retry. A compare-and-swap stays one
   * operation: its answer says whether it swapped.
   */
  private onRetried({ request, error }: EventOf<'client.retried'>): void {
    if (!isUndetermined(error)) return;
    for (const openOperation of this.open.values()) {
      const { operation: lost, thread } = openOperation;
      if (openOperation.carrier !== request || lost.f === 'read' || lost.f === 'txn' || lost.f === 'cas')
        continue;
      lost.ending = { type: 'info', error: errorOf(error), ...this.now() };
      // For a batch, keep the original invoke time: only one of its calls was lost, and another may have written this key already.
      const invokedAt = 'items' in thread.spec ? lost.invoked : this.now();
      openOperation.operation = { ...lost, invoked: invokedAt, ending: null };
      this.operations.push(openOperation.operation);
    }
  }

  private onAcked({ request, op, key, value, ts }: EventOf<'client.acked'>): void {
    if (op === 'cas' && ts === TS_ZERO)
      this.end(request, { type: 'fail', error: [ednKeyword('mismatch'), value] });
    else this.end(request, { type: 'ok', value: op === 'get' ? [key, value] : undefined });
  }

  private onRead({ request }: EventOf<'txn.read' | 'txn.committing'>): void {
    const openTxn = must(this.open.get(request), 'a transaction');
    const spec = openTxn.thread.spec as TxnSpec;
    const { values } = workOf(openTxn.thread);
    const writes = mutationsOf(spec, values, request);
    // A bank transaction's writes depend on its reads, so they are known only now.
    const mutations = spec.program.type === 'append' ? [] : writes;
    const writeOps = mutations.map(({ key, value }) => [ednKeyword('w'), key, readableValue(key, value)]);
    openTxn.operation.value = [...stepsOf(spec, request, null), ...writeOps];
    openTxn.steps = [...stepsOf(spec, request, values), ...writeOps];
    if (writes.length === 0) this.end(request, { type: 'ok', value: openTxn.steps });
  }
}

/**
 * Returns a transaction as Elle's micro-operations, with the results of its reads if `values` is given. A read sees the transaction's own
 * appends.
 */
function stepsOf(
  { program, reads }: TxnSpec,
  request: number,
  values: readonly (string | null)[] | null,
): Edn[] {
  if (program.type !== 'append')
    return reads.map((key, i) => [ednKeyword('r'), key, readableValue(key, values?.[i] ?? null)]);
  const lists = new Map(reads.map((key, i) => [key, values?.[i]?.split(' ').map(Number) ?? null]));
  return program.steps.map(({ key, appends }, i) => {
    const { handle } = must(parseRecordKey(key), 'the record of a list');
    const list = lists.get(key) ?? null;
    if (!appends) return [ednKeyword('r'), handle, values === null ? null : list];
    lists.set(key, [...(list ?? []), elementOf(request, i)]);
    return [ednKeyword('append'), handle, elementOf(request, i)];
  });
}

/** Converts a failure to a keyword: `:timed-out`, or the real system's name for the error, such as `:WriteConflict`. */
function errorOf(error: ClientFailure): Edn {
  return ednKeyword(error[0] === 'failure.error' ? error[1] : error[0].slice('failure.'.length));
}
