import { decodeRawKey, encodeRawKey, isTableKey, stripTs } from '../../../model/key.ts';
import { rawKeyBetween } from '../../../model/key-between.ts';
import { sameEpoch } from '../../../model/region.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import type { AskSplit, AskSplitResponse, OperatorStep } from '../../pd/msg.ts';
import { splitCommand } from './command.ts';
import { wake } from './hibernate.ts';
import { tryPendingConfChanges } from './members.ts';
import { prepareObstacle } from './merge.ts';
import { failOperator, NO_OPERATOR } from './pd-reports.ts';
import type { Peer } from './peer.ts';
import { proposeAdmin } from './propose.ts';
import type { Store } from './state.ts';
import { bestCandidate, requestTransfer } from './transfer.ts';

/** Handles the steps of PD's operators, and the store's requests to PD for splits. */

const ASK_BYTES = 256;
/** The timeout of a merge, as a multiple of that of a leader transfer. */
const MERGE_TIMEOUT_FACTOR = 10;

/** Handles a step of a PD operator on the Region's leader. The same step may arrive more than once. */
export function onOperatorStep(s: Store, message: OperatorStep, ctx: ActorContext): void {
  const { operator, region, step } = message;
  const peer = s.peers.get(region);
  if (peer === undefined || !peer.isLeader) {
    failOperator(s, operator, region, ['cancel.not-leader'], ctx);
    return;
  }
  wake(peer);
  if (peer.mergeState !== null) {
    if (step.type !== 'merge') failOperator(s, operator, region, ['cancel.merging'], ctx);
    return;
  }
  switch (step.type) {
    case 'transfer-leader':
      requestTransfer(
        s,
        peer,
        operator,
        bestCandidate(peer, step.candidates ?? [], ctx) ?? step.toStore,
        ctx,
      );
      return;
    case 'split':
      askSplit(s, peer, operator, step.splitKeys, ctx);
      return;
    case 'merge': {
      if (s.pendingMerges.has(region)) return;
      const obstacle = prepareObstacle(s, peer, step.target);
      if (obstacle?.[0] === 'cancel.not-adjacent' || obstacle?.[0] === 'cancel.different-stores') {
        failOperator(s, operator, region, obstacle, ctx);
        return;
      }
      const deadlineUs = ctx.monotonicUs() + MERGE_TIMEOUT_FACTOR * s.options.config.pd.operatorTimeoutUs;
      s.pendingMerges.set(region, { target: step.target, operator, untilUs: deadlineUs });
      return;
    }
    case 'change-peer':
    case 'enter-joint':
    case 'leave-joint': {
      // Ignore an outdated step: PD resent it in reply to a heartbeat from before the change.
      if (!sameEpoch(message.epoch, peer.region.epoch)) return;
      const deadlineUs = ctx.monotonicUs() + s.options.config.pd.operatorTimeoutUs;
      s.pendingConfChanges.set(region, { step, epoch: message.epoch, operator, untilUs: deadlineUs });
      tryPendingConfChanges(s, ctx);
      return;
    }
  }
}

/** Requests a split if the Region has grown beyond the size limit (TiKV's split checker). */
export function checkSize(s: Store, peer: Peer, ctx: ActorContext): void {
  const { regionSplitBytes } = s.options.config.store;
  if (!peer.isLeader || peer.mergeState !== null || regionSplitBytes === 0) return;
  if (peer.bytes < maxSize(regionSplitBytes)) return;
  const keys = sizedParts(s, peer, regionSplitBytes, ctx.limit('split.batch'));
  ctx.reaches('split.batch', keys.length, peer.region.id);
  if (keys.length > 0) askSplit(s, peer, NO_OPERATOR, keys, ctx);
}

/** Returns the maximum Region size, 1.5 times region-split-size (coprocessor.region-max-size). */
const maxSize = (splitSize: number): number => (splitSize * 3) / 2;

/**
 * Returns the encoded keys that divide the Region, from its start, into parts of `splitSize` bytes. The last part is between half of
 * `splitSize` and the maximum Region size, unless `cutsMax` keys are reached. Every entry is assumed to have the average size.
 */
function sizedParts(s: Store, peer: Peer, splitSize: number, cutsMax: number): string[] {
  const entryBytes = peer.bytes / Math.max(1, peer.keys);
  const splitKeys: string[] = [];
  let from = '';
  let size = 0;
  s.engine.scanVersions(peer.region, (versionedKey) => {
    const key = stripTs(versionedKey);
    if (from === '') from = key;
    size += entryBytes;
    if (size > splitSize && key !== from && splitKeys.length < cutsMax) {
      splitKeys.push(key);
      from = key;
      size = entryBytes;
    }
    return splitKeys.length < cutsMax || size + splitSize < maxSize(splitSize);
  });
  if (size + splitSize < maxSize(splitSize)) splitKeys.pop();
  return splitKeys;
}

