import type { EntityRef, Frame } from '../../model/frame.ts';
import type { RegionId, StoreId } from '../../model/ids.ts';
import type { SimTime } from '../../model/time.ts';
import { US_PER_MS } from '../../model/time.ts';
import { refTo } from '../refs.ts';
import { say, tell } from '../strings/index.ts';
import { leaderBefore, ledBy, nextLeader, waitersOf } from './account.ts';
import type { Account, Blow } from './account.ts';
import { aboutPd } from './pd.ts';

/** One sentence of the story: made of the trace, so that it is true of whatever run stands on the page. */
export interface StoryCaption {
  readonly at: SimTime;
  /** `[[store:3|Store 3]] has died.`: what stands in brackets is lit up in the map. */
  readonly words: string;
  /** Things that are lit besides those named in the words. */
  readonly lit: readonly EntityRef[];
}

export interface Scene {
  readonly frame: Frame;
  readonly now: SimTime;
  /** The first moment that the story shows. */
  readonly from: SimTime;
  /** How long a caption stays at least, in simulated time. */
  readonly holdUs: number;
  /** What the person did, and not the script. */
  readonly isMine: (blow: Blow) => boolean;
  /** The script has something left to do. */
  readonly moreToCome: boolean;
  /** What happened before is told by the story itself; −1: nothing is. */
  readonly tellsFrom: SimTime;
}

/** The lag is calm again when it is not this much above what it was. */
const CALM_US = 250 * US_PER_MS;
/** A lag that rose by less than this is nothing to speak of. */
const ROSE_US = 400 * US_PER_MS;

type Draft = StoryCaption;

/**
 * All captions up to now, oldest first. Each stays for a while: one that comes too early waits, and of several that wait
 * the newest counts.
 */
export function captionsOf(account: Account, scene: Scene): readonly StoryCaption[] {
  const drafts = draftsOf(account, scene)
    .filter(({ at }) => at >= scene.tellsFrom)
    .sort((a, b) => a.at - b.at);
  const told: StoryCaption[] = [];
  for (const [index, draft] of drafts.entries()) {
    const at = Math.max(draft.at, (told.at(-1)?.at ?? -Infinity) + scene.holdUs);
    const next = drafts[index + 1];
    // Blows are never left out; what would come later than the next thing's own moment is.
    if (next !== undefined && next.at <= at - scene.holdUs) continue;
    if (at <= scene.now) told.push({ ...draft, at });
  }
  return told;
}

function draftsOf(account: Account, scene: Scene): Draft[] {
  const { frame, now, from, holdUs } = scene;
  const zones = storeZones(frame);
  const blows = account.blows.filter(
    ({ what, type }) => type === 'fault' || type === 'healed' || storeOf(frame, what) !== null,
  );
  const [first] = blows;
  const drafts: Draft[] = [
    { at: from, words: say.story.opening(zones.length), lit: zones.map((id) => refTo.az(id)) },
  ];
  for (const { at, says } of account.broken) {
    const words = say.story.broken(tell(says));
    drafts.push({ at, words, lit: [] });
  }
  const regionsAt = from + holdUs;
  if (first === undefined || first.at > regionsAt + holdUs / 2) {
    const regions = upstreamRegions(frame);
    const lit = regions.flatMap(({ id, leader }) => (leader === 0 ? [] : [refTo.peer(id, leader)]));
    drafts.push({ at: regionsAt, words: say.story.regions(regions.length), lit });
  }
  // What ends by itself is nothing beside a promise that was broken.
  const brokenAt = account.broken[0]?.at ?? Infinity;
  const isNews = ({ type, at }: Blow) => type !== 'healed' || at < brokenAt;
  const told = blows.filter(isNews);
  told.forEach((blow, index) => drafts.push(...aboutBlow(account, blow, told[index + 1]?.at ?? now, scene)));
  drafts.push(...aboutPd(account, frame, now));
  const last = drafts.reduce((latest, { at }) => Math.max(latest, at), from);
  const settled = brokenAt === Infinity && blows.length > 0 && !scene.moreToCome && isWhole(frame);
  if (settled) drafts.push({ at: last + holdUs, words: say.story.yourTurn, lit: [] });
  return drafts;
}

