import type { Action } from '../../model/command.ts';
import type { Frame } from '../../model/frame.ts';
import type { ZoneId } from '../../model/ids.ts';
import { US_PER_MS } from '../../model/time.ts';
import { citiesOf } from '../document/cities.ts';
import { roundTripUs } from '../document/distances.ts';
import type { ScenarioDoc } from '../document/document.ts';
import { writesToTikv } from '../../model/sink-uri.ts';

/** In the order of the table's rows. */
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

/** What a slow link adds to the round trip. */
export const SLOWER_US = 100 * US_PER_MS;

export interface LayoutFailure {
  /** `store:a1`, `city:a`, `cut:a1/a2`, `pd-leader` … */
  readonly id: string;
  readonly kind: FailureKind;
  /** The zone or city that it strikes, or the two ends of a link. */
  readonly places: readonly string[];
  /** The zones of each of `places`. */
  readonly zones: readonly (readonly ZoneId[])[];
  /** Where the application usually stands, and where it does for the whole of this run. */
  readonly home: ZoneId;
  readonly from: ZoneId;
}

/** Every failure that follows from a layout. */
export function failuresOf(layout: ScenarioDoc): LayoutFailure[] {
  const { azs, stores, clientAz, changefeeds } = layout.cluster;
  const cities = citiesOf(layout);
  const alone = (id: ZoneId) => ({ id, zones: [id] });
  const failure = (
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
  const zonePairs = cities.flatMap(({ zones }) => pairsOf(zones.map(alone)));
  const cityPairs = pairsOf(cities);
  return [
    ...azs
      .filter(({ id }) => stores.some(({ az }) => az === id))
      .map(({ id }) => failure('store', 'store', alone(id))),
    ...azs.map(({ id }) => failure('zone', 'zone', alone(id))),
    ...cities.map((city) => failure('city', 'city', city)),
    ...zonePairs.map((pair) => failure('cut', 'cut-zones', ...pair)),
    ...cityPairs.map((pair) => failure('cut', 'cut-cities', ...pair)),
    ...[...zonePairs, ...cityPairs].map((pair) => failure('slow', 'slow', ...pair)),
    failure('pd-leader', 'pd-leader'),
    ...(changefeeds.length > 0 ? [failure('capture', 'capture')] : []),
  ];
}

/** The zones that a failure takes away. */
export function zonesLost({ kind, zones }: LayoutFailure): readonly ZoneId[] {
  return kind === 'zone' || kind === 'city' ? zones.flat() : [];
}

/** It takes every store of the first cluster, and leaves a second one that a changefeed writes to. */
export function isDisaster({ cluster }: ScenarioDoc, failure: LayoutFailure): boolean {
  const lost = zonesLost(failure);
  const { stores, recovery, changefeeds } = cluster;
  const hasStandby =
    recovery !== null &&
    !lost.includes(recovery.az) &&
    changefeeds.some(({ sink }) => sink === undefined || writesToTikv(sink));
  return hasStandby && stores.every(({ az }) => lost.includes(az));
}

/** What is done to a run that stands as `frame` shows it. */
export function actionsOf(
  layout: ScenarioDoc,
  failure: LayoutFailure,
  frame: Pick<Frame, 'stores'>,
): Action[] {
  const [here = [], there = []] = failure.zones;
  const links = (fault: string, more: object = {}): Action[] =>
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
        .sort((a, b) => b.leaders - a.leaders)
        .slice(0, 1)
        .map(({ process }) => ({ do: 'kill', process }));
    }
    case 'zone':
    case 'city':
      if (isDisaster(layout, failure)) return [{ do: 'disaster' }];
      // The cut also loses what the zone has sent and is still on its way.
      return [
        ...here.map((az): Action => ({ do: 'fault', id: `dark-${az}`, fault: 'partition-az', with: { az } })),
        ...here.map((az): Action => ({ do: 'killAz', az })),
      ];
    case 'cut-zones':
    case 'cut-cities':
      return links('cut-link');
    case 'slow':
      return links('slow-link', { addUs: SLOWER_US / 2 });
    case 'pd-leader':
      return [{ do: 'kill', process: 'pd-leader' }];
    case 'capture':
      return [{ do: 'kill', process: 'cdc-owner' }];
  }
}

/** The application's own zone, or if that is lost the nearest one that is not. */
function survivorOf(layout: ScenarioDoc, lost: readonly ZoneId[]): ZoneId {
  const { azs, clientAz } = layout.cluster;
  if (!lost.includes(clientAz)) return clientAz;
  const away = ({ id }: { id: ZoneId }) => roundTripUs(layout, clientAz, id);
  return azs.filter(({ id }) => !lost.includes(id)).sort((a, b) => away(a) - away(b))[0]?.id ?? clientAz;
}

function pairsOf<T>(all: readonly T[]): [T, T][] {
  return all.flatMap((a, i) => all.slice(i + 1).map((b): [T, T] => [a, b]));
}
