import type { ProcessId } from '../../model/ids.ts';
import type { TraceRecord } from '../../model/trace.ts';
import type { Shown } from './lookups.ts';

/** The fields that tie events together, by weight: a transaction or a key says more than a Region. */
const TIES: readonly (readonly [weight: number, ...fields: string[]])[] = [
  [16, 'startTs', 'lockTs'],
  [8, 'key', 'keys'],
  [8, 'ts', 'sourceTs'],
  [4, 'request'],
  [4, 'requestId', 'requestIds'],
  [2, 'region', 'regions', 'source', 'newRegion'],
  [2, 'span', 'table', 'view', 'views'],
];

const KEYS = ['key', 'keys'];
const STAMPS = ['startTs', 'lockTs', 'ts', 'sourceTs'];
const REGIONS = ['region', 'regions', 'source', 'target', 'newRegion'];

/** An event of the rule's step gives way only to one of the harmed key, timestamp or transaction. */
export const OF_STEP = 7;

/** Of these, the newest matters, whoever it happened to. */
const HANDOVERS: readonly string[] = [
  'raft.role-changed',
  'pd.elected',
  'owner.elected',
  'region.merge-committed',
];

function valuesOf(event: TraceRecord['event'], fields: readonly string[]): unknown[] {
  return fields.flatMap((field) => (event as Record<string, unknown>)[field] || []);
}

/** The processes that an event happens to. The first is its lane. */
export function processesOf({ by, event }: Pick<Shown, 'by' | 'event'>): readonly ProcessId[] {
  if (event.kind !== 'fault.began') return [by === '' && 'process' in event ? event.process : by];
  const [name, first, second] = event.says;
  if (name === 'fault.zone-cut-off') return [];
  return (name.startsWith('fault.link-') ? [first, String(second)] : [first]).filter(
    (end) => !end.startsWith('az:'),
  );
}

/** Scores how much an event has to do with the key, transaction and Region that were harmed, and with the process that consulted the rule. */
export function relevanceTo(evidence: readonly Shown[], actor: ProcessId): (record: Shown) => number {
  const harmed = TIES.map(([weight, ...fields]) => {
    // An event about many keys or Regions does not say which was harmed.
    const named = evidence
      .flatMap(({ event }) => fields.map((field) => valuesOf(event, [field])))
      .filter(({ length }) => length === 1);
    return { weight, fields, values: new Set(named.flat()) };
  });
  const stores = evidence.map(({ by }) => by).filter((by) => by.startsWith('store-'));
  return (record) => {
    if (record.event.kind === 'fault.began')
      return Number(processesOf(record).some((end) => end === actor || stores.includes(end)));
    const isActors = !HANDOVERS.includes(record.event.kind) && processesOf(record).includes(actor);
    return harmed
      .filter(({ fields, values }) => valuesOf(record.event, fields).some((value) => values.has(value)))
      .reduce((sum, { weight }) => sum + weight, Number(isActors));
  };
}

/** Whether an event is about other keys or Regions than the harm, and has no transaction or timestamp in common with it. */
export function elsewhereThan(
  evidence: readonly Shown[],
  past: readonly TraceRecord[],
): (record: Shown) => boolean {
  const harmed = (fields: readonly string[]) => {
    const lists = evidence.flatMap(({ event }) => fields.map((field) => valuesOf(event, [field])));
    return new Set(lists.filter(({ length }) => length === 1).flat());
  };
  const [keys, stamps, regions] = [harmed(KEYS), harmed(STAMPS), harmed(REGIONS)];
  // A split or a merge has moved the key from one Region to another.
  for (const { event } of past.toReversed()) {
    const both = event.kind.startsWith('region.') ? valuesOf(event, REGIONS) : [];
    if (both.some((region) => regions.has(region))) for (const region of both) regions.add(region);
  }
  const differs = (values: readonly unknown[], own: ReadonlySet<unknown>) =>
    values.length > 0 && own.size > 0 && !values.some((value) => own.has(value));
  return ({ event }) =>
    !valuesOf(event, STAMPS).some((value) => stamps.has(value)) &&
    !valuesOf(event, KEYS).some((value) => keys.has(value)) &&
    (differs(valuesOf(event, KEYS), keys) || differs(valuesOf(event, REGIONS), regions));
}

/** Most events of these kinds are routine. */
export function isTurningPoint({ at, by, event }: Shown): boolean {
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
