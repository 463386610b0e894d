import { Users } from 'lucide-react';
import { type CSSProperties, type ReactNode, useState } from 'react';
import type { ZoneRow, Frame, PeerRow } from '../../model/frame.ts';
import { captureProcess, type StoreId } from '../../model/ids.ts';
import { citiesOfZones, cityOfZone } from '../../scenario/builder/cities.ts';
import { cityPlacementOf } from '../../scenario/builder/city-rules.ts';
import { distanceTo, shownZones, upstreamZones } from '../../scenario/builder/distances.ts';
import { zoneOfReader } from '../../scenario/builder/readers.ts';
import { pdZones, SERVER_KINDS } from '../../scenario/builder/servers.ts';
import type { ScenarioEdit } from '../../scenario/builder/edits.ts';
import type { City } from '../../scenario/document/cities.ts';
import { readWorkloadsOf } from '../../scenario/workloads/traits.ts';
import { ROUND_TRIP_STEPS_US } from './value-steps.ts';
import { formatRoundTrip } from '../strings/format.ts';
import { zoneName } from '../base/zone-name.ts';
import { useUi } from '../state/context.ts';
import { say } from '../strings/index.ts';
import { cityName } from './city-name.ts';
import { useBuilder } from './context.ts';
import { EditButton, RemoveButton, Stepper, useSlider } from './controls.tsx';
import { ReadClientItem } from './read-client-item.tsx';
import { ZoneRoundTripsDialog } from './dialogs.tsx';

/** With more Regions than this, a store shows counts of its replicas and leaders instead of a cell for each Region. */
const CELLS_MAX = 12;

/**
 * A row for each zone, or for each city if the document has cities. The longer a row's round trip to the clients, the further right its
 * card.
 */
export function ZonesEditor() {
  const { scenario } = useBuilder();
  const [showsPairs, setShowsPairs] = useState(false);
  // The id of the read client whose card is open. Kept here, so that the card stays open when the client moves to another zone.
  const [opened, setOpened] = useState<string | null>(null);
  const words = say.builder;
  const zones = shownZones(scenario);
  const cities = citiesOfZones(scenario, zones);
  const card = (zone: ZoneRow) => (
    <ZoneCard key={zone.id} zone={zone} cities={cities}>
      {readWorkloadsOf(scenario)
        .filter((reader) => zoneOfReader(scenario, reader) === zone.id)
        .map((reader) => (
          <ReadClientItem
            key={reader.id}
            reader={reader}
            isOpen={reader.id === opened}
            setOpen={(isOpen) => setOpened(isOpen ? reader.id : null)}
          />
        ))}
    </ZoneCard>
  );
  return (
    <section className="builder-zones" data-card="zones" aria-label={words.zones} tabIndex={-1}>
      <div className="builder-zones-bar">
        <EditButton edit={{ do: 'addZone' }} className="builder-add">
          + {words.zone}
        </EditButton>
        <EditButton edit={{ do: 'addCity' }} className="builder-add">
          + {words.city}
        </EditButton>
        <span className="builder-note">
          {cities.length === 0 ? zones.length > 1 && words.dragZone : cities.length > 1 && words.dragCity}
        </span>
        {upstreamZones(scenario.cluster).length > 1 && (
          <button type="button" className="btn" aria-haspopup="dialog" onClick={() => setShowsPairs(true)}>
            {words.eachPair}
          </button>
        )}
      </div>
      <ol data-cities={cities.length > 0 || undefined}>
        {cities.length === 0 &&
          zones.map((zone) => (
            <Line
              key={zone.id}
              name={zoneName(zone)}
              zones={[zone.id]}
              edit={(us) => ({ do: 'moveZone', zone: zone.id, us })}
            >
              {card(zone)}
            </Line>
          ))}
        {cities.map((city) => (
          <Line
            key={city.id}
            name={cityName(city.id)}
            zones={city.zones}
            edit={(us) => ({ do: 'moveCity', city: city.id, us })}
          >
            <CityBox city={city.id}>{zones.filter(({ id }) => city.zones.includes(id)).map(card)}</CityBox>
          </Line>
        ))}
      </ol>
      {showsPairs && <ZoneRoundTripsDialog onClose={() => setShowsPairs(false)} />}
    </section>
  );
}

interface LineProps {
  readonly name: string;
  readonly zones: City['zones'];
  readonly edit: (us: number) => ScenarioEdit;
  readonly children: ReactNode;
}

/** A row with the wire from the clients to a zone or a city, and the slider that sets the round-trip time. */
function Line({ name, zones, edit, children }: LineProps) {
  const { scenario } = useBuilder();
  const { clientAz: clientZone } = scenario.cluster;
  const words = say.builder;
  const isHome = zones.includes(clientZone);
  const { input, shown, share } = useSlider({
    steps: ROUND_TRIP_STEPS_US,
    value: distanceTo(scenario, zones),
    words: formatRoundTrip,
    edit,
  });
  const style: CSSProperties & { '--share': number } = { '--share': isHome ? 0 : share };
  return (
    <li style={style} data-far={(!isHome && share > 0.2) || undefined} aria-label={name}>
      <span className="builder-wire">
        <b className="num">
          {isHome && <Users aria-hidden="true" />}
          {isHome ? words.clients : shown}
        </b>
      </span>
      {!isHome && <input {...input} aria-label={words.distanceOf(name)} />}
      {children}
    </li>
  );
}