/** What one blow did, told until the next one falls. */
function aboutBlow(account: Account, blow: Blow, until: SimTime, scene: Scene): Draft[] {
  const { frame, now } = scene;
  const mine = scene.isMine(blow);
  const store = storeOf(frame, blow.what);
  if (blow.type === 'back') {
    if (store === null) return [];
    const level = isLevel(frame, store);
    const words = mine ? say.story.youRestarted(store, level) : say.story.back(store, level);
    return [{ at: blow.at, words, lit: [refTo.store(store)] }];
  }
  const lost =
    store === null
      ? upstreamRegions(frame)
          .map(({ id }) => id)
          .filter((id) => movedLeader(account, id, blow.at, until))
          .sort((a, b) => a - b)
      : ledBy(account, store, blow.at);
  // A Region that was merged away meanwhile needs no leader any more.
  const left = lost.filter((id) => !account.merged.has(id));
  const found = left.map((id) => nextLeader(account, id, blow.at, leaderBefore(account, id, blow.at) ?? 0));
  const healed = found.every((election) => election !== null);
  const healedAt = found.reduce((latest, election) => Math.max(latest, election?.at ?? now), blow.at);
  const lit = [...(store === null ? [] : [refTo.store(store)]), ...lost.map((id) => refTo.region(id))];
  const stuck = blow.type === 'down' ? stuckAt(account, frame, blow.at) : [];
  if (store !== null && stuck.length > 0) {
    const words = say.story.stuck(store, stuck.length, upstreamRegions(frame).length, mine);
    return [{ at: blow.at, words, lit: [refTo.store(store), ...stuck.map((id) => refTo.region(id))] }];
  }
  const drafts: Draft[] = [{ at: blow.at, words: strike(blow, store, lost, healed, mine, frame), lit }];
  if (blow.type === 'healed') return drafts;
  const vote = account.elections.find(
    ({ at, won, region }) => !won && at >= blow.at && at < until && lost.includes(region),
  );
  if (vote !== undefined && !mine) {
    const voters = frame.regions.find(({ id }) => id === vote.region)?.stores ?? [];
    const has = account.elections.some(
      (each) => each.won && each.region === vote.region && each.store === vote.store && each.at >= vote.at,
    );
    const words = say.story.vote(
      vote.store,
      vote.region,
      Math.floor(voters.length / 2) + 1,
      voters.length,
      has,
    );
    drafts.push({ at: vote.at, words, lit: voters.map((each) => refTo.peer(vote.region, each)) });
  }
  if (lost.length === 0 || !healed) return drafts;
  // Who came after the new leaders did not wait for them.
  const waited = waitersOf(account, blow.at, Math.min(until, now)).filter(({ at }) => at < healedAt);
  const open = waited.filter(({ until: answered }) => answered === null).length;
  if (open > 0) return drafts;
  const doubtful = waited.filter(({ how }) => how !== 'acked').length;
  const answeredAt = waited.reduce((latest, write) => Math.max(latest, write.until ?? latest), healedAt);
  drafts.push({
    at: answeredAt,
    words: say.story.recovered(healedAt - blow.at, waited.length, doubtful),
    lit: found.flatMap((election) =>
      election === null ? [] : [refTo.peer(election.region, election.store)],
    ),
  });
  return [...drafts, ...aboutLag(account, blow.at, until)];
}

/** Regions of which most copies were down then. */
function stuckAt({ blows }: Account, frame: Frame, at: SimTime): readonly RegionId[] {
  const down = new Set<StoreId>();
  for (const blow of blows) {
    const store = blow.at > at ? null : storeOf(frame, blow.what);
    if (store === null) continue;
    if (blow.type === 'down') down.add(store);
    else if (blow.type === 'back') down.delete(store);
  }
  return upstreamRegions(frame)
    .filter(({ stores }) => stores.filter((store) => down.has(store)).length * 2 > stores.length)
    .map(({ id }) => id);
}

/** The downstream fell behind, and caught up. */
function aboutLag({ lags }: Account, from: SimTime, until: SimTime): Draft[] {
  const before = lags.filter(({ at }) => at < from).slice(-8);
  if (before.length === 0) return [];
  const calm = before.reduce((sum, { us }) => sum + us, 0) / before.length;
  let worst = 0;
  for (const { at, us } of lags) {
    if (at < from || at >= until) continue;
    worst = Math.max(worst, us);
    if (worst > calm + ROSE_US && us <= calm + CALM_US)
      return [{ at, words: say.story.caughtUp(worst), lit: [] }];
  }
  return [];
}

function strike(
  { type, says }: Blow,
  store: StoreId | null,
  lost: readonly RegionId[],
  healed: boolean,
  mine: boolean,
  frame: Frame,
): string {
  if (type === 'down' && store !== null) return say.story.died(store, lost, healed, mine);
  const zone = frame.azs.find(({ id }) => says?.[0] === 'fault.zone-cut-off' && says[1] === id);
  if (zone !== undefined)
    return type === 'healed'
      ? say.story.reconnected(zone.id, zone.name)
      : say.story.cutOff(zone.id, zone.name, lost, healed);
  const does = says === undefined ? '' : tell(says);
  return type === 'healed' ? say.story.faultOver(does) : say.story.faultBegan(does, lost);
}

/** Another store came to lead the Region after `at`. */
function movedLeader(account: Account, region: RegionId, at: SimTime, until: SimTime): boolean {
  const before = leaderBefore(account, region, at);
  const next = before === null ? null : nextLeader(account, region, at, before);
  return next !== null && next.at < until;
}

export function upstreamRegions(frame: Frame) {
  return frame.regions.filter(({ cluster }) => cluster === 'upstream');
}

/** Zones that hold a store of the upstream cluster, in the order of the document. */
export function storeZones(frame: Frame): readonly string[] {
  const used = new Set(frame.stores.flatMap((row) => (row.cluster === 'upstream' ? [row.az] : [])));
  return frame.azs.flatMap(({ id }) => (used.has(id) ? [id] : []));
}

function storeOf(frame: Frame, process: string): StoreId | null {
  return frame.stores.find((row) => row.process === process && row.cluster === 'upstream')?.id ?? null;
}

/** Every replica on the store has applied what its Region's leader had a moment ago. */
function isLevel(frame: Frame, store: StoreId): boolean {
  return frame.peers.every((peer) => {
    if (peer.store !== store) return true;
    const leader = frame.peers.find((each) => each.region === peer.region && each.role === 'leader');
    return leader === undefined || peer.applied >= leader.applied - 8;
  });
}

/** Every store and member of PD is up, every Region is led, and no fault is active. */
export function isWhole(frame: Frame): boolean {
  return (
    frame.faults.length === 0 &&
    frame.stores.every(({ health }) => health === 'up') &&
    frame.processes.every(({ kind, health }) => kind !== 'pd' || health === 'up') &&
    upstreamRegions(frame).every(({ leader }) => leader !== 0)
  );
}
