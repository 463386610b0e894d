import { BookOpen } from 'lucide-react';
import { type ReaderReport, type ReadPolicy, readClientProcess, REPLICA_READS } from '../../model/reads.ts';
import { US_PER_MS } from '../../model/time.ts';
import { formatStaleness } from '../../model/words/amounts.ts';
import { shownZones } from '../../scenario/builder/distances.ts';
import type { ScenarioEdit } from '../../scenario/builder/edits.ts';
import { zoneOfReader } from '../../scenario/builder/readers.ts';
import type { ReadsWorkload } from '../../scenario/workloads/reads.ts';
import { useUi } from '../state/context.ts';
import { briefDuration, bytes } from '../strings/format.ts';
import { say, namesOf } from '../strings/index.ts';
import { Select } from '../widgets/controls.tsx';
import { PopoverButton } from '../widgets/popover-button.tsx';
import { FloatingCard } from '../widgets/floating-card.tsx';
import { useBuilder } from './context.ts';
import { EditButton, RemoveButton, Slider, Toggle } from './controls.tsx';
import { STALENESS_STEPS_US } from './value-steps.ts';

interface ReaderProps {
  readonly reader: ReadsWorkload;
  readonly isOpen: boolean;
  readonly setOpen: (isOpen: boolean) => void;
}

/** A reading client, listed among the servers of its zone. Shows its read policy, and opens a card to change the policy. */
export function ReadClientItem({ reader, isOpen, setOpen }: ReaderProps) {
  const process = readClientProcess(reader.id);
  const isDown = useUi(({ shown }) => shown?.processes.find(({ id }) => id === process)?.health === 'down');
  const name = say.builder.reader.name(reader.id);
  return (
    <li data-kind="reader" data-down={isDown || undefined}>
      <PopoverButton
        data-card="readers"
        open={isOpen}
        setOpen={setOpen}
        card={(place) => (
          <FloatingCard {...place} label={name} side="bottom" align="start" className="builder-reader">
            <h2>{name}</h2>
            <Figures id={reader.id} />
            <Controls reader={reader} />
          </FloatingCard>
        )}
      >
        <BookOpen aria-hidden="true" />
        {name} {isDown ? <em>{say.map.down}</em> : <small>{wayOf(reader)}</small>}
      </PopoverButton>
      <RemoveButton edit={{ do: 'removeReader', reader: reader.id }} name={name} />
    </li>
  );
}

/** True if `replicaRead` has no effect: a stale read goes to any replica, unless the nearest is asked for. */
function ignoresChoice({ replicaRead, stalenessUs }: ReadPolicy): boolean {
  return stalenessUs > 0 && replicaRead !== 'closest-replicas' && replicaRead !== 'leader-and-follower';
}

function wayOf(reader: ReadPolicy): string {
  const strings = say.builder.reader;
  const replicas = strings.replicas[ignoresChoice(reader) ? 'leader-and-follower' : reader.replicaRead];
  if (reader.stalenessUs === 0) return strings.way(replicas);
  return strings[reader.bounded ? 'boundedWay' : 'staleWay'](
    strings.way(replicas),
    formatStaleness(reader.stalenessUs),
  );
}

/** Formatters for a read client's median latency and cross-zone bytes per read. Each returns null if no read was answered. */
const FIGURES = {
  latency: ({ latency }) => (latency === null ? null : briefDuration(latency.p50Ms * US_PER_MS)),
  traffic: ({ crossAzBytes, answered }) =>
    answered === 0 ? null : bytes(Math.round(crossAzBytes / answered)),
} satisfies Record<string, (report: ReaderReport) => string | null>;

/** Shows a read client's latency and traffic in the run, and their values before the last edit if those differ. */
function Figures({ id }: { id: string }) {
  const { drawn, former } = useBuilder();
  const strings = say.builder;
  const reports = [drawn, former].map((run) => run?.readers.find((each) => each.id === id));
  return (['latency', 'traffic'] as const).map((figure) => {
    const [value = null, was = null] = reports.map((report) => report && FIGURES[figure](report));
    return (
      <p key={figure} className="builder-row" data-figure={figure}>
        {strings.reader.figures[figure]}
        <span className="whitespace-nowrap">
          <b className="num">{value ?? '–'}</b>
          {was !== null && was !== value && <small>{strings.was(was)}</small>}
        </span>
      </p>
    );
  });
}

function Controls({ reader }: { reader: ReadsWorkload }) {
  const { scenario, session, moment } = useBuilder();
  const { id, replicaRead, stalenessUs, bounded, labels } = reader;
  const strings = say.builder.reader;
  const policy = (change: Partial<ReadPolicy>): ScenarioEdit => ({ do: 'readPolicy', reader: id, change });
  const labelTexts = Object.entries(labels ?? {}).map((pair) => pair.join('='));
  return (
    <>
      <label className="builder-row">
        {strings.runsIn}
        <Select
          className="field"
          value={zoneOfReader(scenario, reader)}
          options={shownZones(scenario).map((zone) => zone.id)}
          labelOf={(zone) => namesOf(scenario).bareZone(zone)}
          onChange={(zone) => session.edit({ do: 'moveReader', reader: id, zone })}
        />
      </label>
      <fieldset className="builder-choices">
        <legend>{strings.asks}</legend>
        {REPLICA_READS.map((each) => (
          <EditButton
            key={each}
            edit={policy({ replicaRead: each })}
            aria-pressed={each === replicaRead}
            title={`tidb_replica_read = ${each}`}
          >
            {strings.replicas[each]}
          </EditButton>
        ))}
      </fieldset>
      <Slider
        name={strings.asOf}
        steps={STALENESS_STEPS_US}
        value={stalenessUs}
        words={(us) => (us === 0 ? strings.now : strings.ago(formatStaleness(us)))}
        edit={(us) => policy({ stalenessUs: us })}
      />
      <Toggle name={strings.bounded} isOn={bounded} edit={policy({ bounded: !bounded })} />
      <div className="builder-note" aria-live="polite">
        {ignoresChoice(reader) && <p>{strings.anyReplica}</p>}
        {!bounded && stalenessUs >= moment && <p>{strings.waits(formatStaleness(stalenessUs))}</p>}
        {replicaRead === 'closest-replicas' && labelTexts.length > 0 && (
          <p>{strings.close(labelTexts.join(', '))}</p>
        )}
      </div>
    </>
  );
}
