import { hash32 } from '../../base/hash.ts';
import { InFlightMap } from '../../base/in-flight.ts';
import type { EventOf, TraceRecord } from '../../model/trace.ts';
import type { Caveat } from '../../model/verdict.ts';
import { firstKeysSorted, formatFirstKeys } from '../../model/verdict.ts';
import { isUndetermined } from '../../model/undetermined.ts';
import type { ViolationStatement } from '../../model/words/violations/index.ts';
import { shortValue, shortValuePair } from '../shared/short-value.ts';
import type { CheckInfo, CheckSpec, CheckedRecord, ReportViolation } from '../check.ts';
import { CheckBase } from '../check.ts';
import { CopyOnWriteList } from '../shared/copy-on-write.ts';
import type { KeyIdTable } from '../shared/key-table.ts';
import { TtlVersions } from '../shared/ttl-versions.ts';
import type { RegisterOperation, RegisterAnswer, RegisterState } from './register.ts';
import {
  ABSENT_VALUE,
  completeOperation,
  beginOperation,
  resetRegisterAfterViolation,
  cancelOperation,
  addLostWriteAttempt,
  EMPTY_REGISTER,
} from './register.ts';

const INFO = {
  id: 'linearizability',
  title: 'Each key is linearizable',
  words:
    'Gets, puts, deletes and compare-and-swaps of a key can be put in one order that respects real time and explains every response. ' +
    'An attempt without a response may have happened at any later time, or never, so a put that the client retried may take effect more than once. ' +
    'A key with more than 14 concurrent operations, or too many possible orders, is reported as not checked.',
  source: 'Herlihy and Wing, “Linearizability”, 1990; Raft thesis, 6.3 and 6.4',
  noticeable: true,
  kinds: [
    'raw.proposed',
    'raw.expired',
    'client.invoked',
    'client.retried',
    'client.acked',
    'client.failed',
    'client.unknown',
  ],
} as const satisfies CheckInfo;

interface Begun {
  readonly key: number;
  readonly operation: RegisterOperation;
  /** The value that a put or compare-and-swap writes, kept for a violation's message. */
  readonly shown: string | null;
  /** The id of the batch request that carries the operation, or the operation's own id if it was sent alone. */
  readonly carrier: number;
  /** Set once an attempt of this write was lost: the id of the extra, never answered operation that represents all its lost attempts. */
  readonly ghost?: number;
}

class Linearizability extends CheckBase {
  private readonly keys: KeyIdTable;
  private registers = new CopyOnWriteList<RegisterState>();
  private operationsInFlight = new InFlightMap<number, Begun>();
  /**
   * Counts the extra operations that represent lost write attempts and TTL expiries, and are never answered. Their ids are negative, so
   * they cannot clash with request ids.
   */
  private ghosts = 0;
  private ttlVersions = new TtlVersions();
  /**
   * The keys whose history became too complex to check for linearizability, and that have had operations answered since. `unjudged` counts
   * those answers.
   */
  private givenUp: ReadonlySet<string> = new Set();
  private unjudged = 0;

  constructor(keys: KeyIdTable) {
    super(INFO);
    this.keys = keys;
  }

  observe(record: CheckedRecord<typeof INFO>, report: ReportViolation): void {
    const { event } = record;
    switch (event.kind) {
      case 'raw.proposed':
        this.ttlVersions.onProposed(event);
        return;
      case 'raw.expired':
        this.onExpired(event);
        return;
      case 'client.invoked':
        this.onInvoked(event);
        return;
      case 'client.retried':
        this.onRetried(event);
        return;
      case 'client.acked':
        this.onAcked(event, record, report);
        return;
      case 'client.failed':
        this.onFailed(event);
        return;
      case 'client.unknown':
        // A write with an unknown outcome may still take effect, so it stays pending in the key's linearizability model. But no answer is
        // expected any more.
        if (event.op === 'get') this.onFailed(event);
        else this.operationsInFlight.delete(event.request);
        return;
    }
  }

  caveats(): readonly Caveat[] {
    const { givenUp, unjudged } = this;
    if (unjudged === 0) return [];
    const keys = firstKeysSorted(givenUp);
    return [
      {
        id: this.id,
        kind: 'not-judged',
        check: this.id,
        cause: null,
        size: unjudged,
        unit: 'answers',
        keys,
        says: ['unjudged.keys', unjudged, givenUp.size, formatFirstKeys(keys, givenUp.size)],
      },
    ];
  }

  clone(): Linearizability {
    const copy = new Linearizability(this.keys);
    copy.evaluations = this.evaluations;
    copy.registers = this.registers.clone();
    copy.operationsInFlight = new InFlightMap(this.operationsInFlight);
    copy.ghosts = this.ghosts;
    copy.givenUp = this.givenUp;
    copy.unjudged = this.unjudged;
    copy.ttlVersions = this.ttlVersions.clone();
    return copy;
  }

