import type { EntityRef, Inspection, InspectionFact } from '../../model/frame.ts';
import type { Phrase } from '../../model/words/index.ts';
import { formatDuration, formatInstant } from '../../model/time.ts';
import type { Ts } from '../../model/ts.ts';
import { formatTs, physicalMs, TS_ZERO } from '../../model/ts.ts';
import { changefeedRows, frameOf } from './frame.ts';
import { familyOf, flightSeq, labelOf } from '../servers/flights.ts';
import { fact, label, offer, verbatim, yesOrNo } from './inspection.ts';
import { standingFacts, storeActions } from './inspect-store.ts';
import { inspectPeer, inspectRegion } from './inspect-region.ts';
import { raftBatchOf, raftMessageFacts } from './inspect-message.ts';
import { rowFacts, rowsOf } from './inspect-rows.ts';
import { storeProcess, isStore, storeActor } from '../servers/stores.ts';
import type { Run } from '../run/run.ts';
import { captureActor } from '../servers/captures.ts';
import { clientActor } from '../servers/clients.ts';
import { etcdRow } from '../servers/etcd.ts';
import { etcdInside, pdOf } from '../servers/pd.ts';
import { brokerFacts, objectStoreFacts, sqlServerFacts, undoFacts } from './inspect-target.ts';
import type { Delivery } from '../../sim/item.ts';
import type { Process } from '../../sim/process.ts';
import type { World } from '../../sim/world.ts';

/** Full detail of one thing; null when there is no such thing (any more). */
export function inspect(ref: EntityRef, run: Run): Inspection | null {
  const colon = ref.indexOf(':');
  const kind = ref.slice(0, colon);
  const name = ref.slice(colon + 1);
  switch (kind) {
    case 'region':
      return inspectRegion(Number(name), run);
    case 'peer': {
      const [region, store] = name.split('@');
      return inspectPeer(Number(region), Number(store), run);
    }
    case 'store':
      return inspectProcess(storeProcess(Number(name)), ref, run);
    case 'process':
    case 'capture':
      return inspectProcess(name, ref, run);
    case 'changefeed':
      return inspectChangefeed(name, run);
    case 'message':
      return inspectMessage(Number(name), run);
    default:
      return null;
  }
}

/* ---- processes ------------------------------------------------------------------------------------------- */

function inspectProcess(id: string, ref: EntityRef, run: Run): Inspection | null {
  const { world } = run;
  if (!world.hasProcess(id)) return null;
  const process = world.process(id);
  const { health, az, incarnation, kind, cluster } = process;
  const facts: InspectionFact[] = [
    fact('process', 'health', label(health)),
    fact('process', 'zone', az),
    fact('process', 'starts', incarnation),
    fact('process', 'wallClock', offset(world.wallOffsetUs(process)), 'clock skew'),
  ];
  if (process.fsyncUs !== null)
    facts.push(fact('disk', 'lastFsync', formatDuration(process.fsyncUs), 'fsync'));
  if (process.disk.depth > 0) facts.push(fact('disk', 'writesWaiting', process.disk.depth));
  for (const [lane, { depth, asideDepth }] of process.lanes)
    facts.push(fact('lanes', verbatim(lane), ['inspect.lane', depth, asideDepth]));
  if (process.held.length > 0) facts.push(fact('process', 'heldWhilePaused', process.held.length));
  facts.push(...serverFacts(process, run));
  const store = isStore(process) ? storeActor(process).view(world.now).store.id : null;
  const name = store === null ? id : `store ${store}`;
  const actions = [
    offer(`kill ${name}`, { do: 'kill', process: id }, run),
    offer(`restart ${name}`, { do: 'restart', process: id }, run),
    offer(`pause ${name}`, { do: 'pause', process: id }, run),
    offer(`resume ${name}`, { do: 'resume', process: id }, run),
    ...(store !== null && cluster === 'upstream' ? storeActions(store, run) : []),
  ];
  if (kind === 'pd' && cluster === 'upstream')
    actions.push(offer('make the leader of PD resign', { do: 'resignPd' }, run));
  if (kind === 'capture' && captureActor(process).view().capture.owner)
    actions.push(offer('make the owner resign', { do: 'resignOwner' }, run));
  return {
    ref,
    title: store === null ? id : `Store ${store}`,
    subtitle: ['inspect.process', kind, cluster, label(health)],
    facts,
    log: null,
    actions,
  };
}

/** How far a store's clock or cache stands behind (or ahead of) what PD would grant now, by the physical parts. */
function behind(clockTs: Ts, run: Run): string {
  const pdTs = pdOf(run.world).view().tso;
  if (clockTs === TS_ZERO || pdTs === TS_ZERO) return '—';
  return `${physicalMs(pdTs) - physicalMs(clockTs)} ms`;
}