/** Requests a load-based split of the Region at `key`. */
export function askSplitByLoad(s: Store, peer: Peer, key: string, ctx: ActorContext): void {
  if (peer.isLeader && peer.mergeState === null) askSplit(s, peer, NO_OPERATOR, [key], ctx);
}

function askSplit(
  s: Store,
  peer: Peer,
  operator: number,
  wanted: readonly string[],
  ctx: ActorContext,
): void {
  for (const pendingSplit of s.pendingSplits.values()) if (pendingSplit.region === peer.region.id) return;
  const splitKeys = wanted.length > 0 ? wanted : middleKey(s, peer);
  const { startKey, endKey } = peer.region;
  const areKeysInside = splitKeys.every((key) => key > startKey && (endKey === '' || key < endKey));
  if (splitKeys.length === 0 || !areKeysInside) {
    const reason = splitKeys.length === 0 ? 'cancel.too-little-data' : 'cancel.key-outside';
    failOperator(s, operator, peer.region.id, [reason], ctx);
    return;
  }
  const id = s.nextId++;
  s.pendingSplits.set(id, { region: peer.region.id, epoch: peer.region.epoch, splitKeys, operator });
  const message: AskSplit = {
    kind: 'pd.ask-split',
    bytes: ASK_BYTES,
    id,
    region: peer.region,
    count: splitKeys.length,
  };
  s.sendPd(message, ctx);
}

/**
 * Returns the encoded key in the middle of the Region's data, without a timestamp, so that a key's versions stay together. Returns none if
 * the Region has fewer than two keys.
 */
function middleKey(s: Store, peer: Peer): string[] {
  const halfKeyCount = Math.floor(peer.keys / 2);
  let scannedCount = 0;
  let first = '';
  let middle = '';
  s.engine.scanVersions(peer.region, (versionedKey) => {
    const key = stripTs(versionedKey);
    if (first === '') first = key;
    if (key !== first) middle = key;
    return ++scannedCount <= halfKeyCount || middle === '';
  });
  return middle === '' ? middleOfImportedData(s, peer) : [middle];
}

/** An imported Region has a size, but no engine holds its keys. They are assumed to be spread evenly over its range. */
function middleOfImportedData(s: Store, { keys, region: { startKey, endKey } }: Peer): string[] {
  if (s.options.sizes === undefined || keys < 2 || isTableKey(startKey)) return [];
  const rawKeyOf = (boundary: string) =>
    boundary === '' || isTableKey(boundary) ? '' : decodeRawKey(boundary);
  const key = rawKeyBetween(rawKeyOf(startKey), rawKeyOf(endKey));
  return key === null ? [] : [encodeRawKey(key)];
}

export function onAskSplitResponse(s: Store, message: AskSplitResponse, ctx: ActorContext): void {
  const pendingSplit = s.pendingSplits.get(message.id);
  s.pendingSplits.delete(message.id);
  if (pendingSplit === undefined) return;
  if (message.halted === true) {
    failOperator(s, pendingSplit.operator, pendingSplit.region, ['cancel.scheduling-halted'], ctx);
    return;
  }
  const peer = s.peers.get(pendingSplit.region);
  if (
    message.stale ||
    peer === undefined ||
    !peer.isLeader ||
    peer.mergeState !== null ||
    !sameEpoch(peer.region.epoch, pendingSplit.epoch)
  ) {
    ctx.sometimes('split.region-changed-before-ids', true, pendingSplit.region);
    failOperator(
      s,
      pendingSplit.operator,
      pendingSplit.region,
      ['cancel.region-changed', pendingSplit.region],
      ctx,
    );
    return;
  }
  const command = splitCommand(pendingSplit.epoch, pendingSplit.splitKeys, message.ids);
  if (!proposeAdmin(s, peer, command, ctx)) {
    failOperator(s, pendingSplit.operator, pendingSplit.region, ['cancel.proposal-dropped'], ctx);
    return;
  }
  for (let i = 0; i < pendingSplit.splitKeys.length; i++) {
    ctx.trace({
      kind: 'region.split-proposed',
      region: pendingSplit.region,
      store: s.storeId,
      splitKey: pendingSplit.splitKeys[i] ?? '',
      newRegion: message.ids[i]?.regionId ?? 0,
    });
  }
}

/** Drops the pending split requests after the connection to PD is lost, since PD will not reply to them. */
export function onPdLost(s: Store): void {
  s.pendingSplits.clear();
}
