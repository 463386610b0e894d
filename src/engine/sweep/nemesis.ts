import { Rng } from '../../base/rng.ts';
import type { FaultKind, FaultParam } from '../../faults/index.ts';
import { FAULTS } from '../../faults/index.ts';
import type { Action } from '../../model/command.ts';
import type { Frame } from '../../model/frame.ts';
import type { RegionId, StoreId } from '../../model/ids.ts';
import type { SimTime } from '../../model/time.ts';
import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import type { ActionParam, ActionSpec } from '../../scenario/actions/index.ts';
import { ACTIONS } from '../../scenario/actions/index.ts';
import { parseAction } from '../../scenario/actions/parse-action.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import type { Engine } from '../api.ts';
import { deedToAgent } from './agents.ts';
import { STREAM_ACTIONS } from '../../model/actions/streaming.ts';
import { streamHealing, streamTrouble } from './stream-trouble.ts';

/** Trouble begins when the cluster has found itself. */
const FROM_US = US_PER_S;
const GAP_MIN_US = 100 * US_PER_MS;
const GAP_MAX_US = 900 * US_PER_MS;
/** Processes that may be away at once: with more, nothing would happen any more. */
const AWAY_MAX = 2;
const FAULTS_MAX = 3;
/** Upstream stores, with those that have left: there is always one to come. */
const STORES_MAX = 9;
/** Draws until something possible comes up. */
const DRAWS_MAX = 8;
/** Of all moves, so many of a hundred end a fault or bring a process back: what heals is as worth trying as what hurts. */
const HEAL_PERCENT = 22;

/**
 * Not for chance: typed operations (the load is the workload's), and a second changefeed, which would be a second writer of the
 * same keys. `heal`, `restart` and `resume` have their share of their own.
 */
const APART: readonly string[] = [
  'put',
  'delete',
  'get',
  'createChangefeed',
  'heal',
  'restart',
  'resume',
  'fault',
  ...Object.keys(STREAM_ACTIONS),
  'disaster',
  'recover',
  'redoMeta',
  'switchover',
  'backup',
  'restore',
];

const SURVIVABLE = FAULTS.filter(({ breaksPromises }) => breaksPromises !== true);

/** Acts on a run by chance until `untilUs`, and then lets it heal. */
export interface Troublemaker {
  readonly untilUs: SimTime;
  readonly nextAt: SimTime;
  /** One move at the cursor. */
  strike(engine: Engine): void;
  heal(engine: Engine): void;
}

/**
 * Faults and operations at random moments, drawn from the catalogues: a new fault or action takes part without an edit here.
 * What it does is carried out through the engine and so becomes part of the document: a link of it replays everything.
 */
export class Nemesis implements Troublemaker {
  private readonly rng: Rng;
  /** Trouble ends and everything is healed. */
  readonly untilUs: SimTime;
  nextAt: SimTime = FROM_US;
  private faults = 0;
  /** What it has done to stores while they passed entries on. */
  readonly toAgents: string[] = [];

  constructor(doc: ScenarioDoc) {
    this.rng = Rng.fromSeed(doc.seed).fork('nemesis');
    this.untilUs = endOfTrouble(doc);
  }

  strike(engine: Engine): void {
    this.nextAt = engine.at + this.rng.between(GAP_MIN_US, GAP_MAX_US);
    const frame = engine.frame();
    for (const action of streamTrouble(frame, this.rng)) engine.act(action);
    for (let draw = 0; draw < DRAWS_MAX; draw++) {
      const action = this.draw(frame);
      if (action === null || engine.impossible(action) !== null) continue;
      if (!engine.act(action).ok) continue;
      const deed = deedToAgent(action, frame);
      if (deed !== null) this.toAgents.push(deed);
      return;
    }
  }

  heal(engine: Engine): void {
    putRight(engine);
  }