function serverFacts(process: Process, run: Run): InspectionFact[] {
  const { world } = run;
  if (isStore(process)) {
    const { store } = storeActor(process).view(world.now);
    return [
      ...standingFacts(process, run),
      fact('disk', 'slowScore', store.slowScore),
      fact('store', 'peers', store.peers, 'peer'),
      fact('store', 'leaders', process.health === 'down' ? 0 : store.leaders, 'leader'),
      fact('store', 'diskQueue', store.raftLogQueue),
      fact('store', 'applyQueue', store.applyQueue, 'applied'),
      fact('store', 'cdcQueue', store.cdcQueue, 'endpoint'),
      fact('timestamps', 'next', formatTs(store.clockTs), 'causal timestamp'),
      fact('timestamps', 'behindPd', behind(store.clockTs, run), 'causal timestamp'),
      fact('timestamps', 'leftInTheCache', store.tsCached, 'CausalTsProvider'),
      fact('writes', 'prePropose', store.preProposeUs === null ? '—' : formatDuration(store.preProposeUs)),
    ];
  }
  switch (process.kind) {
    case 'recovery-tool':
      return undoFacts(process);
    case 'pd': {
      const row = pdOf(world, process.id).view();
      return [
        fact('tso', 'leader', yesOrNo(row.leader), 'leader'),
        fact('tso', 'lastGranted', formatTs(row.tso), 'TSO'),
        fact('tso', 'durableUpTo', `${row.savedMs} ms`, 'TSO window'),
        ...etcdFacts(process, world),
        ...row.operators.map((says, i) => fact('operators', verbatim(i + 1), says, 'operator')),
        ...(row.leader
          ? pdOf(world, process.id)
              .service.idle(world.now)
              .map(([name, why]) => fact('nothingToDo', verbatim(name), why))
          : []),
      ];
    }
    case 'etcd': {
      const row = etcdRow(world);
      return row === null
        ? []
        : [
            fact('etcd', 'revision', row.revision),
            fact('etcd', 'leases', row.leases, 'lease'),
            fact('election', 'owner', row.owner ?? label('nobody'), 'owner'),
            fact('election', 'leaseLeft', formatDuration(row.ownerLeaseLeftUs), 'lease'),
          ];
    }
    case 'capture':
      return captureFacts(process);
    case 'broker':
      return brokerFacts(process);
    case 'object-store':
      return objectStoreFacts(process);
    case 'sql-server':
      return sqlServerFacts(process);
    case 'client': {
      const client = clientActor(process);
      const totals = client.totals();
      return [
        ...TOTALS.map((name) => fact('operations', name, totals[name])),
        ...client.view().map(({ id, says }) => fact('workloads', verbatim(id), says)),
      ];
    }
    case 'consumer':
      return consumerFacts(process, run);
    case 'stream-meta':
    case 'stream-compute':
    case 'stream-frontend':
      return streamFacts(process, run);
    default:
      return [];
  }
}

function consumerFacts({ id }: Process, run: Run): InspectionFact[] {
  const reader = frameOf(run).targets.find((target) => target.reader?.process === id)?.reader;
  if (reader === undefined || reader === null) return [];
  return [
    fact('data', 'rows', reader.rows),
    fact('data', 'duplicates', reader.repeated),
    fact('data', 'outOfOrder', reader.backwards),
  ];
}

/** A compute node shows the views that it runs, the coordinator where each view runs, the front end its statement. */
function streamFacts({ id, kind }: Process, run: Run): InspectionFact[] {
  const row = frameOf(run).streams.find(({ processes }) => processes.some((each) => each.id === id));
  if (row === undefined) return [];
  if (kind === 'stream-frontend') return [fact('process', 'statement', row.running || label('none'))];
  if (kind === 'stream-meta')
    return row.views.map(({ name, process }) => fact('views', verbatim(name), process));
  return row.views
    .filter(({ process }) => process === id)
    .map(({ name, sql }) => fact('views', verbatim(name), sql));
}

/** Of the member of etcd inside a member of PD. */
function etcdFacts({ id, health }: Process, world: World): InspectionFact[] {
  const etcd = etcdInside(world, id);
  if (etcd === null || health === 'down') return [];
  return [
    fact('etcd', 'leader', etcd.leader === '' ? label('nobody') : etcd.leader, 'leader'),
    fact('etcd', 'revision', etcd.revision, 'etcd'),
  ];
}

const TOTALS = ['issued', 'acked', 'failed', 'unknown', 'inFlight'] as const;

