import type { Action } from '../../model/command.ts';
import type { Frame } from '../../model/frame.ts';
import type { StoreId, ZoneId } from '../../model/ids.ts';
import { US_PER_MS } from '../../model/time.ts';
import { citiesOf } from '../document/cities.ts';
import { roundTripUs } from '../document/distances.ts';
import type { ScenarioDoc } from '../document/document.ts';
import { deadStoresOf } from '../document/imported-state.ts';
import { writesToTikv } from '../../model/sink-uri.ts';
import { storeIdsOf } from '../document/ids.ts';

/** The kinds of failures that a layout is tested against, in the order of the table's rows. */
export const FAILURE_KINDS = [
  'store',
  'zone',
  'city',
  'cut-zones',
  'cut-cities',
  'slow',
  'pd-leader',
  'capture',
] as const;
export type FailureKind = (typeof FAILURE_KINDS)[number];

/** The latency that a slow link adds to the round trip. */
const SLOW_LINK_EXTRA_US = 100 * US_PER_MS;

export interface LayoutFailure {
  /** The failure's id, such as `store:a1`, `city:a`, `cut:a1/a2` or `pd-leader`. */
  readonly id: string;
  readonly kind: FailureKind;
  /** The zone or city that fails, or the two ends of the link that fails. */
  readonly places: readonly string[];
  /** For each failing zone or city in `places`, the zones that it consists of. */
  readonly zones: readonly (readonly ZoneId[])[];
  /** `home` is the zone in which the application normally runs, and `from` the zone in which it runs while this failure is simulated. */
  readonly home: ZoneId;
  readonly from: ZoneId;
}

/** Returns the failures that a layout is tested against. */
export function possibleFailuresOf(layout: ScenarioDoc): LayoutFailure[] {
  const { azs, stores, clientAz, changefeeds } = layout.cluster;
  const cities = citiesOf(layout);
  const dead = deadStoresOf(layout);
  const singleZonePlace = (id: ZoneId) => ({ id, zones: [id] });
  const makeFailure = (
    prefix: string,
    kind: FailureKind,
    ...places: (typeof cities)[number][]
  ): LayoutFailure => ({
    id: places.length === 0 ? prefix : `${prefix}:${places.map(({ id }) => id).join('/')}`,
    kind,
    places: places.map(({ id }) => id),
    zones: places.map(({ zones }) => zones),
    home: clientAz,
    from: kind === 'zone' || kind === 'city' ? survivorOf(layout, places[0]?.zones ?? []) : clientAz,
  });
  const zonePairs = cities.flatMap(({ zones }) => pairsOf(zones.map(singleZonePlace)));
  const cityPairs = pairsOf(cities);
  return [
    ...azs
      .filter(({ id }) =>
        stores.some(({ az }, i) => az === id && !dead.includes(storeIdsOf(layout.cluster)[i] ?? 0)),
      )
      .map(({ id }) => makeFailure('store', 'store', singleZonePlace(id))),
    ...azs.map(({ id }) => makeFailure('zone', 'zone', singleZonePlace(id))),
    ...cities.map((city) => makeFailure('city', 'city', city)),
    ...zonePairs.map((pair) => makeFailure('cut', 'cut-zones', ...pair)),
    ...cityPairs.map((pair) => makeFailure('cut', 'cut-cities', ...pair)),
    ...[...zonePairs, ...cityPairs].map((pair) => makeFailure('slow', 'slow', ...pair)),
    makeFailure('pd-leader', 'pd-leader'),
    ...(changefeeds.length > 0 ? [makeFailure('capture', 'capture')] : []),
  ];
}

/** The zones that a failure takes away. */
export function zonesLost({ kind, zones }: LayoutFailure): readonly ZoneId[] {
  return kind === 'zone' || kind === 'city' ? zones.flat() : [];
}

/** True if the failure takes down every upstream store, and spares a downstream cluster that a changefeed writes to. */
export function losesUpstreamCluster({ cluster }: ScenarioDoc, failure: LayoutFailure): boolean {
  const lost = zonesLost(failure);
  const { stores, recovery, changefeeds } = cluster;
  const hasStandby =
    recovery !== null &&
    !lost.includes(recovery.az) &&
    changefeeds.some(({ sink }) => sink === undefined || writesToTikv(sink));
  return hasStandby && stores.every(({ az }) => lost.includes(az));
}

/** Returns the actions that cause a failure, in a run whose current state is `frame`. */
export function failureActionsOf(
  layout: ScenarioDoc,
  failure: LayoutFailure,
  frame: Pick<Frame, 'stores'>,
): Action[] {
  const [here = [], there = []] = failure.zones;
  const linkFaults = (fault: string, more: object = {}): Action[] =>
    here.flatMap((a) =>
      there.map((b) => ({
        do: 'fault',
        id: `${a}-${b}`,
        fault,
        with: { from: `az:${a}`, to: `az:${b}`, ...more },
      })),
    );
  switch (failure.kind) {
    case 'store': {
      const own = frame.stores.filter(
        ({ cluster, az, health }) => cluster === 'upstream' && here.includes(az) && health === 'up',
      );
      return own
        .sort((a, b) => regionsNeeding(layout, b.id) - regionsNeeding(layout, a.id) || b.leaders - a.leaders)
        .slice(0, 1)
        .map(({ process }) => ({ do: 'kill', process }));
    }
    case 'zone':
    case 'city':
      if (losesUpstreamCluster(layout, failure)) return [{ do: 'disaster' }];
      // The partition also drops the messages that the zone has sent and that are still in flight.
      return [
        ...here.map((az): Action => ({ do: 'fault', id: `dark-${az}`, fault: 'partition-az', with: { az } })),
        ...here.map((az): Action => ({ do: 'killAz', az })),
      ];
    case 'cut-zones':
    case 'cut-cities':
      return linkFaults('cut-link');
    case 'slow':
      return linkFaults('slow-link', { addUs: SLOW_LINK_EXTRA_US / 2 });
    case 'pd-leader':
      return [{ do: 'kill', process: 'pd-leader' }];
    case 'capture':
      return [{ do: 'kill', process: 'cdc-owner' }];
  }
}

/** Counts the Regions of an imported cluster that have no majority of live voters without `store`. */
function regionsNeeding(layout: ScenarioDoc, store: StoreId): number {
  const lostStores = [store, ...deadStoresOf(layout)];
  return (layout.cluster.regions ?? []).filter(
    ({ voters }) => 2 * voters.filter((id) => !lostStores.includes(id)).length <= voters.length,
  ).length;
}

/** Returns the application's zone, or the nearest surviving zone if that is lost. */
function survivorOf(layout: ScenarioDoc, lost: readonly ZoneId[]): ZoneId {
  const { azs, clientAz } = layout.cluster;
  if (!lost.includes(clientAz)) return clientAz;
  const roundTripFromClient = ({ id }: { id: ZoneId }) => roundTripUs(layout, clientAz, id);
  return (
    azs
      .filter(({ id }) => !lost.includes(id))
      .sort((a, b) => roundTripFromClient(a) - roundTripFromClient(b))[0]?.id ?? clientAz
  );
}

function pairsOf<T>(all: readonly T[]): [T, T][] {
  return all.flatMap((a, i) => all.slice(i + 1).map((b): [T, T] => [a, b]));
}
