import { targetsOf } from '../../model/fault-targets.ts';
import type { ProcessId } from '../../model/ids.ts';
import type { TraceRecord } from '../../model/trace.ts';
import type { ExplainingRecord } from './evidence-finders.ts';

/** The fields that relate two events, with their weights: a shared transaction or key counts more than a shared Region. */
const FIELD_WEIGHTS: readonly (readonly [weight: number, ...fields: string[]])[] = [
  [16, 'startTs', 'lockTs'],
  [8, 'key', 'keys'],
  [8, 'ts', 'sourceTs'],
  [4, 'request'],
  [4, 'requestId', 'requestIds'],
  [2, 'region', 'regions', 'source', 'newRegion'],
  [2, 'span', 'table', 'view', 'views'],
];

const KEY_FIELDS = ['key', 'keys'];
const TIMESTAMP_FIELDS = ['startTs', 'lockTs', 'ts', 'sourceTs'];
const REGIONS = ['region', 'regions', 'source', 'target', 'newRegion'];

/**
 * The relevance bonus for an event of the step at which the disabled rule matters. It is less than the weight of a shared key, timestamp or
 * transaction.
 */
export const DECISIVE_STEP_SCORE_BONUS = 7;

/**
 * Events that hand a role over: changes of leadership, and merges. When these are ranked for a violation's explanation, the newest matters
 * on any process, so the process that checked the disabled rule gets no bonus.
 */
const HANDOVER_KINDS: readonly string[] = [
  'raft.role-changed',
  'pd.elected',
  'owner.elected',
  'region.merge-committed',
];

function valuesOf(event: TraceRecord['event'], fields: readonly string[]): unknown[] {
  return fields.flatMap((field) => (event as Record<string, unknown>)[field] || []);
}

/** Returns the processes that an event happens to. By default the event is drawn on the lane of the first. */
export function processesAffectedBy({
  by,
  event,
}: Pick<ExplainingRecord, 'by' | 'event'>): readonly ProcessId[] {
  if (event.kind !== 'fault.began') return [by === '' && 'process' in event ? event.process : by];
  return targetsOf(event.says).processes;
}

/**
 * Returns a function that scores an event's relevance to a violation: whether it shares a key, transaction or Region with the events in
 * `evidence`, or concerns `actor`, the process that checked the disabled rule.
 */
export function eventRelevanceScorer(
  evidence: readonly ExplainingRecord[],
  actor: ProcessId,
): (record: ExplainingRecord) => number {
  const weightedEvidence = FIELD_WEIGHTS.map(([weight, ...fields]) => {
    // Use only fields with a single value: an event about many keys or Regions does not tell which of them the violation is about.
    const evidenceValues = evidence
      .flatMap(({ event }) => fields.map((field) => valuesOf(event, [field])))
      .filter(({ length }) => length === 1);
    return { weight, fields, values: new Set(evidenceValues.flat()) };
  });
  const stores = evidence.map(({ by }) => by).filter((by) => by.startsWith('store-'));
  return (record) => {
    if (record.event.kind === 'fault.began')
      return Number(processesAffectedBy(record).some((end) => end === actor || stores.includes(end)));
    const affectsActor =
      !HANDOVER_KINDS.includes(record.event.kind) && processesAffectedBy(record).includes(actor);
    return weightedEvidence
      .filter(({ fields, values }) => valuesOf(record.event, fields).some((value) => values.has(value)))
      .reduce((sum, { weight }) => sum + weight, Number(affectsActor));
  };
}

/** Returns a test that is true for an event about other keys or Regions than `evidence`, with no transaction or timestamp in common. */
export function unrelatedEventPredicate(
  evidence: readonly ExplainingRecord[],
  past: readonly TraceRecord[],
): (record: ExplainingRecord) => boolean {
  const evidenceValuesOf = (fields: readonly string[]) => {
    const valueLists = evidence.flatMap(({ event }) => fields.map((field) => valuesOf(event, [field])));
    return new Set(valueLists.filter(({ length }) => length === 1).flat());
  };
  const [keys, stamps, regions] = [
    evidenceValuesOf(KEY_FIELDS),
    evidenceValuesOf(TIMESTAMP_FIELDS),
    evidenceValuesOf(REGIONS),
  ];
  // A split or a merge may have moved the key between Regions, so both Regions count as related.
  for (const { event } of past.toReversed()) {
    const eventRegions = event.kind.startsWith('region.') ? valuesOf(event, REGIONS) : [];
    if (eventRegions.some((region) => regions.has(region)))
      for (const region of eventRegions) regions.add(region);
  }
  const differs = (values: readonly unknown[], own: ReadonlySet<unknown>) =>
    values.length > 0 && own.size > 0 && !values.some((value) => own.has(value));
  return ({ event }) =>
    !valuesOf(event, TIMESTAMP_FIELDS).some((value) => stamps.has(value)) &&
    !valuesOf(event, KEY_FIELDS).some((value) => keys.has(value)) &&
    (differs(valuesOf(event, KEY_FIELDS), keys) || differs(valuesOf(event, REGIONS), regions));
}

/**
 * False for routine events that the explanation of a violation should not show, such as a peer becoming a follower, or a process's first
 * start.
 */
export function isNotableEvent({ at, by, event }: ExplainingRecord): boolean {
  switch (event.kind) {
    case 'raft.role-changed':
      return event.role === 'leader' && !by.startsWith('r-');
    case 'process.started':
      return at > 0;
    case 'process.crashed':
      return !event.process.startsWith('consumer-');
    case 'region.updated':
      return event.reason === 'split';
    case 'span.table-state':
      return event.state === 'Replicating';
    case 'quorum.answered':
      return event.what === 'vote' && event.asker !== event.store;
    default:
      return true;
  }
}
