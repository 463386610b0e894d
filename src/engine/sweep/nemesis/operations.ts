import type { Action } from '../../../model/command.ts';
import { PD_SCHEDULERS } from '../../../model/settings/pd.ts';
import { US_PER_MS } from '../../../model/time.ts';
import type { NemesisContext } from './target.ts';
import { targetedRegion, targetedStore, upstreamRegions, upstreamStores } from './target.ts';
import { oneOf } from './chance.ts';

/*
 * The actions of an operator. Each function lists what could be done in the current state of the cluster, and the nemesis picks one that is
 * possible.
 */

export function leaderTransferActions(ctx: NemesisContext): readonly Action[] {
  const row = targetedRegion(ctx);
  if (row === undefined) return [];
  return row.stores
    .filter((store) => store !== row.leader)
    .map((store) => ({ do: 'transferLeader', region: row.id, store }));
}

export function splitActions({ aim: { region } }: NemesisContext): readonly Action[] {
  return [{ do: 'splitRegion', region }];
}

/**
 * Lists the merges of the targeted Region with either neighbour, in either direction. If the two Regions are on different stores, also
 * lists a replica move that aligns them, as PD would do first.
 */
export function mergeActions({ frame, aim: { region } }: NemesisContext): readonly Action[] {
  const regions = upstreamRegions(frame);
  const index = regions.findIndex(({ id }) => id === region);
  const targetRegion = regions[index];
  if (targetRegion === undefined) return [];
  return [regions[index - 1], regions[index + 1]].flatMap((next): Action[] => {
    if (next === undefined) return [];
    const from = next.stores.find((store) => !targetRegion.stores.includes(store));
    const to = targetRegion.stores.find((store) => !next.stores.includes(store));
    return [
      { do: 'mergeRegion', region, target: next.id },
      { do: 'mergeRegion', region: next.id, target: region },
      ...(from === undefined || to === undefined
        ? []
        : [{ do: 'movePeer', region: next.id, from, to } as const]),
    ];
  });
}

export function replicaChanges(ctx: NemesisContext): readonly Action[] {
  const row = targetedRegion(ctx);
  if (row === undefined) return [];
  const { id: region, stores } = row;
  const from = oneOf(stores, ctx.rng) ?? 0;
  const storesWithoutReplica = upstreamStores(ctx.frame).filter(({ id }) => !stores.includes(id));
  return [
    { do: 'removePeer', region, store: from },
    ...storesWithoutReplica.flatMap(({ id: to }): Action[] => [
      { do: 'addPeer', region, store: to },
      { do: 'movePeer', region, from, to },
      { do: 'movePeer', region, from: row.leader, to },
    ]),
  ];
}

export function pdAdminActions(ctx: NemesisContext): readonly Action[] {
  const { frame, aim, electionUs, rng } = ctx;
  const store = targetedStore(ctx)?.id ?? 0;
  // Never switch the joint-state checker, without which a Region would stay in a joint configuration forever.
  const name =
    oneOf(
      PD_SCHEDULERS.filter((each) => each !== 'joint-state-checker'),
      rng,
    ) ?? 'balance-leader';
  const value = `${Math.ceil((electionUs * oneOf([1, 2, 4], rng)) / US_PER_MS)}ms`;
  return [
    { do: 'resignPd' },
    { do: 'removeOperator', region: aim.region },
    { do: 'evictLeader', store },
    { do: 'labelStore', store, zone: oneOf(upstreamStores(frame), rng)?.az ?? '' },
    { do: 'pdScheduler', name, state: oneOf(['on', 'on', 'off'], rng) },
    { do: 'pdConfig', name: oneOf(['max-store-down-time', 'split-merge-interval'], rng), value },
  ];
}

export function storeChanges(ctx: NemesisContext): readonly Action[] {
  const row = targetedStore(ctx);
  if (row?.cluster !== 'upstream') return [];
  // A new store takes the address of one that has left, if there is one.
  const tombstoneStore = ctx.frame.stores.find(
    ({ service, diskLost }) => service === 'Tombstone' && !diskLost,
  );
  return [
    tombstoneStore === undefined
      ? { do: 'addStore', az: row.az }
      : { do: 'addStore', az: tombstoneStore.az, addressOf: tombstoneStore.id },
    { do: 'deleteStore', store: row.id },
    { do: 'cancelDeleteStore', store: row.id },
    { do: 'loseDisk', store: row.id },
    { do: 'rollingRestart' },
  ];
}

/** Lists operations on a changefeed. It never creates another, which would be a second writer of the same keys. */
export function changefeedAdminActions({ frame, rng }: NemesisContext): readonly Action[] {
  const randomFeed = oneOf(frame.changefeeds, rng);
  const capture = oneOf(frame.captures, rng)?.process;
  if (randomFeed === undefined || capture === undefined) return [];
  const { id: changefeed, spans } = randomFeed;
  const span = rng.below(Math.max(1, spans.length));
  return [
    { do: 'pauseChangefeed', changefeed },
    { do: 'splitSpans', changefeed },
    { do: 'moveSpan', changefeed, key: (spans[span]?.startWords ?? '').replace('−∞', ''), to: capture },
    { do: 'drainCapture', process: capture },
    { do: 'resignOwner' },
  ];
}
