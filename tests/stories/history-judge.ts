import { must } from '../../src/base/assert.ts';
import { isDeepEqual } from '../../src/base/deep-equal.ts';
import { startRun } from '../../src/engine/run/start.ts';
import { isStore, storeActor } from '../../src/engine/servers/stores.ts';
import type { RunRules } from '../../src/model/config.ts';
import { VIOLATION_GRACE_US, type ForkExplanation } from '../../src/model/fork.ts';
import type {
  RaceDiagramBar,
  RaceDiagramBarOf,
  DifferenceWithRuleOn,
  RaceDiagramData,
  RaceStateId,
} from '../../src/model/race-diagram.ts';
import type { SimTime } from '../../src/model/time.ts';
import type { TraceKind, TraceRecord } from '../../src/model/trace.ts';
import type { ScenarioDoc } from '../../src/scenario/document/document.ts';
import type { Delivery } from '../../src/sim/item.ts';

/** Judges a history by a plain run of its document. It shares no code with `engine/fork`. */

const CRASH = 'process.crashed';
const ROLE: readonly TraceKind[] = ['raft.role-changed', 'region.destroyed', CRASH];
const RELEASE: readonly TraceKind[] = ['txn.commit-proposed', 'txn.rollback-proposed', 'txn.unlocked'];
const FEED_ENDS: readonly TraceKind[] = ['cdc.error', 'cdc.unsubscribed', CRASH];

/** The records that end a state, if they concern the same thing. */
const ENDS: Readonly<Record<Exclude<RaceStateId, 'lease'>, readonly TraceKind[]>> = {
  leads: ROLE,
  asks: ROLE,
  uncommitted: [...ROLE, 'raft.committed'],
  'leads-pd': ['pd.stepped-down', CRASH],
  owner: ['capture.session-lost', CRASH],
  replicates: ['span.table-state', CRASH],
  session: ['etcd.lease-expired'],
  down: ['process.started'],
  frozen: ['process.resumed', CRASH],
  fault: ['fault.healed'],
  splitting: ['region.updated', CRASH],
  merging: ['region.merge-rolled-back', 'region.destroyed', 'region.merge-prepared'],
  merged: ['region.destroyed'],
  'no-replica': ['region.updated'],
  snapshot: ['raft.snapshot-applied', CRASH],
  scans: ['cdc.initialized', ...FEED_ENDS],
  subscription: FEED_ENDS,
  closed: [CRASH],
  'not-copied': ['raw.proposed', 'txn.commit-proposed', 'sql.committed', 'queue.appended', 'storage.put'],
  'not-sent': ['cdc.sent'],
  stamped: ['raw.proposed', 'raw.refused', CRASH],
  request: ['client.acked', 'client.failed', 'client.unknown'],
  lock: [...RELEASE, 'txn.locks-lost', CRASH],
  'lost-lock': [...RELEASE, 'txn.committed', 'txn.aborted', 'txn.unknown'],
};

/** Another process may end these: a new leader, a target, or the fault's healing. */
const ENDED_ELSEWHERE: readonly RaceStateId[] = ['fault', 'not-copied', 'not-sent', 'lock', 'lost-lock'];

interface Observed {
  readonly records: readonly TraceRecord[];
  readonly deliveries: readonly (Delivery & { readonly arrivedAt: SimTime })[];
  /** By `lane region`, until when the store's status promised a lease, after each of its steps. */
  readonly leases: ReadonlyMap<string, readonly { readonly at: SimTime; readonly until: SimTime }[]>;
}

/** Runs a document up to `end`. With `rule`, that is switched on at `onFrom`. */
function observe(
  scenario: ScenarioDoc,
  { bars }: RaceDiagramData,
  end: SimTime,
  rule = '',
  onFrom = Infinity,
): Observed {
  let now = () => 0;
  const rules: RunRules =
    rule === '' ? scenario.rules : { ...scenario.rules, switch: { rule, consult: () => now() >= onFrom } };
  const started = startRun({ ...scenario, rules, stopOnViolation: false }, false);
  const run = must(started.ok ? started.value : null, 'a run');
  const { world } = run;
  now = () => world.now;
  const leased = bars.filter((bar) => bar.state === 'lease');
  const records: TraceRecord[] = [];
  const deliveries: Observed['deliveries'][number][] = [];
  const leases = new Map<string, { at: SimTime; until: SimTime }[]>();
  let [next, handled] = [world.nextItem(), world.handled];
  run.observe({ onRecord: (record) => records.push(record) });
  run.observe({
    onStep: () => {
      if (next?.type === 'deliver' && world.handled > handled)
        deliveries.push({ ...next, arrivedAt: world.now });
      [next, handled] = [world.nextItem(), world.handled];
      for (const { lane, event } of leased) {
        const process = world.process(lane);
        const peers =
          isStore(process) && process.health !== 'down' ? storeActor(process).status(world.now).peers : [];
        const until = peers.find(({ region }) => region === event.region)?.leaseUntil ?? 0;
        const known = leases.get(`${lane} ${event.region}`) ?? [];
        if (known.at(-1)?.until !== until)
          leases.set(`${lane} ${event.region}`, [...known, { at: world.now, until }]);
      }
    },
  });
  run.advance(end, Infinity);
  return { records, deliveries, leases };
}

