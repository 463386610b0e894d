import { Play } from 'lucide-react';
import { useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { must } from '../../../base/assert.ts';
import { importCluster, zoneOfStore } from '../../../dump/cluster.ts';
import type { ImportedCluster } from '../../../dump/cluster.ts';
import { scenarioOfImportedCluster } from '../../../dump/document/index.ts';
import { withoutFalse } from '../../../dump/questions/fact.ts';
import type { Outage } from '../../../dump/questions/fact.ts';
import { diagnoseCluster } from '../../../dump/questions/index.ts';
import { trafficFacts, USD_PER_GB } from '../../../dump/questions/traffic.ts';
import type { ScenarioDoc } from '../../../scenario/document/document.ts';
import { usePage, usePauseOnMount } from '../../state/context.ts';
import { pastedClusterStore } from '../../state/pasted-cluster.ts';
import { showTool } from '../../state/tools.ts';
import { say } from '../../strings/index.ts';
import { Select, Button } from '../../widgets/controls.tsx';
import { ModalDialog } from '../../widgets/dialog.tsx';
import { ClusterFindingRow } from './finding-row.tsx';
import { PasteBox } from './paste-box.tsx';
import { ClusterChangePlanSection } from './plan-section.tsx';
import { LocalizedSentences, useImportStrings } from './sentences.tsx';
import { SymptomList, StoryLinks } from './symptoms.tsx';

/** The dialog that reads pasted output of a real cluster, lists findings about the cluster, and offers to simulate it. */
export function PasteDialog() {
  const { readings, zoneLabel } = useStore(pastedClusterStore);
  const importedCluster = useMemo(() => importCluster(readings, zoneLabel), [readings, zoneLabel]);
  // Pause the run: the dialog hides it, and parsing a large text needs the CPU.
  usePauseOnMount();
  return (
    <ModalDialog title={say.header.inspect} intro={say.paste.intro}>
      <PasteBox />
      {readings.length > 0 && <Facts imported={importedCluster} />}
      {importedCluster.kinds.size === 0 && <SymptomList />}
    </ModalDialog>
  );
}

function Facts({ imported }: { imported: ImportedCluster }) {
  const page = usePage();
  const keepNames = useStore(pastedClusterStore, (state) => state.keepNames);
  const [price, setPrice] = useState(USD_PER_GB);
  const findings = useMemo(() => diagnoseCluster(imported), [imported]);
  const { summary, problems, sections } = findings;
  const trafficCostFacts = useMemo(() => withoutFalse(trafficFacts(imported, price)), [imported, price]);
  const regionsById = useMemo(
    () => new Map(imported.regions.map((region) => [region.id, region])),
    [imported],
  );
  const words = useImportStrings();
  const simulation = useMemo(
    () => scenarioOfImportedCluster(imported, { keepNames, words }),
    [imported, keepNames, words],
  );
  const openScenario = (scenario: ScenarioDoc) => {
    pastedClusterStore.setState({
      zoneOfStore: new Map(imported.stores.keys().map((id) => [id, zoneOfStore(id, imported)])),
    });
    showTool(page.controller, null);
    void page.openDocument(scenario);
  };
  const runSimulation = (outage?: Outage) => {
    const { scenario } =
      outage === undefined ? simulation : scenarioOfImportedCluster(imported, { keepNames, words, outage });
    openScenario(must(scenario, 'the scenario of a cluster that can run'));
  };
  return (
    <>
      <div className="mt-4 flex flex-wrap items-center gap-x-4 gap-y-2 text-xs text-ink-2">
        <p className="flex-1 basis-72">
          <LocalizedSentences of={summary} between=" · " />
        </p>
        {imported.labels.some((label) => label !== imported.zoneLabel) && (
          <ZoneLabelChoice imported={imported} />
        )}
        {simulation.scenario !== null && (
          <Button look="ink" onClick={() => runSimulation()}>
            <Play size={12} aria-hidden="true" />
            {say.paste.run}
          </Button>
        )}
      </div>
      {problems.map((problem, i) => (
        <p key={i} role="alert" className="mt-2 rounded-lg bg-warn-soft px-3 py-2 text-xs wrap-anywhere">
          <LocalizedSentences of={[problem]} />
        </p>
      ))}
      {imported.whole.has('store') && imported.whole.has('region') && (
        <ClusterChangePlanSection
          imported={imported}
          findings={findings}
          regionsById={regionsById}
          price={price}
          watch={openScenario}
        />
      )}
      {sections.map(({ topic, facts }) => (
        <section key={topic} aria-labelledby={`topic-${topic}`} className="mt-4">
          <div className="mb-1 flex flex-wrap items-center justify-between gap-x-4">
            <h3 id={`topic-${topic}`} className="chart-voice text-[19px]">
              <LocalizedSentences of={[[`topic.${topic}`]]} />
            </h3>
            {facts[0]?.says[0] === 'all.traffic' && (
              <label className="flex items-center gap-2 text-xs text-ink-2">
                {say.paste.price}
                <input
                  type="number"
                  min={0}
                  step={0.005}
                  defaultValue={price}
                  className="field w-20"
                  onChange={({ target }) => setPrice(Math.max(0, target.valueAsNumber || 0))}
                />
              </label>
            )}
          </div>
          <ul>
            {(topic === 'traffic' ? trafficCostFacts : facts).map((fact, i) => (
              <ClusterFindingRow
                key={`${fact.says[0]} ${i}`}
                fact={fact}
                imported={imported}
                regionsById={regionsById}
                run={simulation.scenario === null ? null : runSimulation}
              />
            ))}
          </ul>
          <div className="pl-6">
            <StoryLinks symptoms={facts.flatMap(({ symptom }) => symptom ?? [])} />
          </div>
        </section>
      ))}
      {imported.stores.size + imported.regions.length > 0 && (
        <SimulationNotes simulation={simulation} keepNames={keepNames} />
      )}
    </>
  );
}

/** A menu that chooses which store label names a store's zone. */
function ZoneLabelChoice({ imported }: { imported: ImportedCluster }) {
  return (
    <label className="flex items-center gap-2">
      {say.paste.zoneLabel}
      <Select
        className="field max-w-40"
        value={imported.zoneLabel ?? ''}
        options={imported.zoneLabel === null ? ['', ...imported.labels] : imported.labels}
        labelOf={(label) => label || '—'}
        onChange={(zoneLabel) => pastedClusterStore.setState({ zoneLabel })}
      />
    </label>
  );
}

/** Lists how the simulation differs from the real cluster, or says why the cluster cannot be simulated. */
function SimulationNotes({
  simulation,
  keepNames,
}: {
  simulation: ReturnType<typeof scenarioOfImportedCluster>;
  keepNames: boolean;
}) {
  return (
    <section className="mt-5 rounded-xl border border-line px-4 py-3 text-xs leading-[18px] text-ink-2">
      <h3 className="chart-voice mb-1 text-[19px] text-ink">{say.paste.simulation}</h3>
      <ul className="list-disc pl-4 wrap-anywhere">
        {(simulation.scenario === null ? [simulation.why] : simulation.notes).map((note) => (
          <li key={note[0]}>
            <LocalizedSentences of={[note]} />
          </li>
        ))}
      </ul>
      {simulation.scenario !== null && (
        <label className="mt-2 flex min-h-6 items-center gap-2 text-ink">
          <input
            type="checkbox"
            checked={keepNames}
            onChange={({ target }) => pastedClusterStore.setState({ keepNames: target.checked })}
          />
          {say.paste.keepNames}
        </label>
      )}
    </section>
  );
}