function captureFacts(process: Process): InspectionFact[] {
  const { capture } = captureActor(process).view();
  if (process.health === 'down') return [];
  const facts = [
    fact('capture', 'identity', capture.capture === '' ? label('notRegistered') : capture.capture, 'capture'),
    fact('capture', 'owner', yesOrNo(capture.owner), 'owner'),
    fact('capture', 'sorterRows', capture.sorterDepth, 'sorter'),
    fact('capture', 'sorterGate', formatTs(capture.gateTs), 'resolved ts'),
    fact('capture', 'sinkInFlight', capture.sinkInFlight, 'sink'),
    fact('capture', 'rowsPerSecond', capture.eventsPerS),
  ];
  for (const span of capture.spans) {
    const group = verbatim(`${span.changefeed} ${span.span}`);
    facts.push(
      fact(group, 'state', span.tableState, 'replication set'),
      fact(
        group,
        'regionsInitialized',
        ['inspect.part-of', span.regionsInitialized, span.regions],
        'INITIALIZED',
      ),
      fact(group, 'resolvedTs', formatTs(span.resolvedTs), 'resolved ts'),
      fact(group, 'checkpoint', formatTs(span.checkpointTs), 'checkpointTs'),
    );
  }
  return facts;
}

/* ---- changefeeds and messages -------------------------------------------------------------------------------- */

function inspectChangefeed(id: string, run: Run): Inspection | null {
  const row = changefeedRows(run).find((each) => each.id === id);
  if (row === undefined) return null;
  const lag = (us: number | null): string => (us === null ? '—' : formatDuration(us));
  const facts = [
    fact('changefeed', 'state', row.state),
    fact('changefeed', 'checkpoint', formatTs(row.checkpointTs), 'checkpointTs'),
    fact('changefeed', 'checkpointLag', lag(row.checkpointLagUs), 'checkpoint lag'),
    fact('changefeed', 'resolvedTs', formatTs(row.resolvedTs), 'resolved ts'),
    fact('changefeed', 'resolvedTsLag', lag(row.resolvedLagUs), 'resolved ts'),
    ...row.heldBy.map((held, i) => fact('heldBy', verbatim(i + 1), held)),
    ...row.spans.map(({ span, state, primary, checkpointTs }) =>
      fact('spans', verbatim(span), ['inspect.span', state, primary, formatTs(checkpointTs)], 'span'),
    ),
  ];
  return {
    ref: `changefeed:${id}`,
    title: `Changefeed ${id}`,
    // What holds it stands below, cause by cause.
    subtitle: ['inspect.changefeed', row.state, row.spans.length],
    facts,
    log: null,
    actions: [offer('make the owner resign', { do: 'resignOwner' }, run)],
  };
}

function inspectMessage(id: number, run: Run): Inspection | null {
  const { world } = run;
  const seq = flightSeq(id);
  const flight = world.flight(seq);
  if (flight === null) return null;
  const { from, to, message, sentAt, dueAt, cause } = flight;
  const facts = [
    fact('message', 'number', seq),
    fact('message', 'kind', message.kind),
    fact('message', 'family', familyOf(flight, world)),
    fact('message', 'size', ['inspect.bytes', message.bytes]),
    fact('way', 'sent', formatInstant(sentAt)),
    fact('way', 'due', formatInstant(dueAt)),
    fact('way', 'left', formatDuration(Math.max(0, dueAt - world.now))),
    fact('way', 'arrives', arrives(flight, world)),
    fact('cause', 'sentDuring', ['inspect.item', cause]),
  ];
  const batch = raftBatchOf(message);
  if (batch !== null) facts.push(...raftMessageFacts(batch));
  const rows = rowsOf(message);
  if (rows !== null) facts.push(...rowFacts(rows));
  for (const [name, value] of Object.entries(message)) {
    if (name === 'kind' || name === 'bytes' || value === undefined || batch !== null) continue;
    if (rows !== null && (name === 'rows' || name === 'txns')) continue;
    facts.push(fact('content', verbatim(name), short(value)));
  }
  return {
    ref: `message:${id}`,
    title: labelOf(message),
    subtitle: `${from} → ${to}`,
    facts,
    log: null,
    actions: [],
  };
}

function arrives(flight: Delivery, world: World): Phrase {
  if (flight.fate !== 'arrives') return label('getsLost');
  return world.doomed(flight) ? label('cannotArrive') : label('yes');
}

const CONTENT_CHARS_MAX = 200;

function short(value: unknown): string {
  const text = typeof value === 'string' ? value : JSON.stringify(value);
  return text.length > CONTENT_CHARS_MAX ? `${text.slice(0, CONTENT_CHARS_MAX)}…` : text;
}

function offset(us: number): Phrase {
  return us === 0 ? label('clockRight') : ['inspect.clock-offset', formatDuration(Math.abs(us)), us > 0];
}
