import { parseRegionId, parseStoreId } from '../../model/ids.ts';
import type { EntityRef, Inspection, InspectionFact } from '../../model/inspection.ts';
import type { TextOrStatement } from '../../model/words/index.ts';
import { stopsGracefully } from '../../model/servers.ts';
import { formatDuration, formatTimeToUs } from '../../model/time.ts';
import { nameOfSpan, tablesAt } from '../../model/catalogue.ts';
import { changefeedLagCause } from '../causes/changefeed.ts';
import { CauseSearchContext } from '../causes/search-context.ts';
import { changefeedLagUs } from '../outcome/delivery.ts';
import { stateOfChangefeed } from '../servers/changefeeds.ts';
import { sinkTargetRows } from '../servers/targets.ts';
import { changefeedRows, sqlTablesRowOf } from './frame.ts';
import { messageFamilyOf, messageSeqOfRowId, messageLabelOf } from '../servers/in-flight-messages.ts';
import { asKnownTo, inspectorFact, inspectorLabel, untranslatedText } from './inspection.ts';
import { offeredStoreActions } from './inspect-store.ts';
import { inspectPeer, inspectRegion } from './inspect-region.ts';
import { realNameOf } from '../servers/message-names.ts';
import { raftBatchOf, raftMessageFacts } from './inspect-message.ts';
import { cdcRowFacts, cdcRowBatchOf } from './inspect-rows.ts';
import { tableDefinitionFacts } from './inspect-target.ts';
import { storeProcess, isStore, storeActor } from '../servers/stores.ts';
import type { Run } from '../run/run.ts';
import { captureActor } from '../servers/captures.ts';
import { RECOVERY_PD } from '../servers/members.ts';
import { pdLeader } from '../servers/pd.ts';
import { gcFacts } from './inspect-servers.ts';
import { buildOfferedAction } from './offer.ts';
import { SERVER_INSPECTORS } from './servers.ts';
import type { Delivery } from '../../sim/item.ts';
import type { World } from '../../sim/world.ts';
import { ruleOn } from '../../model/config.ts';
import { R_GC_SAFEPOINT } from '../../systems/ticdc/index.ts';

