import { zonesOf } from '../../scenario/builder/distances.ts';
import { refusalOf } from '../../scenario/builder/edits.ts';
import { loadOf, LOADS, readPercentOf } from '../../scenario/builder/load.ts';
import { withoutReaders } from '../../scenario/workloads/traits.ts';
import { PERCENTS, REGIONS, THREADS } from './steps.ts';
import { zoneName } from '../base/zone-name.ts';
import { sayLong } from '../strings/long.ts';
import { useBuilder } from './context.ts';
import { EditButton, Slider, Stepper } from './controls.tsx';

/** What clients do, and how the data is divided and replicated. */
export function LoadCard() {
  const { scenario, session } = useBuilder();
  const { cluster } = scenario;
  const workload = withoutReaders(scenario);
  const words = sayLong().builder;
  const zones = zonesOf(cluster);
  const threads = workload[0]?.threads;
  const reads = readPercentOf(scenario);
  return (
    <div className="builder-card">
      <section data-card="load" aria-label={words.load} tabIndex={-1}>
        <h2>{words.load}</h2>
        <div className="builder-choices">
          {LOADS.map((load) => (
            <EditButton key={load} edit={{ do: 'load', load }} aria-pressed={load === loadOf(scenario)}>
              {words.loads[load]}
            </EditButton>
          ))}
        </div>
        {loadOf(scenario) === null && (
          <p className="builder-note">{words.ownLoad(workload.map(({ kind }) => kind).join(', '))}</p>
        )}
        {threads !== undefined && (
          <Slider
            name={words.threads}
            steps={THREADS}
            value={threads}
            words={String}
            edit={(value) => ({ do: 'threads', value })}
          />
        )}
        {reads !== null && (
          <Slider
            name={words.reads}
            steps={PERCENTS}
            value={reads}
            words={(value) => `${value} %`}
            edit={(value) => ({ do: 'reads', value })}
          />
        )}
        <label className="builder-row">
          {words.clientsIn}
          <select
            className="field"
            value={cluster.clientAz}
            onChange={({ target }) => session.edit({ do: 'clients', zone: target.value })}
          >
            {zones.map((zone) => (
              <option key={zone.id} value={zone.id}>
                {zoneName(zone)}
              </option>
            ))}
          </select>
        </label>
      </section>
      <section data-card="data" aria-label={words.data} tabIndex={-1}>
        <h2>{words.data}</h2>
        <Stepper
          name={words.regions}
          steps={REGIONS}
          value={cluster.splitKeys.length + 1}
          edit={(value) => ({ do: 'regions', value })}
        />
        <Stepper
          name={words.replicas}
          value={cluster.replicas}
          edit={(value) => ({ do: 'replicas', value })}
        />
        <label className="builder-row">
          {words.leadersIn}
          <select
            className="field"
            value={cluster.leaderAz ?? ''}
            onChange={({ target }) => session.edit({ do: 'leaders', zone: target.value || null })}
          >
            <option value="">{words.anyZone}</option>
            {zones
              .filter(({ id }) => refusalOf(scenario, { do: 'leaders', zone: id }) === null)
              .map((zone) => (
                <option key={zone.id} value={zone.id}>
                  {zoneName(zone)}
                </option>
              ))}
          </select>
        </label>
      </section>
    </div>
  );
}