const fieldsOf = (event: object) => event as Readonly<Record<string, unknown>>;

/** The process that a record is about. */
function subjectOf({ by, event }: TraceRecord): unknown {
  if (event.kind === 'raft.snapshot-sent') return `store-${event.to}`;
  return event.kind === 'etcd.lease-expired' ? event.owner : (fieldsOf(event)['process'] ?? by);
}

function isEndOf(bar: Exclude<RaceDiagramBar, RaceDiagramBarOf<'lease'>>, record: TraceRecord): boolean {
  const [own, other] = [fieldsOf(bar.event), fieldsOf(record.event)];
  const agrees = (field: string) => !(field in own && field in other) || own[field] === other[field];
  const { kind } = record.event;
  if (!ENDS[bar.state].includes(kind)) return false;
  if (kind === CRASH || kind === 'txn.locks-lost')
    return (
      subjectOf(record) === bar.lane && agrees('region') && (bar.state !== 'lock' || own['kept'] === 'memory')
    );
  if (bar.state === 'not-copied')
    return 'tss' in record.event
      ? record.event.keys.some((key, i) => key === own['key'] && (other['tss'] as number[])[i] === own['ts'])
      : agrees('key') && other['sourceTs'] === own['ts'];
  if (ENDED_ELSEWHERE.includes(bar.state))
    return ['id', 'key', bar.state === 'not-sent' ? 'ts' : 'startTs'].every(agrees);
  if (kind === 'raft.committed' && !agrees('term')) return false;
  if (bar.state === 'splitting' && other['reason'] !== 'split') return false;
  return (
    subjectOf(record) === bar.lane && ['region', 'requestId', 'request', 'span', 'changefeed'].every(agrees)
  );
}

function falseInBar(
  bar: Exclude<RaceDiagramBar, RaceDiagramBarOf<'lease'>>,
  { records }: Observed,
  end: SimTime,
): string | null {
  const isLoss = (record: TraceRecord) => [CRASH, 'txn.locks-lost'].includes(record.event.kind);
  const first = records.find(
    (record) =>
      record.at === bar.from &&
      (bar.state === 'lost-lock' ? isLoss(record) : isDeepEqual(record.event, bar.event)),
  );
  if (first === undefined) return 'has no record that begins it';
  const named = bar.state === 'fault' ? (['', ...bar.event.says] as unknown[]) : [subjectOf(first)];
  if (!named.includes(bar.lane)) return 'is on the wrong lane';
  const last = records.find((record) => record.n > first.n && isEndOf(bar, record));
  // What comes in the instant of the harm, but after it, is no part of the history.
  if ((last?.at ?? end) !== (bar.to ?? end)) return `ends at ${last?.at}`;
  const during = records.filter(({ at, by }) => by === bar.lane && bar.from < at && at < (bar.to ?? end));
  const isSilent = during.every(({ event }) => event.kind.startsWith('net.'));
  return (bar.state === 'down' || bar.state === 'frozen') && !isSilent ? 'is not silent' : null;
}

function falseInLease(
  { lane, event, from, to }: RaceDiagramBarOf<'lease'>,
  { leases }: Observed,
  end: SimTime,
): string | null {
  const changes = leases.get(`${lane} ${event.region}`) ?? [];
  const holds = (at: SimTime) => (changes.findLast((each) => each.at <= at)?.until ?? 0) > at;
  const inside = changes.flatMap(({ at }) => [at - 1, at]).filter((at) => from <= at && at < (to ?? end));
  if (![from, ...inside, (to ?? end) - 1].every(holds)) return 'has a gap';
  return holds(from - 1) || (to !== null && holds(to)) ? 'is too short' : null;
}

const falseIn = (bar: RaceDiagramBar, seen: Observed, end: SimTime) =>
  bar.state === 'lease' ? falseInLease(bar, seen, end) : falseInBar(bar, seen, end);

