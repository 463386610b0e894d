import { Fragment } from 'react';
import { meetsConstraints } from '../../model/placement/labels.ts';
import { citiesOf, storesWithCities } from '../../scenario/document/cities.ts';
import { roundTripUs } from '../../scenario/document/distances.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { deadStoresOf } from '../../scenario/document/imported-state.ts';
import { initialPlacementRules, withZoneLabel } from '../../scenario/document/placement.ts';
import { formatRoundTrip } from '../strings/format.ts';
import { say } from '../strings/index.ts';
import { cityName, zoneNameInLayout } from './text.ts';
import { storeIdsOf } from '../../scenario/document/ids.ts';

/** The most store icons drawn for a zone. A zone with more stores also shows their number. */
const MARKS_MAX = 4;

type StoreIconKind = 'leads' | 'follows' | 'second';
type Mark = StoreIconKind | 'dead';

/** Draws a layout's cities as boxes around their zones, with icons for the stores. Zones in `lost` are hatched. */
export function ClusterLayoutMap({ layout, lost = [] }: { layout: ScenarioDoc; lost?: readonly string[] }) {
  const cities = citiesOf(layout);
  const marks = marksOf(layout);
  const words = say.layouts;
  return (
    <div className="layouts-map">
      {cities.map(({ id, zones }, i) => {
        const previousCityZone = cities[i - 1]?.zones[0];
        const isStandby = zones.includes(layout.cluster.recovery?.az ?? '');
        return (
          <Fragment key={id}>
            {previousCityZone !== undefined && (
              <small className="layouts-way" data-feed={isStandby || undefined}>
                {formatRoundTrip(roundTripUs(layout, previousCityZone, zones[0] ?? previousCityZone))}
              </small>
            )}
            <div className="layouts-city" data-lost={zones.every((zone) => lost.includes(zone)) || undefined}>
              <b className="truncate block font-semibold">
                {layout.cluster.azs.some(({ city }) => city === id)
                  ? words.city(cityName(layout, id))
                  : cityName(layout, id)}
              </b>
              <div className="flex flex-wrap justify-center">
                {zones.map((zone) => {
                  const zoneMarks = marks.filter(({ az }) => az === zone);
                  return (
                    <span
                      className="flex items-center justify-center gap-0.5"
                      key={zone}
                      title={zoneNameInLayout(layout.cluster, zone)}
                      data-lost={lost.includes(zone) || undefined}
                    >
                      {zoneMarks.slice(0, MARKS_MAX).map(({ mark, n }) => (
                        <i
                          key={n}
                          className="layouts-store"
                          data-mark={mark}
                          title={mark === 'dead' ? say.map.down : undefined}
                        />
                      ))}
                      {zoneMarks.length > MARKS_MAX && <small>{zoneMarks.length}</small>}
                    </span>
                  );
                })}
              </div>
            </div>
          </Fragment>
        );
      })}
    </div>
  );
}

/**
 * Returns an icon for each store. A store that is not for learners counts as leading if a placement rule puts leaders on it or, without a
 * leader rule, if it may hold a voter.
 */
function marksOf(layout: ScenarioDoc): { az: string; mark: Mark; n: number }[] {
  const { cluster } = layout;
  const dead = deadStoresOf(layout);
  const rules = initialPlacementRules(cluster)?.[0]?.rules;
  const role = rules?.some((rule) => rule.role === 'leader') === true ? 'leader' : 'voter';
  const first = storesWithCities(cluster).map((store, i) => {
    if (dead.includes(storeIdsOf(cluster)[i] ?? 0)) return { az: store.az, mark: 'dead' } as const;
    const mayLead =
      rules?.some((rule) => rule.role === role && meetsConstraints(withZoneLabel(store), rule.constraints)) ??
      true;
    return { az: store.az, mark: mayLead && store.learners !== true ? 'leads' : 'follows' } as const;
  });
  const { az = '', stores = 0 } = cluster.recovery ?? {};
  const second = Array.from({ length: stores }, () => ({ az, mark: 'second' }) as const);
  return [...first, ...second].map((each, n) => ({ ...each, n }));
}
