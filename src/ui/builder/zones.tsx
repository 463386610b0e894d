import { Users } from 'lucide-react';
import { type CSSProperties, type ReactNode, useState } from 'react';
import type { ZoneRow, Frame, PeerRow } from '../../model/frame.ts';
import { captureProcess, storeProcessIn, type StoreId } from '../../model/ids.ts';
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
import { cityName } from '../base/city-name.ts';
import { useBuilder } from './context.ts';
import { EditButton, RemoveButton, Stepper, useSlider } from './controls.tsx';
import { ReadClientItem } from './read-client-item.tsx';
import { ZoneRoundTripsDialog } from './dialogs.tsx';
import { storeIdsOf, storeSpecOf } from '../../scenario/document/ids.ts';
import { Select, Button } from '../widgets/controls.tsx';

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
  const strings = say.builder;
  const zones = shownZones(scenario);
  const cities = citiesOfZones(scenario, zones);
  const renderZoneCard = (zone: ZoneRow) => (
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
    <section className="builder-zones" data-card="zones" aria-label={strings.zones} tabIndex={-1}>
      <div className="builder-zones-bar">
        <EditButton edit={{ do: 'addZone' }} className="builder-add">
          + {strings.zone}
        </EditButton>
        <EditButton edit={{ do: 'addCity' }} className="builder-add">
          + {strings.city}
        </EditButton>
        <span className="builder-note">
          {cities.length === 0 ? zones.length > 1 && strings.dragZone : cities.length > 1 && strings.dragCity}
        </span>
        {zones.length > 1 && (
          <Button aria-haspopup="dialog" onClick={() => setShowsPairs(true)}>
            {strings.eachPair}
          </Button>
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
              {renderZoneCard(zone)}
            </Line>
          ))}
        {cities.map((city) => (
          <Line
            key={city.id}
            name={cityName(city.id)}
            zones={city.zones}
            edit={(us) => ({ do: 'moveCity', city: city.id, us })}
          >
            <CityBox city={city.id}>
              {zones.filter(({ id }) => city.zones.includes(id)).map(renderZoneCard)}
            </CityBox>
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
  const strings = say.builder;
  const hasClientZone = zones.includes(clientZone);
  const { input, shown, share } = useSlider({
    steps: ROUND_TRIP_STEPS_US,
    value: distanceTo(scenario, zones),
    words: formatRoundTrip,
    edit,
  });
  const style: CSSProperties & { '--share': number } = { '--share': hasClientZone ? 0 : share };
  return (
    <li style={style} data-far={(!hasClientZone && share > 0.2) || undefined} aria-label={name}>
      <span className="builder-wire">
        <b className="num">
          {hasClientZone && <Users aria-hidden="true" />}
          {hasClientZone ? strings.clients : shown}
        </b>
      </span>
      {!hasClientZone && <input {...input} aria-label={strings.distanceOf(name)} />}
      {children}
    </li>
  );
}

function CityBox({ city, children }: { city: string; children: ReactNode }) {
  const strings = say.builder;
  const name = cityName(city);
  const replicas = cityPlacementOf(useBuilder().scenario)?.replicas.find((each) => each.city === city);
  return (
    <div className="builder-city">
      <header>
        <h3>{name}</h3>
        {replicas !== undefined && (
          <Stepper
            name={strings.replicas}
            label={strings.replicasIn(name)}
            value={replicas.count}
            edit={(value) => ({ do: 'cityReplicas', city, value })}
          />
        )}
        <EditButton
          edit={{ do: 'addZone', city }}
          className="builder-add"
          aria-label={strings.addTo(strings.zone, name)}
        >
          + {strings.zone}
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
  const strings = say.builder;
  const name = zoneName(zone);
  // False for the downstream cluster's zone, which cannot be removed or given servers here.
  const isUpstreamZone = upstreamZones(scenario.cluster).some((each) => each.id === id);
  const Heading = cities.length === 0 ? 'h3' : 'h4';
  return (
    <div className="builder-zone">
      <header>
        <Heading>{name}</Heading>
        {cities.length > 0 && (
          <Select
            aria-label={strings.cityOf(name)}
            title={strings.cityOf(name)}
            value={cityOfZone(scenario, id) ?? ''}
            options={[...cities.map((city) => city.id), '']}
            labelOf={(city) => (city === '' ? strings.newCity : cityName(city))}
            onChange={(city) => session.edit({ do: 'toCity', zone: id, city: city || null })}
          />
        )}
        {isUpstreamZone && (
          <span className="builder-adds">
            {SERVER_KINDS.map((kind) => (
              <EditButton
                key={kind}
                edit={{ do: 'addServer', kind, zone: id }}
                className="builder-add"
                aria-label={strings.addTo(strings.servers[kind], name)}
              >
                + {strings.servers[kind]}
              </EditButton>
            ))}
          </span>
        )}
      </header>
      {isUpstreamZone && <RemoveButton edit={{ do: 'removeZone', zone: id }} name={name} />}
      <ul>
        <Servers zone={id} />
        {scenario.cluster.recovery?.az === id && (
          <li data-kind="second">{strings.secondCluster(scenario.cluster.recovery.stores)}</li>
        )}
        {children}
        <li className="builder-adds">
          <EditButton
            edit={{ do: 'addReader', zone: id }}
            className="builder-add"
            aria-label={strings.addTo(strings.reader.one, name)}
          >
            + {strings.reader.one}
          </EditButton>
        </li>
      </ul>
    </div>
  );
}

/** Lists the document's stores, captures and PD members in a zone, in their state at the playhead. */
function Servers({ zone }: { zone: string }) {
  const { scenario } = useBuilder();
  const { cluster } = scenario;
  const frame = useUi((state) => state.shown);
  const strings = say.builder;
  const servers = [
    ...storeIdsOf(cluster).map(
      (store, index) =>
        ({
          az: storeSpecOf(cluster, store)?.az,
          kind: 'store',
          index,
          store,
          id: storeProcessIn('upstream', store),
          name: say.map.storeName(store),
        }) as const,
    ),
    ...cluster.captures.map(
      (capture, index) =>
        ({
          ...capture,
          kind: 'capture',
          index,
          id: captureProcess(index),
          name: strings.capture(captureProcess(index).slice('capture-'.length).toUpperCase()),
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
        .map((server) => {
          const { kind, index, id, name } = server;
          const isDown = frame?.processes.some((row) => row.id === id && row.health === 'down') === true;
          return (
            <li key={id} data-kind={kind} data-down={isDown || undefined}>
              {name}
              {isDown ? (
                <em>{say.map.down}</em>
              ) : (
                server.kind === 'store' && frame !== null && <Replicas frame={frame} store={server.store} />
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