/** Returns the inspector's details of one entity; null if it does not exist, or no longer does. */
export function inspect(ref: EntityRef, run: Run): Inspection | null {
  const colonIndex = ref.indexOf(':');
  const kind = ref.slice(0, colonIndex);
  const name = ref.slice(colonIndex + 1);
  switch (kind) {
    case 'region':
      return inspectRegion(parseRegionId(name), run);
    case 'peer': {
      const [region = '', store = ''] = name.split('@');
      return inspectPeer(parseRegionId(region), parseStoreId(store), run);
    }
    case 'store':
      return inspectProcess(storeProcess(parseStoreId(name), run.world), ref, run);
    case 'process':
    case 'capture':
      return inspectProcess(name, ref, run);
    case 'changefeed':
      return inspectChangefeed(name, run);
    case 'table':
      return inspectTable(name, run);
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
  const { health, zone, incarnation, kind, cluster } = process;
  const facts: InspectionFact[] = [
    inspectorFact('process', 'health', inspectorLabel(health)),
    inspectorFact('process', 'zone', ['inspect.zone-name', zone]),
    inspectorFact('process', 'starts', incarnation),
    inspectorFact('process', 'wallClock', offset(world.wallOffsetUs(process)), 'clock skew'),
  ];
  if (process.fsyncUs !== null)
    facts.push(inspectorFact('disk', 'lastFsync', formatDuration(process.fsyncUs), 'fsync'));
  if (process.disk.depth > 0) facts.push(inspectorFact('disk', 'writesWaiting', process.disk.depth));
  for (const [lane, { depth, asideDepth }] of process.lanes)
    facts.push(inspectorFact('lanes', untranslatedText(lane), ['inspect.lane', depth, asideDepth]));
  if (process.held.length > 0) facts.push(inspectorFact('process', 'heldWhilePaused', process.held.length));
  facts.push(...asKnownTo(process, SERVER_INSPECTORS[kind].facts(process, run)));
  const store = isStore(process) ? storeActor(process).status(world.now).store.id : null;
  const name = store === null ? id : `store ${store}`;
  const actions = [
    buildOfferedAction(`kill ${name}`, { do: 'kill', process: id }, run),
    ...(stopsGracefully(kind)
      ? [buildOfferedAction(`stop ${name} gracefully`, { do: 'terminate', process: id }, run)]
      : []),
    buildOfferedAction(`restart ${name}`, { do: 'restart', process: id }, run),
    buildOfferedAction(`pause ${name}`, { do: 'pause', process: id }, run),
    buildOfferedAction(`resume ${name}`, { do: 'resume', process: id }, run),
    ...(store !== null && cluster === 'upstream' ? offeredStoreActions(store, run) : []),
  ];
  if (kind === 'pd' && cluster === 'upstream')
    actions.push(buildOfferedAction('make the leader of PD resign', { do: 'resignPd' }, run));
  if (kind === 'capture' && captureActor(process).status().capture.owner)
    actions.push(buildOfferedAction('make the owner resign', { do: 'resignOwner' }, run));
  return {
    ref,
    title: store === null ? ['inspect.process-name', id] : `Store ${store}`,
    subtitle: ['inspect.process', kind, cluster, inspectorLabel(health)],
    facts,
    log: null,
    actions,
  };
}

/* ---- changefeeds, tables and messages ------------------------------------------------------------------------ */

function inspectChangefeed(id: string, run: Run): Inspection | null {
  const row = changefeedRows(run).find((each) => each.id === id);
  if (row === undefined) return null;
  const catalogue = sqlTablesRowOf(run)?.catalogue;
  // A changefeed keeps its state in etcd while it has no owner.
  const state = stateOfChangefeed(id, run.world) || 'creating';
  const lagUs = changefeedLagUs(run, id);
  const cause = lagUs === null ? null : changefeedLagCause(id, lagUs, new CauseSearchContext(run));
  const { config, rules } = run.scenario;
  const lag = (us: number | null): string => (us === null ? '—' : formatDuration(us));
  const facts = [
    inspectorFact('changefeed', 'state', state),
    inspectorFact('changefeed', 'checkpoint', ['inspect.ts', row.checkpointTs], 'checkpointTs'),
    inspectorFact('changefeed', 'checkpointLag', lag(row.checkpointLagUs), 'checkpoint lag'),
    inspectorFact('changefeed', 'resolvedTs', ['inspect.ts', row.resolvedTs], 'resolved ts'),
    inspectorFact('changefeed', 'resolvedTsLag', lag(row.resolvedLagUs), 'resolved ts'),
    ...gcFacts(run.world.process(row.copiesBack === true ? RECOVERY_PD : pdLeader(run.world)), run.world),
    ...(ruleOn(rules, R_GC_SAFEPOINT)
      ? [inspectorFact('serviceSafePoints', 'updatedEvery', formatDuration(config.ticdc.gcUpdateUs))]
      : []),
    ...(cause === null ? [] : [...cause.chain, cause.says]).map((held, i) =>
      inspectorFact('heldBy', untranslatedText(i + 1), held),
    ),
    ...row.spans.map(({ span, state: spanState, primary, checkpointTs }) =>
      inspectorFact(
        'spans',
        untranslatedText(nameOfSpan(catalogue, span) ?? span),
        ['inspect.span', spanState, primary, ['inspect.ts', checkpointTs]],
        'span',
      ),
    ),
  ];
  return {
    ref: `changefeed:${id}`,
    title: `Changefeed ${id}`,
    // The inspector's subtitle omits what delays the changefeed, because the lines below it list each cause.
    subtitle: ['inspect.changefeed', state, row.spans.length],
    facts,
    log: null,
    actions: [buildOfferedAction('make the owner resign', { do: 'resignOwner' }, run)],
  };
}

function inspectTable(name: string, run: Run): Inspection | null {
  const tables = sqlTablesRowOf(run);
  const table = tables && tablesAt(tables.catalogue, Infinity).find((each) => each.name === name);
  if (!table) return null;
  const { id, columns, indexes = [], changedTs } = table;
  const names = columns.map((column) => column.name);
  const downstreamFacts = sinkTargetRows(run, []).flatMap(({ process, tables: targetTables = [] }) =>
    targetTables.flatMap((each) =>
      each.name === name ? tableDefinitionFacts(untranslatedText(process), each) : [],
    ),
  );
  return {
    ref: `table:${name}`,
    title: name,
    subtitle: ['inspect.schema', name, id, changedTs === undefined ? null : ['inspect.ts', changedTs]],
    facts: [
      ...tableDefinitionFacts(inspectorLabel('upstream'), {
        name,
        columns: names,
        indexes,
        rows: tables.rows[id] ?? 0,
      }),
      ...downstreamFacts,
    ],
    log: null,
    actions: [],
  };
}

function inspectMessage(id: number, run: Run): Inspection | null {
  const { world } = run;
  const seq = messageSeqOfRowId(id);
  const delivery = world.flight(seq);
  if (delivery === null) return null;
  const { from, to, message, sentAt, dueAt, cause } = delivery;
  const batch = raftBatchOf(message);
  // Each message of a Raft batch is named in its own group of facts.
  const realName = batch === null ? realNameOf(message) : '';
  const facts = [
    ...(realName === '' ? [] : [inspectorFact('message', 'realName', realName)]),
    inspectorFact('message', 'number', seq),
    inspectorFact('message', 'kind', message.kind),
    inspectorFact('message', 'family', messageFamilyOf(delivery, world)),
    inspectorFact('message', 'size', ['inspect.bytes', message.bytes]),
    inspectorFact('way', 'sent', formatTimeToUs(sentAt)),
    inspectorFact('way', 'due', formatTimeToUs(dueAt)),
    inspectorFact('way', 'left', formatDuration(Math.max(0, dueAt - world.now))),
    inspectorFact('way', 'arrives', arrives(delivery, world)),
    inspectorFact('cause', 'sentDuring', ['inspect.item', cause]),
  ];
  if (batch !== null) facts.push(...raftMessageFacts(batch));
  const rows = cdcRowBatchOf(message);
  if (rows !== null) facts.push(...cdcRowFacts(rows, sqlTablesRowOf(run)?.catalogue));
  for (const [name, value] of Object.entries(message)) {
    if (name === 'kind' || name === 'bytes' || value === undefined || batch !== null) continue;
    if (rows !== null && (name === 'rows' || name === 'txns')) continue;
    facts.push(inspectorFact('content', untranslatedText(name), short(value)));
  }
  return {
    ref: `message:${id}`,
    title:
      realName ||
      messageLabelOf(message)
        .replace(/^\w+\./, '')
        .replaceAll('-', ' '),
    subtitle: ['inspect.route', from, to],
    facts,
    log: null,
    actions: [],
  };
}

function arrives(delivery: Delivery, world: World): TextOrStatement {
  if (delivery.outcome === 'lost' || delivery.outcome === 'discarded') return inspectorLabel('getsLost');
  const forecast = world.forecast(delivery);
  if (forecast === 'waits') return inspectorLabel('hasToWait');
  return inspectorLabel(forecast === 'arrives' ? 'yes' : 'cannotArrive');
}

const CONTENT_CHARS_MAX = 200;

function short(value: unknown): string {
  const text = typeof value === 'string' ? value : JSON.stringify(value);
  return text.length > CONTENT_CHARS_MAX ? `${text.slice(0, CONTENT_CHARS_MAX)}…` : text;
}

function offset(us: number): TextOrStatement {
  return us === 0
    ? inspectorLabel('clockRight')
    : ['inspect.clock-offset', formatDuration(Math.abs(us)), us > 0];
}