function CityBox({ city, children }: { city: string; children: ReactNode }) {
  const words = say.builder;
  const name = cityName(city);
  const replicas = cityPlacementOf(useBuilder().scenario)?.replicas.find((each) => each.city === city);
  return (
    <div className="builder-city">
      <header>
        <h3>{name}</h3>
        {replicas !== undefined && (
          <Stepper
            name={words.replicas}
            label={words.replicasIn(name)}
            value={replicas.count}
            edit={(value) => ({ do: 'cityReplicas', city, value })}
          />
        )}
        <EditButton
          edit={{ do: 'addZone', city }}
          className="builder-add"
          aria-label={words.addTo(words.zone, name)}
        >
          + {words.zone}
        </EditButton>
      </header>
      {children}
    </div>
  );
}

function ZoneCard({
  zone,
  cities,
  children,
}: {
  zone: ZoneRow;
  cities: readonly City[];
  children: ReactNode;
}) {
  const { scenario, session } = useBuilder();
  const { id } = zone;
  const words = say.builder;
  const name = zoneName(zone);
  // False for the downstream cluster's zone, which cannot be removed or given servers here.
  const isOwn = upstreamZones(scenario.cluster).some((each) => each.id === id);
  const Heading = cities.length === 0 ? 'h3' : 'h4';
  return (
    <div className="builder-zone">
      <header>
        <Heading>{name}</Heading>
        {cities.length > 0 && (
          <select
            aria-label={words.cityOf(name)}
            title={words.cityOf(name)}
            value={cityOfZone(scenario, id)}
            onChange={({ target }) => session.edit({ do: 'toCity', zone: id, city: target.value || null })}
          >
            {cities.map((city) => (
              <option key={city.id} value={city.id}>
                {cityName(city.id)}
              </option>
            ))}
            <option value="">{words.newCity}</option>
          </select>
        )}
        {isOwn && (
          <span className="builder-adds">
            {SERVER_KINDS.map((kind) => (
              <EditButton
                key={kind}
                edit={{ do: 'addServer', kind, zone: id }}
                className="builder-add"
                aria-label={words.addTo(words.servers[kind], name)}
              >
                + {words.servers[kind]}
              </EditButton>
            ))}
          </span>
        )}
      </header>
      {isOwn && <RemoveButton edit={{ do: 'removeZone', zone: id }} name={name} />}
      <ul>
        <Servers zone={id} />
        {scenario.cluster.recovery?.az === id && (
          <li data-kind="second">{words.secondCluster(scenario.cluster.recovery.stores)}</li>
        )}
        {children}
        <li className="builder-adds">
          <EditButton
            edit={{ do: 'addReader', zone: id }}
            className="builder-add"
            aria-label={words.addTo(words.reader.one, name)}
          >
            + {words.reader.one}
          </EditButton>
        </li>
      </ul>
    </div>
  );
}

/** Lists the document's stores, captures and PD members in a zone, in their state at the playhead. */
function Servers({ zone }: { zone: string }) {
  const { cluster } = useBuilder().scenario;
  const frame = useUi((state) => state.shown);
  const words = say.builder;
  const servers = [
    ...cluster.stores.map(
      (store, index) =>
        ({
          ...store,
          kind: 'store',
          index,
          id: `store-${index + 1}`,
          name: say.map.storeName(index + 1),
        }) as const,
    ),
    ...cluster.captures.map(
      (capture, index) =>
        ({
          ...capture,
          kind: 'capture',
          index,
          id: captureProcess(index),
          name: words.capture(captureProcess(index).slice('capture-'.length).toUpperCase()),
        }) as const,
    ),
    ...pdZones(cluster).map(
      (home, index) =>
        ({ az: home, kind: 'pd', index, id: `pd-${index + 1}`, name: `PD ${index + 1}` }) as const,
    ),
  ];
  return (
    <>
      {servers
        .filter((server) => server.az === zone)
        .map(({ kind, index, id, name }) => {
          const isDown = frame?.processes.some((row) => row.id === id && row.health === 'down') === true;
          return (
            <li key={id} data-kind={kind} data-down={isDown || undefined}>
              {name}
              {isDown ? (
                <em>{say.map.down}</em>
              ) : (
                kind === 'store' && frame !== null && <Replicas frame={frame} store={index + 1} />
              )}
              <RemoveButton edit={{ do: 'removeServer', kind, index }} name={name} />
            </li>
          );
        })}
    </>
  );
}

function Replicas({ frame, store }: { frame: Frame; store: StoreId }) {
  const regions = frame.regions.filter(({ cluster }) => cluster === 'upstream');
  const peers = frame.peers.filter((peer) => peer.store === store);
  const counts = say.builder.holds(peers.length, regions.filter(({ leader }) => leader === store).length);
  if (regions.length > CELLS_MAX) return <small>{counts}</small>;
  return (
    <span className="builder-cells" title={counts}>
      <span className="sr-only">{counts}</span>
      {regions.map(({ id, leader }) => {
        const peer = peers.find(({ region }) => region === id);
        return <i key={id} data-role={roleOf(peer, leader)} />;
      })}
    </span>
  );
}

function roleOf(peer: PeerRow | undefined, leader: StoreId): string {
  if (peer === undefined) return 'none';
  if (peer.store === leader) return 'leader';
  return peer.learner ? 'learner' : 'follower';
}