/** What a store does as a leader, or by its lease, lies on such a bar if it has any. */
function uncovered({ bars }: RaceDiagramData, { records }: Observed, end: SimTime): string[] {
  const since = Math.min(...bars.map(({ from }) => from).filter((from) => from > 0));
  return records.flatMap(({ at, by, event }) => {
    const state = { 'raft.lease-read': 'lease', 'raw.proposed': 'leads' }[event.kind as string];
    const own = bars.filter(
      (bar) =>
        bar.state === state && bar.lane === by && fieldsOf(bar.event)['region'] === fieldsOf(event)['region'],
    );
    const isLater = own.some(({ from }) => from <= at) && at >= since && at < end;
    const isCovered = own.some(({ from, to }) => from <= at && at <= (to ?? end));
    return isLater && !isCovered ? `${by}: ${event.kind} at ${at} has no bar` : [];
  });
}

/** Whatever a history shows that its run, up to the harm at `end`, does not have. */
export function falsehoodsIn(scenario: ScenarioDoc, history: RaceDiagramData, end: SimTime): string[] {
  const seen = observe(scenario, history, end);
  const bars = history.bars.flatMap((bar) => {
    const wrong = falseIn(bar, seen, end);
    return wrong === null ? [] : `${bar.lane}: ${bar.state} from ${bar.from} to ${bar.to} ${wrong}`;
  });
  const flights = history.flights.flatMap(({ kind, from, to, sentAt, at }) => {
    const delivery = seen.deliveries.find((each) =>
      isDeepEqual(
        [each.message.kind, each.from, each.to, each.sentAt, each.arrivedAt],
        [kind, from, to, sentAt, at],
      ),
    );
    const isLost = seen.records.some(
      (each) =>
        each.item === delivery?.seq &&
        each.at === at &&
        (each.event.kind === 'net.dropped' || each.event.kind === 'net.waiting') &&
        each.event.to === to,
    );
    return delivery === undefined || isLost ? `${kind} from ${from} did not reach ${to} at ${at}` : [];
  });
  return [...bars, ...flights, ...uncovered(history, seen, end)];
}

/** These fields depend on the timing, so they may differ in the same event of another run. */
const INCIDENTAL = ['index', 'digest', 'request', 'requestId', 'requestIds', 'regions', 'count'];

function beginsAgain(
  bar: RaceDiagramBar,
  { records, leases }: Observed,
  from: SimTime,
  to: SimTime,
): boolean {
  const isInside = ({ at }: { readonly at: SimTime }) => from <= at && at <= to;
  if (bar.state === 'lease')
    return must(leases.get(`${bar.lane} ${bar.event.region}`), 'the leases').some(
      (each, i, all) => isInside(each) && each.until > each.at && (all[i - 1]?.until ?? 0) <= each.at,
    );
  const isAlike = ({ event }: TraceRecord) =>
    ['kind', 'region', 'role', 'span', 'state'].every(
      (field) => fieldsOf(event)[field] === fieldsOf(bar.event)[field],
    );
  return records.some((record) => record.by === bar.lane && isInside(record) && isAlike(record));
}

/** Lists the claims of a history's green strip that are false in the run with the rule from its step on. */
export function falseDifferencesIn(
  scenario: ScenarioDoc,
  rule: string,
  { cards, origin }: ForkExplanation,
  history: RaceDiagramData,
): DifferenceWithRuleOn[] {
  if (history.differences.length === 0) return [];
  const stepAt = must(
    cards.find(({ isStep }) => isStep),
    'the step',
  ).at;
  const end = origin.at + VIOLATION_GRACE_US;
  const saved = observe(scenario, history, end, rule, stepAt);
  const holds = (each: DifferenceWithRuleOn): boolean => {
    if (each.is === 'event')
      return saved.records.some(
        ({ at, event }) => at === each.at && at >= stepAt && isDeepEqual(event, each.event),
      );
    if (each.is === 'end' || each.is === 'no-bar') {
      const bar = must(history.bars[each.bar], 'the bar');
      if (each.is === 'no-bar') return !beginsAgain(bar, saved, stepAt, origin.at);
      return each.at < (bar.to ?? Infinity) && falseIn({ ...bar, to: each.at }, saved, end) === null;
    }
    const { process, events } = must(cards[each.card], 'the card');
    const own = fieldsOf(must(events[0], 'its event'));
    const later = saved.records
      .filter(({ at, by }) => at >= stepAt && by === process)
      .map(({ event }) => event);
    if (each.is === 'no-answer')
      return !later.some(
        (event) => ENDS.request.includes(event.kind) && fieldsOf(event)['request'] === own['request'],
      );
    const fields = Object.keys(own).filter((field) => !INCIDENTAL.includes(field));
    return !later.some((event) => fields.every((field) => isDeepEqual(fieldsOf(event)[field], own[field])));
  };
  return history.differences.filter((each) => !holds(each));
}