  private onInvoked(event: EventOf<'client.invoked'>): void {
    const key = this.keys.idOf(event.key);
    const operation: RegisterOperation = {
      id: event.request,
      op: event.op,
      value: numberOf(event.value),
      expected: numberOf(event.expected ?? null),
    };
    const carrierRequestId = event.batch ?? event.request;
    this.operationsInFlight.set(event.request, {
      key,
      operation,
      shown: event.value,
      carrier: carrierRequestId,
    });
    this.registers.set(key, beginOperation(this.registers.get(key) ?? EMPTY_REGISTER, operation));
  }

  /**
   * Handles a retry. The lost attempt may still take effect besides the next one, so it becomes a separate operation that is never
   * answered.
   */
  private onRetried(event: EventOf<'client.retried'>): void {
    if (!isUndetermined(event.error)) return;
    for (const pendingOperation of [...this.operationsInFlight.values()]) {
      const { key, operation, carrier } = pendingOperation;
      // Skip reads and compare-and-swaps. A retried swap must not take effect twice: its answer says whether it swapped, however often it
      // was sent.
      if (carrier !== event.request || operation.op === 'get' || operation.op === 'cas') continue;
      const ghost = pendingOperation.ghost ?? -++this.ghosts;
      this.operationsInFlight.set(operation.id, { ...pendingOperation, ghost });
      this.registers.set(
        key,
        addLostWriteAttempt(this.registers.get(key) ?? EMPTY_REGISTER, { ...operation, id: ghost }),
      );
    }
  }

  /**
   * Handles a value whose TTL has run out. It may vanish at any time from now on, which is modelled as a never answered compare-and-swap
   * from that value to absent.
   */
  private onExpired(event: EventOf<'raw.expired'>): void {
    if (event.cluster !== 'upstream') return;
    const ttlVersion = this.ttlVersions.judge(event);
    if (ttlVersion === null) return;
    const key = this.keys.idOf(event.key);
    const syntheticCas: RegisterOperation = {
      id: -++this.ghosts,
      op: 'cas',
      value: ABSENT_VALUE,
      expected: numberOf(ttlVersion.value),
    };
    this.registers.set(key, beginOperation(this.registers.get(key) ?? EMPTY_REGISTER, syntheticCas));
  }

  private onAcked(event: EventOf<'client.acked'>, record: TraceRecord, report: ReportViolation): void {
    const pendingOperation = this.operationsInFlight.get(event.request);
    if (pendingOperation === undefined) return;
    this.operationsInFlight.delete(event.request);
    const register = this.registers.get(pendingOperation.key) ?? EMPTY_REGISTER;
    if (register.givenUp) {
      this.onUnjudged(event.key);
      return;
    }
    const outcome: RegisterAnswer = {
      seen: numberOf(event.value),
      swapped: event.op === 'cas' && event.ts !== 0,
    };
    if (!register.open.some((other) => other.id === event.request)) {
      // The operation began before a violation reset the register, so its answer is accepted unchecked.
      if (event.op !== 'get')
        this.registers.set(
          pendingOperation.key,
          resetRegisterAfterViolation(register, pendingOperation.operation, outcome),
        );
      return;
    }
    const next = completeOperation(register, pendingOperation.operation, outcome);
    this.registers.set(pendingOperation.key, next);
    if (next.givenUp) this.onUnjudged(event.key);
    else this.evaluations++;
    if (!next.givenUp && next.states.length === 0) {
      // Report the violation once, and continue as if the answer had been right.
      this.registers.set(
        pendingOperation.key,
        resetRegisterAfterViolation(register, pendingOperation.operation, outcome),
      );
      report(this.violation(record, 0, 0, sayingOf(event, pendingOperation, register.open.length - 1)));
    }
  }

  private onUnjudged(key: string): void {
    this.unjudged++;
    if (!this.givenUp.has(key)) this.givenUp = new Set(this.givenUp).add(key);
  }

  private onFailed(event: { readonly request: number }): void {
    const pendingOperation = this.operationsInFlight.get(event.request);
    if (pendingOperation === undefined) return;
    this.operationsInFlight.delete(event.request);
    this.registers.set(
      pendingOperation.key,
      cancelOperation(this.registers.get(pendingOperation.key) ?? EMPTY_REGISTER, event.request),
    );
  }
}

/** Returns the number that represents a value in a register: its hash + 1, or `ABSENT_VALUE` for null. */
function numberOf(value: string | null): number {
  return value === null ? ABSENT_VALUE : 1 + hash32(value);
}

function sayingOf(event: EventOf<'client.acked'>, begun: Begun, others: number): ViolationStatement {
  const { key, client, op, ts } = event;
  if (op === 'get') return ['linearizability.read', key, client, shortValue(event.value), others];
  if (op !== 'cas') return ['linearizability.acknowledged', key, op, others];
  return ts === 0
    ? ['linearizability.not-swapped', key, ...shortValuePair(begun.shown, event.value), others]
    : ['linearizability.swapped', key, shortValue(begun.shown), others];
}

export const linearizabilityCheck: CheckSpec = { ...INFO, create: ({ keys }) => new Linearizability(keys) };
