import type { InspectionFact, OfferedAction } from '../../model/inspection.ts';
import type { StoreId } from '../../model/ids.ts';
import { formatDuration } from '../../model/time.ts';
import type { Ts } from '../../model/ts.ts';
import { physicalMs, TS_ZERO } from '../../model/ts.ts';
import type { Process } from '../../sim/process.ts';
import type { Run } from '../run/run.ts';
import { pdOf } from '../servers/pd.ts';
import { hasDisk, storeActor } from '../servers/stores.ts';
import { inspectorFact, inspectorLabel, untranslatedText } from './inspection.ts';
import { buildOfferedAction } from './offer.ts';

/** The most Regions for which the inspector explains why they are still on a leaving store. The first few are enough. */
const REGIONS_MAX = 5;

export function storeFacts(process: Process, run: Run): InspectionFact[] {
  const { store } = storeActor(process).status(run.world.now);
  return [
    ...statusFacts(process, run),
    inspectorFact('disk', 'slowScore', store.slowScore),
    inspectorFact('store', 'peers', store.peers, 'peer'),
    inspectorFact('store', 'leaders', store.leaders, 'leader'),
    inspectorFact('store', 'diskQueue', store.raftLogQueue),
    inspectorFact('store', 'applyQueue', store.applyQueue, 'applied'),
    inspectorFact('store', 'cdcQueue', store.cdcQueue, 'endpoint'),
    inspectorFact('timestamps', 'next', ['inspect.ts', store.clockTs], 'causal timestamp'),
    inspectorFact('timestamps', 'behindPd', behind(store.clockTs, run), 'causal timestamp'),
    inspectorFact('timestamps', 'leftInTheCache', store.tsCached, 'CausalTsProvider'),
    inspectorFact(
      'writes',
      'prePropose',
      store.preProposeUs === null ? '—' : formatDuration(store.preProposeUs),
    ),
  ];
}

/** Formats how far a store's clock or cache is behind the timestamp that PD would grant now, by physical time. Negative if it is ahead. */
function behind(clockTs: Ts, run: Run): string {
  const pdTs = pdOf(run.world).status().tso;
  if (clockTs === TS_ZERO || pdTs === TS_ZERO) return '—';
  return `${physicalMs(pdTs) - physicalMs(clockTs)} ms`;
}

/** Lists a store's state in PD, and what keeps a leaving store from being emptied. */
function statusFacts(process: Process, { world }: Run): InspectionFact[] {
  const { store } = storeActor(process).status(world.now);
  if (store.cluster !== 'upstream') return [];
  const pd = pdOf(world).state;
  const status = pd.storeStatus(store.id);
  if (status === null) return [];
  const silentState = pdOf(world).serving ? pd.silentStateOf(store.id, world.now) : null;
  const facts = [inspectorFact('pd', 'state', silentState ?? status.state)];
  const labels = Object.entries(status.labels).map(([key, value]) => `${key}=${value}`);
  if (labels.length > 0) facts.push(inspectorFact('pd', 'labels', labels.join(', ')));
  if (status.evicted) facts.push(inspectorFact('pd', 'mayLead', inspectorLabel('no')));
  if (!hasDisk(process)) facts.push(inspectorFact('disk', 'lost', inspectorLabel('yes')));
  if (status.state !== 'Offline') return facts;
  const remainingRegions = pd
    .regions()
    .filter(({ region }) => region.peers.some(({ storeId }) => storeId === store.id));
  facts.push(inspectorFact('pd', 'replicasLeft', remainingRegions.length));
  for (const { region } of remainingRegions.slice(0, REGIONS_MAX))
    for (const [name, idleReason] of pd.idleAbout(region.id, world.now))
      if (name === 'rule-checker')
        facts.push(inspectorFact('stillThere', untranslatedText(`Region ${region.id}`), idleReason));
  return facts;
}

export function offeredStoreActions(store: StoreId, run: Run): OfferedAction[] {
  const status = pdOf(run.world).state.storeStatus(store);
  return [
    status?.state === 'Offline'
      ? buildOfferedAction(`keep store ${store} in service`, { do: 'cancelDeleteStore', store }, run)
      : buildOfferedAction(`take store ${store} out of service`, { do: 'deleteStore', store }, run),
    status?.evicted === true
      ? buildOfferedAction(`let store ${store} lead again`, { do: 'evictLeader', store, state: 'off' }, run)
      : buildOfferedAction(`evict leaders from store ${store}`, { do: 'evictLeader', store }, run),
    buildOfferedAction(`lose the disk of store ${store}`, { do: 'loseDisk', store }, run),
  ];
}