  private draw(frame: Frame): Action | null {
    const { rng } = this;
    const way = rng.below(100);
    if (way < HEAL_PERCENT) {
      const remedies = healing(frame);
      return remedies[rng.below(Math.max(1, remedies.length))] ?? null;
    }
    // Half of what hurts is a fault, whichever share of the catalogue they are.
    if (way < HEAL_PERCENT + 30) {
      if (frame.faults.length >= FAULTS_MAX) return null;
      const kind = SURVIVABLE[rng.below(SURVIVABLE.length)] as FaultKind;
      return drawFault(kind, `n${++this.faults}`, frame, rng);
    }
    const specs = ACTIONS.filter((spec) => !APART.includes(spec.id));
    return this.action(specs[rng.below(specs.length)] as ActionSpec, frame);
  }

  private action(spec: ActionSpec, frame: Frame): Action | null {
    const words: string[] = [spec.id];
    for (const param of spec.params) {
      if (param.optional) continue;
      const value = this.actionValue(param, frame);
      if (value === null) return null;
      words.push(`${param.name}=${value}`);
    }
    const parsed = parseAction(words.join(' '));
    return parsed.ok && allowed(parsed.value, frame) ? onFreeMachine(parsed.value, frame) : null;
  }

  /** Null: nothing of this type is there, or chance has no business there. */
  private actionValue(param: ActionParam, frame: Frame): string | null {
    switch (param.type) {
      case 'region': {
        const regions = frame.regions.filter((region) => region.cluster === 'upstream');
        return this.one(regions.map((region) => String(region.id)));
      }
      case 'store': {
        const stores = frame.stores.filter((store) => store.cluster === 'upstream');
        return this.one(stores.map((store) => String(store.id)));
      }
      case 'process':
        return this.one(targets(frame));
      case 'az':
        // Where the upstream cluster is.
        return this.one(frame.stores.filter(({ cluster }) => cluster === 'upstream').map(({ az }) => az));
      default:
        return null;
    }
  }

  private one<T>(all: readonly T[]): T | null {
    return oneOf(all, this.rng);
  }
}

function oneOf<T>(all: readonly T[], rng: Rng): T | null {
  return all[rng.below(Math.max(1, all.length))] ?? null;
}

export function drawFault(kind: FaultKind, id: string, frame: Frame, rng: Rng): Action {
  const pairs = kind.params.map((param) => [param.name, faultValue(param, frame, rng)] as const);
  return { do: 'fault', id, fault: kind.id, with: Object.fromEntries(pairs) };
}

function faultValue(param: FaultParam, frame: Frame, rng: Rng): string | number {
  const zones = frame.azs.map((az) => az.id);
  switch (param.type) {
    case 'az':
      return oneOf(zones, rng) ?? '';
    case 'process':
      return oneOf(targets(frame), rng) ?? '';
    case 'endpoint':
      return oneOf([...targets(frame), ...zones.map((zone) => `az:${zone}`)], rng) ?? '';
    case 'choice':
      return oneOf(param.choices, rng) ?? '';
    // From a quarter to four times what is usual.
    case 'duration':
      return Math.max(1, Math.floor((Number(param.standard ?? US_PER_MS) * rng.between(1, 16)) / 4));
    case 'offset':
      return Math.floor((Number(param.standard ?? US_PER_MS) * rng.between(-8, 8)) / 4);
    case 'number':
      return rng.between(param.min, Math.min(param.max, param.min + 100));
  }
}

/** Ends every fault, brings every process back and resumes every changefeed. */
export function putRight(engine: Engine): void {
  const frame = engine.frame();
  for (const action of healing(frame)) engine.act(action);
  for (const { id: changefeed, state } of frame.changefeeds)
    if (state === 'stopped') engine.act({ do: 'resumeChangefeed', changefeed });
}

/** Trouble fills the first half of a run; the second is for healing and draining. */
export function endOfTrouble(doc: ScenarioDoc): SimTime {
  return Math.max(FROM_US, Math.floor(doc.untilUs / 2));
}

