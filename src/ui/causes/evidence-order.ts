import type { Frame } from '../../model/frame.ts';
import type { RegionId } from '../../model/ids.ts';
import { mostLaggingDelivery } from '../../model/outcome.ts';
import { US_PER_MS } from '../../model/time.ts';
import type { SimTime } from '../../model/time.ts';
import type { TraceEvent, TraceKind, TraceRecord } from '../../model/trace.ts';
import type { Ts } from '../../model/ts.ts';
import { formatShortTs } from '../../model/ts.ts';
import { matchViolation } from '../../model/words/violations/cases.ts';
import type { ViolationTable } from '../../model/words/violations/cases.ts';
import type { ViolationStatement } from '../../model/words/violations/index.ts';
import { inconclusiveEvidence } from './evidence-data.ts';
import type { EvidenceValue, EvidenceValueLabel, ValueComparisonEvidence } from './evidence-data.ts';

/** An ordering guarantee: a number is never below its bound or, with `isLimit`, never above it. */
interface Order {
  readonly labels: readonly [bound: EvidenceValueLabel, next: EvidenceValueLabel];
  /** The two numbers that the check reported: the bound, and the number that violates it. */
  readonly reported: readonly [bound: number, next: number];
  readonly kinds: readonly TraceKind[];
  /**
   * `next` extracts from a trace event the number that must be in order, and `bound` the number that it is compared with. Both are used on
   * the run without the violation. Without `bound`, each number is compared with the previous one.
   */
  readonly next: (event: TraceEvent) => number | false;
  readonly bound?: (event: TraceEvent) => number | false;
  readonly isLimit?: true;
  /** Set if the two compared numbers are plain values and not timestamps. */
  readonly isPlain?: true;
}

const belowResolved = (region: RegionId, resolved: Ts, ts: Ts): Order => ({
  labels: ['resolved', 'nextWrite'],
  reported: [resolved, ts],
  kinds: ['cdc.resolved', 'raw.proposed', 'txn.commit-proposed'],
  bound: (event) => event.kind === 'cdc.resolved' && event.regions.includes(region) && event.ts,
  next: (event) =>
    (event.kind === 'raw.proposed' || event.kind === 'txn.commit-proposed') &&
    event.cluster === 'upstream' &&
    event.region === region &&
    event.ts,
});

const ORDERS: ViolationTable<Order | null> = {
  'tso-monotonic.granted-again': ([_id, _pd, _to, from, _before, last]) => ({
    labels: ['granted', 'next'],
    reported: [last, from],
    kinds: ['tso.granted'],
    next: (event) => event.kind === 'tso.granted' && event.last,
  }),
  'tso-window.bound-fell': ([_id, _pd, savedMs, _before, beforeMs]) => ({
    labels: ['saved', 'next'],
    reported: [beforeMs, savedMs],
    kinds: ['tso.window-saved'],
    next: (event) => event.kind === 'tso.window-saved' && event.savedMs,
    isPlain: true,
  }),
  'causality.earlier': ([_id, key, ts, _store, acknowledged]) => ({
    labels: ['stamped', 'nextWrite'],
    reported: [acknowledged, ts],
    kinds: ['client.acked'],
    next: (event) =>
      event.kind === 'client.acked' && event.key === key && event.op !== 'get' && event.ts > 0 && event.ts,
  }),
  'provider-order.went-back': ([_id, store, ts, [_reason, floor]]) => ({
    labels: ['granted', 'nextWrite'],
    reported: [floor, ts],
    kinds: ['raw.stamped'],
    next: (event) => event.kind === 'raw.stamped' && event.store === store && event.ts,
  }),
  'resolved-ts-safety.late-write': ([_id, region, _key, ts, _store, _publisher, resolved]) =>
    belowResolved(region, resolved, ts),
  'resolved-ts-safety.sent': ([_id, region, _store, _key, ts, _request, state]) =>
    state[0] === 'subscription.resolved' ? belowResolved(region, state[1], ts) : null,
  'sink-order.beyond-resolved': ([_id, _capture, _key, ts, span, resolved]) => ({
    labels: ['resolved', 'copied'],
    reported: [resolved, ts],
    kinds: ['puller.resolved', 'sink.wrote'],
    bound: (event) => event.kind === 'puller.resolved' && event.span === span && event.ts,
    next: (event) => event.kind === 'sink.wrote' && event.span === span && event.ts,
    isLimit: true,
  }),
  'owner-writes.went-back': ([_id, changefeed, before, checkpoint]) => ({
    labels: ['checkpoint', 'next'],
    reported: [before, checkpoint],
    kinds: ['changefeed.persisted'],
    next: (event) =>
      event.kind === 'changefeed.persisted' && event.changefeed === changefeed && event.checkpoint,
  }),
  'sink-memory.over-quota': ([_id, store, used, quota]) => ({
    labels: ['quota', 'used'],
    reported: [quota, used],
    kinds: ['cdc.sink-memory'],
    bound: () => quota,
    next: (event) => event.kind === 'cdc.sink-memory' && event.store === store && event.used,
    isLimit: true,
    isPlain: true,
  }),
};

