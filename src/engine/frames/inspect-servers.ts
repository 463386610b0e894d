import { nameOfSpan } from '../../model/catalogue.ts';
import type { InspectionFact } from '../../model/inspection.ts';
import { formatDuration, US_PER_MS } from '../../model/time.ts';
import { TS_ZERO } from '../../model/ts.ts';
import type { Process } from '../../sim/process.ts';
import type { World } from '../../sim/world.ts';
import { readerFacts } from '../reads/index.ts';
import type { Run } from '../run/run.ts';
import { captureActor } from '../servers/captures.ts';
import { clientActor } from '../servers/clients.ts';
import { etcdRow } from '../servers/etcd.ts';
import { embeddedEtcd, pdOf } from '../servers/pd.ts';
import { frameOf, sqlTablesRowOf } from './frame.ts';
import { inspectorFact, inspectorLabel, untranslatedText, yesOrNo } from './inspection.ts';
import { isReadClient } from '../../model/reads.ts';

const TOTAL_FIELDS = ['issued', 'acked', 'failed', 'unknown', 'inFlight'] as const;

export function clientFacts(process: Process, run: Run): InspectionFact[] {
  const client = clientActor(process);
  const totals = client.totals();
  return [
    ...(isReadClient(process.id) ? readerFacts(process, run) : []),
    ...TOTAL_FIELDS.map((name) => inspectorFact('operations', name, totals[name])),
    ...client.status().map(({ id, says }) => inspectorFact('workloads', untranslatedText(id), says)),
  ];
}

export function pdFacts(process: Process, { world }: Run): InspectionFact[] {
  const row = pdOf(world, process.id).status();
  return [
    inspectorFact('tso', 'leader', yesOrNo(row.leader), 'leader'),
    inspectorFact('tso', 'lastGranted', ['inspect.ts', row.tso], 'TSO'),
    inspectorFact('tso', 'durableUpTo', `${row.savedMs} ms`, 'TSO window'),
    ...embeddedEtcdFacts(process, world),
    ...gcFacts(process, world),
    ...row.operators.map((statement, i) =>
      inspectorFact('operators', untranslatedText(i + 1), statement, 'operator'),
    ),
    ...(row.leader
      ? pdOf(world, process.id)
          .state.idle(world.now)
          .map(([name, why]) => inspectorFact('nothingToDo', untranslatedText(name), why))
      : []),
  ];
}

/** Lists the GC safe point, and the services' safe points that it may not pass. Empty unless this PD member leads. */
export function gcFacts(process: Process, world: World): InspectionFact[] {
  const pd = pdOf(world, process.id);
  if (process.health === 'down' || !pd.leading) return [];
  const nowMs = (world.now + world.wallOffsetUs(process)) / US_PER_MS;
  const { safePoint, lifeTimeUs, services } = pd.gcStatus(nowMs);
  return [
    inspectorFact(
      'gc',
      'gcSafePoint',
      safePoint === TS_ZERO ? inspectorLabel('noneYet') : ['inspect.ts', safePoint],
      'safe point',
    ),
    inspectorFact('gc', 'gcLifeTime', formatDuration(lifeTimeUs)),
    ...services.map(({ service, ts }) =>
      inspectorFact(
        'serviceSafePoints',
        untranslatedText(service),
        ts === TS_ZERO ? inspectorLabel('keepsAll') : ['inspect.ts', ts],
        'safe point',
      ),
    ),
  ];
}

export function etcdFacts(_: Process, { world }: Run): InspectionFact[] {
  const row = etcdRow(world);
  return row === null
    ? []
    : [
        inspectorFact('etcd', 'revision', row.revision),
        inspectorFact('etcd', 'leases', row.leases, 'lease'),
        inspectorFact(
          'election',
          'owner',
          row.owner === null ? inspectorLabel('nobody') : ['inspect.process-name', row.owner],
          'owner',
        ),
        inspectorFact('election', 'leaseLeft', formatDuration(row.ownerLeaseLeftUs), 'lease'),
      ];
}

export function consumerFacts({ id }: Process, run: Run): InspectionFact[] {
  const reader = frameOf(run).targets.find((target) => target.reader?.process === id)?.reader;
  if (reader === undefined || reader === null) return [];
  return [
    inspectorFact('data', 'rows', reader.rows),
    inspectorFact('data', 'duplicates', reader.repeated),
    inspectorFact('data', 'outOfOrder', reader.backwards),
    ...(run.scenario.cluster.tables === undefined
      ? []
      : [inspectorFact('data', 'beforeDdl', reader.beforeDdl)]),
  ];
}

/**
 * The inspector's facts for a streaming process: a compute node's views, the meta node's placement of views, or the front end's running
 * statement.
 */
export function streamFacts({ id, kind }: Process, run: Run): InspectionFact[] {
  const row = frameOf(run).streams.find(({ processes }) => processes.some((each) => each.id === id));
  if (row === undefined) return [];
  if (kind === 'stream-frontend')
    return [inspectorFact('process', 'statement', row.running || inspectorLabel('none'))];
  if (kind === 'stream-meta')
    return row.views.map(({ name, process }) =>
      inspectorFact('views', untranslatedText(name), ['inspect.process-name', process]),
    );
  return row.views
    .filter(({ process }) => process === id)
    .map(({ name, sql }) => inspectorFact('views', untranslatedText(name), sql));
}

function embeddedEtcdFacts({ id, health }: Process, world: World): InspectionFact[] {
  const etcd = embeddedEtcd(world, id);
  if (etcd === null || health === 'down') return [];
  return [
    inspectorFact('etcd', 'leader', etcd.leader === '' ? inspectorLabel('nobody') : etcd.leader, 'leader'),
    inspectorFact('etcd', 'revision', etcd.revision, 'etcd'),
  ];
}

export function captureFacts(process: Process, run: Run): InspectionFact[] {
  const { capture } = captureActor(process).status();
  if (process.health === 'down') return [];
  const facts = [
    inspectorFact(
      'capture',
      'identity',
      capture.capture === '' ? inspectorLabel('notRegistered') : ['inspect.process-name', capture.capture],
      'capture',
    ),
    inspectorFact('capture', 'owner', yesOrNo(capture.owner), 'owner'),
    inspectorFact('capture', 'sorterRows', capture.sorterDepth, 'sorter'),
    inspectorFact('capture', 'sorterGate', ['inspect.ts', capture.gateTs], 'resolved ts'),
    inspectorFact('capture', 'sinkInFlight', capture.sinkInFlight, 'sink'),
    inspectorFact('capture', 'rowsPerSecond', capture.eventsPerS),
  ];
  const catalogue = sqlTablesRowOf(run)?.catalogue;
  for (const span of capture.spans) {
    const groupTitle = untranslatedText(
      `${span.changefeed} ${nameOfSpan(catalogue, span.span) ?? span.span}`,
    );
    facts.push(
      inspectorFact(groupTitle, 'state', span.tableState, 'replication set'),
      inspectorFact(
        groupTitle,
        'regionsInitialized',
        ['inspect.part-of', span.regionsInitialized, span.regions],
        'INITIALIZED',
      ),
      inspectorFact(groupTitle, 'resolvedTs', ['inspect.ts', span.resolvedTs], 'resolved ts'),
      inspectorFact(groupTitle, 'checkpoint', ['inspect.ts', span.checkpointTs], 'checkpointTs'),
    );
  }
  return facts;
}