/** Who can be hurt: everybody but the clients, whose crash says nothing of the system. */
function targets(frame: Frame): readonly string[] {
  return frame.processes.filter((row) => row.kind !== 'client').map((row) => row.id);
}

/** A new store gets the machine of one that has left, where there is one. */
function onFreeMachine(action: Action, { stores }: Frame): Action {
  const left = stores.find(({ service, diskLost }) => service === 'Tombstone' && !diskLost);
  return action.do === 'addStore' && left !== undefined
    ? { ...action, az: left.az, addressOf: left.id }
    : action;
}

function allowed(action: Action, frame: Frame): boolean {
  if (action.do === 'addStore')
    return frame.stores.filter(({ cluster }) => cluster === 'upstream').length < STORES_MAX;
  if (action.do === 'loseDisk') return isSpare(action.store, frame);
  // A leader lets one go as long as a lost one might come back: that ends a Region for good, in a real cluster too.
  if (action.do === 'removePeer') {
    const lost = frame.stores.filter((row) => row.diskLost).map((row) => row.id);
    return !holds(action.region, lost, frame);
  }
  if (action.do !== 'kill' && action.do !== 'pause' && action.do !== 'killAz') return true;
  const lost = frame.stores.filter((store) => store.diskLost).map((store) => store.process);
  const away = frame.processes.filter((each) => each.health !== 'up' && !lost.includes(each.id));
  // A cluster outlives the loss of one zone when the others are whole.
  if (action.do === 'killAz') return away.every((each) => each.az === action.az);
  const row = frame.processes.find((each) => each.id === action.process);
  // A writer that wakes up after its lease has run out does harm in the real system too (tiflow#9440).
  if (action.do === 'pause' && row?.kind === 'capture') return false;
  return away.length < AWAY_MAX;
}

function holds(region: RegionId, stores: readonly StoreId[], frame: Frame): boolean {
  const row = frame.regions.find(({ id }) => id === region);
  return row?.stores.some((store) => stores.includes(store)) ?? false;
}

/** Without the store each Region still has two replicas for good: what is acknowledged is not lost, and a majority comes back. */
function isSpare(store: StoreId, frame: Frame): boolean {
  if (frame.pd.some(({ operators }) => operators.length > 0)) return false;
  const lost = frame.stores.filter((row) => row.diskLost).map((row) => row.id);
  const touched = frame.peers.filter((peer) => peer.store === store).map((peer) => peer.region);
  return touched.every((region) => {
    // A store that was away may still have a replica that the Region has given up.
    const own = frame.peers.filter((peer) => peer.region === region && holds(region, [peer.store], frame));
    const voters = own.filter((peer) => peer.member === 'voter');
    return own.length === 3 && voters.length === 3 && !own.some((peer) => lost.includes(peer.store));
  });
}

/** What ends every fault and brings everybody back. */
function healing(frame: Frame): readonly Action[] {
  const heals = frame.faults.map((fault): Action => ({ do: 'heal', id: fault.id }));
  const back = frame.processes
    .filter(
      (row) =>
        row.health !== 'up' && !frame.stores.some((store) => store.process === row.id && store.diskLost),
    )
    .map((row): Action => ({ do: row.health === 'down' ? 'restart' : 'resume', process: row.id }));
  const stores = frame.stores.filter((row) => row.service === 'Up' && row.cluster === 'upstream');
  // A store without its disk is given up, and whoever may not lead may again.
  const gone = stores
    .filter((row) => row.diskLost)
    .map((row): Action => ({ do: 'deleteStore', store: row.id }));
  const leading = stores
    .filter((row) => row.evicted)
    .map((row): Action => ({ do: 'evictLeader', store: row.id, state: 'off' }));
  return [...heals, ...back, ...gone, ...leading, ...frame.streams.flatMap(streamHealing)];
}