/** Every kind of trace record that `ORDERS` reads. */
export const ORDER_CHECK_TRACE_KINDS: readonly TraceKind[] = [
  'tso.granted',
  'tso.window-saved',
  'client.acked',
  'raw.stamped',
  'raw.proposed',
  'txn.commit-proposed',
  'cdc.resolved',
  'cdc.sink-memory',
  'puller.resolved',
  'sink.wrote',
  'changefeed.persisted',
];

const orderOf = (statement: ViolationStatement): Order | null => matchViolation(ORDERS, statement) ?? null;

export const orderCheckTraceKindsFor = (statement: ViolationStatement): readonly TraceKind[] =>
  orderOf(statement)?.kinds ?? [];

export const isOrderViolation = (statement: ViolationStatement): boolean => orderOf(statement) !== null;

/** True if the violation is of a progress guarantee, which stalls a changefeed when broken. */
export const isProgressViolation = ([name]: ViolationStatement): boolean =>
  name.startsWith('resolved-ts-progress.') || name === 'store-id.outdated';

/**
 * Returns the evidence (receipt) for a violation with no wrong read, sum or row: how long a changefeed has waited, or the two numbers of an
 * ordering guarantee. Null if the violation has neither.
 */
export function orderOrProgressEvidence(
  statement: ViolationStatement,
  at: SimTime,
  frame: Frame,
  records: readonly TraceRecord[],
): ValueComparisonEvidence | null {
  const [check = ''] = statement[0].split('.');
  const { violations = 0 } = frame.checks.find(({ id }) => id === check) ?? {};
  if (isProgressViolation(statement))
    return { form: 'value', ...waitOf(frame), sign: null, holds: violations === 0 };
  const isReported = records.some(
    (record) =>
      record.at === at && record.event.kind === 'check.violated' && record.event.says[0] === statement[0],
  );
  const order = orderOf(statement);
  if (order === null) return null;
  const [bound, next, nextAt] = isReported ? [...order.reported, at] : pairNear(order, at, records);
  const displayValue = (value: number | null) =>
    value === null || order.isPlain ? value : formatShortTs(value as Ts);
  const expectedValue: EvidenceValue = { label: order.labels[0], at: null, value: displayValue(bound) };
  const observedValue: EvidenceValue = { label: order.labels[1], at: nextAt, value: displayValue(next) };
  if (bound === null || next === null) return inconclusiveEvidence(expectedValue, observedValue);
  const sign = signOf(bound, next);
  return {
    form: 'value',
    promised: expectedValue,
    found: observedValue,
    sign,
    holds: !isReported && sign !== (order.isLimit ? '<' : '>'),
  };
}

function signOf(a: number, b: number): '<' | '=' | '>' {
  if (a === b) return '=';
  return a < b ? '<' : '>';
}

/**
 * Returns the first number of an ordered sequence in the trace at or after `moment`, or else the last before it, with the bound that this
 * number had to respect.
 */
function pairNear(order: Order, moment: SimTime, records: readonly TraceRecord[]) {
  let bound: number | null = null;
  let boundAndNext: readonly [bound: number | null, next: number | null, at: SimTime | null] = [
    null,
    null,
    null,
  ];
  for (const { at, event } of records) {
    const next = order.next(event);
    if (next !== false) boundAndNext = [bound, next, at];
    if (next !== false && at >= moment) break;
    const eventBound = (order.bound ?? order.next)(event);
    if (eventBound !== false) bound = Math.max(bound ?? eventBound, eventBound);
  }
  return boundAndNext[1] === null ? ([bound, null, null] as const) : boundAndNext;
}

function waitOf({ at, outcome }: Frame): Pick<ValueComparisonEvidence, 'promised' | 'found' | 'waitUs'> {
  const { lagMs = null, overtaken } = mostLaggingDelivery(outcome.delivery, 'changefeed') ?? {};
  const formatSeconds = (us: number) => `${(us / 1e6).toFixed(1)} s`;
  const copiedUpTo =
    lagMs === null || overtaken !== undefined ? '–' : formatSeconds(Math.max(0, at - lagMs * US_PER_MS));
  return {
    promised: { label: 'now', at: null, value: formatSeconds(at) },
    found: { label: 'copiedUpTo', at: null, value: copiedUpTo },
    ...(lagMs !== null && { waitUs: lagMs * US_PER_MS }),
  };
}
