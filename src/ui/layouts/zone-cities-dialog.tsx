import { useState } from 'react';
import { US_PER_MS } from '../../model/time.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { LIMITS } from '../../scenario/document/limits.ts';
import {
  cityPairKey,
  cityMapOf,
  DEFAULT_CITY_ROUND_TRIP_US,
  withCityMap,
} from '../../scenario/layouts/city-map.ts';
import { say } from '../strings/index.ts';
import { Select, Button } from '../widgets/controls.tsx';
import { ModalDialog } from '../widgets/dialog.tsx';
import { zoneNameInLayout } from './text.ts';

interface PlacesProps {
  readonly layout: ScenarioDoc;
  readonly onDone: (layout: ScenarioDoc) => void;
  readonly onClose: () => void;
}

/** A dialog that asks for the city of each zone, and for the round-trip times between the cities. */
export function ZoneCitiesDialog({ layout, onDone, onClose }: PlacesProps) {
  const [given] = useState(() => cityMapOf(layout));
  const [cityOf, setCityOf] = useState(given.cityOf);
  const { places: words, city: nameOf } = say.layouts;
  const { azs } = layout.cluster;
  const usedCities = [...new Set(cityOf.values())].sort();
  const cityPairs = usedCities.flatMap((a, i) => usedCities.slice(i + 1).map((b) => [a, b] as const));
  const submit = (form: FormData) => {
    const durationEntryOf = (key: string) => [key, Math.round(Number(form.get(key)) * US_PER_MS)] as const;
    onDone(
      withCityMap(layout, {
        cityOf,
        roundTripsUs: new Map(cityPairs.map((pair) => durationEntryOf(cityPairKey(...pair)))),
      }),
    );
  };
  return (
    <ModalDialog title={words.title} intro={words.intro} width="text" onClose={onClose}>
      <form className="layouts-places" action={submit}>
        {azs.map((zone) => (
          <label className="grid items-center gap-3" key={zone.id}>
            <span className="truncate">{zoneNameInLayout(layout.cluster, zone.id)}</span>
            <Select
              className="field"
              value={cityOf.get(zone.id) ?? ''}
              options={azs.map((_, i) => String.fromCharCode(97 + i))}
              labelOf={(id) => nameOf(id.toUpperCase())}
              onChange={(id) => setCityOf(new Map(cityOf).set(zone.id, id))}
            />
          </label>
        ))}
        {cityPairs.map(([a, b]) => (
          <label className="grid items-center gap-3" key={cityPairKey(a, b)}>
            {words.roundTrip(a.toUpperCase(), b.toUpperCase())}
            <input
              className="field"
              name={cityPairKey(a, b)}
              type="number"
              required
              min={1}
              max={LIMITS.roundTripUs / US_PER_MS}
              step="any"
              defaultValue={
                (given.roundTripsUs.get(cityPairKey(a, b)) ?? DEFAULT_CITY_ROUND_TRIP_US) / US_PER_MS
              }
            />
          </label>
        ))}
        <Button type="submit" look="ink">
          {say.layouts.open}
        </Button>
      </form>
    </ModalDialog>
  );
}
