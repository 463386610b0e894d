import { type ReactNode, useState } from 'react';
import { LAYOUTS_MAX } from '../../model/layouts.ts';
import { US_PER_MS } from '../../model/time.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { LIMITS } from '../../scenario/document/limits.ts';
import {
  cityPairKey,
  cityMapOf,
  DEFAULT_CITY_ROUND_TRIP_US,
  withCityMap,
} from '../../scenario/layouts/city-map.ts';
import { customTimersOf, isImportedLayout } from '../../scenario/layouts/layout.ts';
import { PRESET_IDS } from '../../scenario/layouts/presets.ts';
import type { LayoutsRequest } from '../../scenario/layouts/presets.ts';
import { scenarioWithLoad } from '../../scenario/layouts/runs.ts';
import { NO_VIEWPOINT } from '../../scenario/link/viewpoint.ts';
import { usePage } from '../state/context.ts';
import { say } from '../strings/index.ts';
import { Select, Button } from '../widgets/controls.tsx';
import { ModalDialog } from '../widgets/dialog.tsx';
import { MenuItem, MenuSeparator, MenuButton } from '../widgets/menu.tsx';
import type { LayoutColumn } from './columns.ts';
import { ClusterLayoutMap } from './layout-map.tsx';
import { layoutTitle, zoneNameInLayout } from './text.ts';

/** The length of the run that opens in the builder when the user edits a layout. */
const BUILDER_RUN_LENGTH_US = 20_000_000;

interface HeadProps {
  readonly column: LayoutColumn;
  readonly index: number;
  readonly request: LayoutsRequest;
  readonly lost?: readonly string[];
  readonly children?: ReactNode;
}

/** The head of a layout's column: the layout's name and map, with the menu that changes it. */
export function ColumnHead({ column, lost, children, ...props }: HeadProps) {
  const words = say.layouts;
  return (
    <div className="layouts-head">
      <h2 className="truncate" title={layoutTitle(column)}>
        {layoutTitle(column)}
      </h2>
      <ChangeButton column={column} {...props} />
      <ClusterLayoutMap layout={column.layout} {...(lost && { lost })} />
      {children}
      {column.problem !== null && <p role="alert">{words.cannotRun(column.problem)}</p>}
      {customTimersOf(column.layout).length > 0 && (
        <p role="note">{words.ownTimers(customTimersOf(column.layout).join(', '))}</p>
      )}
      {column.dropped.length > 0 && <p role="note">{words.dropped(column.dropped.join(', '))}</p>}
    </div>
  );
}

function ChangeButton({ column, index, request }: Omit<HeadProps, 'lost'>) {
  const page = usePage();
  const isPasted = isImportedLayout(column.layout);
  const [asksPlaces, setAsksPlaces] = useState(
    isPasted && column.layout.cluster.azs.some(({ city }) => city === undefined),
  );
  const { change: words, presets } = say.layouts;
  const showLayouts = (of: LayoutsRequest['of']) =>
    page.store.setState({ screen: { kind: 'layouts', request: { ...request, of } } });
  const { scenario } = page.store.getState();
  const unusedPreset = PRESET_IDS.find((id) => !request.of.includes(id));
  const editInBuilder = () => {
    const { layout, load } = column;
    const { waitsUs: _, ...run } = scenarioWithLoad(
      { layout, load, seed: layout.seed },
      layout.cluster.clientAz,
      BUILDER_RUN_LENGTH_US,
    );
    return page.openDocument(
      { ...run, title: layoutTitle(column) },
      { ...NO_VIEWPOINT, at: 0, opens: 'edit' },
    );
  };
  const menuItem = (name: string, run: () => unknown) => (
    <MenuItem key={name} onSelect={() => void run()}>
      {name}
    </MenuItem>
  );
  return (
    <span className="relative">
      <MenuButton
        button={{ className: 'layouts-change', 'aria-label': `${words.title}: ${layoutTitle(column)}` }}
        face={words.title}
        label={words.title}
      >
        {PRESET_IDS.filter((id) => id !== column.preset).map((id) =>
          menuItem(presets[id], () => showLayouts(request.of.with(index, id))),
        )}
        {scenario !== null &&
          menuItem(words.openRun(layoutTitle({ preset: null, layout: scenario })), () =>
            showLayouts(request.of.with(index, scenario)),
          )}
        <MenuSeparator />
        {column.problem === null &&
          (isPasted
            ? menuItem(words.places, () => setAsksPlaces(true))
            : menuItem(words.edit, editInBuilder))}
        {menuItem(words.paste, () => page.store.setState({ dialog: 'inspect' }))}
        {request.of.length < LAYOUTS_MAX &&
          unusedPreset !== undefined &&
          menuItem(words.add, () => showLayouts(request.of.toSpliced(index + 1, 0, unusedPreset)))}
        {request.of.length > 1 && menuItem(words.remove, () => showLayouts(request.of.toSpliced(index, 1)))}
      </MenuButton>
      {asksPlaces && (
        <ZoneCitiesDialog
          layout={column.layout}
          onClose={() => setAsksPlaces(false)}
          onDone={(layout) => {
            setAsksPlaces(false);
            showLayouts(request.of.with(index, layout));
          }}
        />
      )}
    </span>
  );
}

interface PlacesProps {
  readonly layout: ScenarioDoc;
  readonly onDone: (layout: ScenarioDoc) => void;
  readonly onClose: () => void;
}

/** A dialog that asks for the city of each zone, and for the round-trip times between the cities. */
function ZoneCitiesDialog({ layout, onDone, onClose }: PlacesProps) {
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
