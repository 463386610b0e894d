import { cityPlacementOf } from '../../scenario/builder/city-rules.ts';
import { upstreamZones } from '../../scenario/builder/distances.ts';
import { type ScenarioEdit, editRefusalOf } from '../../scenario/builder/edits.ts';
import {
  workloadPresetOf,
  WORKLOAD_PRESETS,
  readPercentOf,
  threadCountOf,
} from '../../scenario/builder/load.ts';
import { nonReadWorkloadsOf } from '../../scenario/workloads/traits.ts';
import { say, namesOf } from '../strings/index.ts';
import { PERCENT_STEPS, REGION_COUNT_STEPS, THREAD_STEPS } from './value-steps.ts';
import { zoneName } from '../base/zone-name.ts';
import { cityName } from '../base/city-name.ts';
import { Select } from '../widgets/controls.tsx';
import { useBuilder } from './context.ts';
import { EditButton, Slider, Stepper } from './controls.tsx';

/** The builder's card for the clients' workload, and for how the data is split into Regions and replicated. */
export function WorkloadCard() {
  const { scenario, session } = useBuilder();
  const { cluster } = scenario;
  const workload = nonReadWorkloadsOf(scenario);
  const strings = say.builder;
  const zones = upstreamZones(cluster);
  const threads = threadCountOf(scenario);
  const reads = readPercentOf(scenario);
  return (
    <div className="builder-card">
      <section data-card="load" aria-label={strings.load} tabIndex={-1}>
        <h2>{strings.load}</h2>
        <div className="builder-choices">
          {WORKLOAD_PRESETS.map((load) => (
            <EditButton
              key={load}
              edit={{ do: 'load', load }}
              aria-pressed={load === workloadPresetOf(scenario)}
            >
              {strings.loads[load]}
            </EditButton>
          ))}
        </div>
        {workloadPresetOf(scenario) === null && (
          <p className="builder-note">{strings.ownLoad(workload.map(({ kind }) => kind).join(', '))}</p>
        )}
        {threads !== undefined && (
          <Slider
            name={strings.threads}
            steps={THREAD_STEPS}
            value={threads}
            words={String}
            edit={(value) => ({ do: 'threads', value })}
          />
        )}
        {reads !== null && (
          <Slider
            name={strings.reads}
            steps={PERCENT_STEPS}
            value={reads}
            words={(value) => `${value}%`}
            edit={(value) => ({ do: 'reads', value })}
          />
        )}
        <label className="builder-row">
          {strings.clientsIn}
          <Select
            className="field"
            value={cluster.clientAz}
            options={zones.map(({ id }) => id)}
            labelOf={(zone) => namesOf({ cluster }).bareZone(zone)}
            onChange={(zone) => session.edit({ do: 'clients', zone })}
          />
        </label>
      </section>
      <section data-card="data" aria-label={strings.data} tabIndex={-1}>
        <h2>{strings.data}</h2>
        <Stepper
          name={strings.regions}
          steps={REGION_COUNT_STEPS}
          value={cluster.splitKeys.length + 1}
          edit={(value) => ({ do: 'regions', value })}
        />
        {cityPlacementOf(scenario) === null ? (
          <Stepper
            name={strings.replicas}
            value={cluster.replicas}
            edit={(value) => ({ do: 'replicas', value })}
          />
        ) : (
          <p className="builder-row">
            {strings.replicas} <b className="num">{strings.inCities(cluster.replicas)}</b>
          </p>
        )}
        <Leaders />
      </section>
    </div>
  );
}

function Leaders() {
  const { scenario, session } = useBuilder();
  const { cluster } = scenario;
  const strings = say.builder;
  const plan = cityPlacementOf(scenario);
  const choices: readonly { value: string; name: string; edit: ScenarioEdit }[] = [
    { value: '', name: strings.anyZone, edit: { do: 'leaders', zone: null } },
    ...(plan?.replicas ?? []).map(
      ({ city }) =>
        ({ value: `city:${city}`, name: cityName(city), edit: { do: 'leaderCity', city } }) as const,
    ),
    ...upstreamZones(cluster).map(
      (zone) => ({ value: zone.id, name: zoneName(zone), edit: { do: 'leaders', zone: zone.id } }) as const,
    ),
  ];
  const city = plan?.leaders ?? null;
  return (
    <label className="builder-row">
      {strings.leadersIn}
      <select
        className="field"
        value={cluster.leaderAz ?? (city === null ? '' : `city:${city}`)}
        onChange={({ target }) => {
          const chosenOption = choices.find(({ value }) => value === target.value);
          if (chosenOption !== undefined) session.edit(chosenOption.edit);
        }}
      >
        {choices
          .filter(({ edit }) => editRefusalOf(scenario, edit) === null)
          .map(({ value, name }) => (
            <option key={value} value={value}>
              {name}
            </option>
          ))}
      </select>
    </label>
  );
}
