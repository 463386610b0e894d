import { Play } from 'lucide-react';
import { useEffect, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { must } from '../../../base/assert.ts';
import { simulationOf } from '../../../dump/document/index.ts';
import { dumpOf } from '../../../dump/dump.ts';
import type { Dump } from '../../../dump/dump.ts';
import { holding } from '../../../dump/questions/fact.ts';
import type { Outage } from '../../../dump/questions/fact.ts';
import { findingsOf } from '../../../dump/questions/index.ts';
import { traffic, USD_PER_GB } from '../../../dump/questions/traffic.ts';
import type { ScenarioDoc } from '../../../scenario/document/document.ts';
import { usePage } from '../../state/context.ts';
import { pasted } from '../../state/pasted.ts';
import { say } from '../../strings/index.ts';
import { Sheet } from '../../widgets/dialog.tsx';
import { FactRow } from './fact-row.tsx';
import { PasteBox } from './paste-box.tsx';
import { PlanSection } from './plan-section.tsx';
import { Sentences, useWords } from './sentences.tsx';
import { StoryLinks, SymptomShelf } from './symptoms.tsx';

/** What a real cluster says of itself goes in; facts come out, and a simulation if one asks for it. */
export function InspectDialog() {
  const { store, controller } = usePage();
  const { readings, zoneLabel } = useStore(pasted);
  const dump = useMemo(() => dumpOf(readings, zoneLabel), [readings, zoneLabel]);
  // Nobody watches the run behind the sheet, and a large text needs the processor.
  useEffect(() => controller.pause(), [controller]);
  return (
    <Sheet
      title={say.header.inspect}
      intro={say.inspect.intro}
      wide
      onClose={() => store.setState({ dialog: null })}
    >
      <PasteBox />
      {readings.length > 0 && <Facts dump={dump} />}
      {dump.kinds.size === 0 && <SymptomShelf />}
    </Sheet>
  );
}

function Facts({ dump }: { dump: Dump }) {
  const page = usePage();
  const keepNames = useStore(pasted, (state) => state.keepNames);
  const [price, setPrice] = useState(USD_PER_GB);
  const { summary, problems, sections } = useMemo(() => findingsOf(dump), [dump]);
  const priced = useMemo(() => holding(traffic(dump, price)), [dump, price]);
  const regionsById = useMemo(() => new Map(dump.regions.map((region) => [region.id, region])), [dump]);
  const words = useWords();
  const simulation = useMemo(() => simulationOf(dump, { keepNames, words }), [dump, keepNames, words]);
  const watch = (doc: ScenarioDoc) => {
    page.store.setState({ look: 'story' });
    void page.openDocument(doc);
  };
  const run = (outage?: Outage) => {
    const { doc } = outage === undefined ? simulation : simulationOf(dump, { keepNames, words, outage });
    watch(must(doc, 'the scenario of a cluster that can run'));
  };
  return (
    <>
      <div className="mt-4 flex flex-wrap items-center gap-x-4 gap-y-2 text-xs text-ink-2">
        <p className="flex-1 basis-72">
          <Sentences of={summary} between=" · " />
        </p>
        {dump.labels.some((label) => label !== dump.zoneLabel) && <ZoneLabelChoice dump={dump} />}
        {simulation.doc !== null && (
          <button type="button" className="btn btn-ink" onClick={() => run()}>
            <Play size={12} aria-hidden="true" />
            {say.inspect.run}
          </button>
        )}
      </div>
      {problems.map((problem, i) => (
        <p key={i} role="alert" className="mt-2 rounded-lg bg-warn-soft px-3 py-2 text-xs wrap-anywhere">
          <Sentences of={[problem]} />
        </p>
      ))}
      {dump.whole.has('store') && dump.whole.has('region') && (
        <PlanSection dump={dump} regionsById={regionsById} price={price} watch={watch} />
      )}
      {sections.map(({ topic, facts }) => (
        <section key={topic} aria-labelledby={`topic-${topic}`} className="mt-4">
          <div className="mb-1 flex flex-wrap items-center justify-between gap-x-4">
            <h3 id={`topic-${topic}`} className="chart-voice text-[19px]">
              <Sentences of={[[`topic.${topic}`]]} />
            </h3>
            {facts[0]?.says[0] === 'all.traffic' && (
              <label className="flex items-center gap-2 text-xs text-ink-2">
                {say.inspect.price}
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
            {(topic === 'traffic' ? priced : facts).map((fact, i) => (
              <FactRow
                key={`${fact.says[0]} ${i}`}
                fact={fact}
                dump={dump}
                regionsById={regionsById}
                run={simulation.doc === null ? null : run}
              />
            ))}
          </ul>
          <div className="pl-6">
            <StoryLinks symptoms={facts.flatMap(({ symptom }) => symptom ?? [])} />
          </div>
        </section>
      ))}
      {dump.stores.size + dump.regions.length > 0 && (
        <SimulationNotes simulation={simulation} keepNames={keepNames} />
      )}
    </>
  );
}

/** Which of the stores' labels names their zone. */
function ZoneLabelChoice({ dump }: { dump: Dump }) {
  return (
    <label className="flex items-center gap-2">
      {say.inspect.zoneLabel}
      <select
        className="field max-w-40"
        value={dump.zoneLabel ?? ''}
        onChange={({ target }) => pasted.setState({ zoneLabel: target.value })}
      >
        {dump.zoneLabel === null && <option value="">—</option>}
        {dump.labels.map((label) => (
          <option key={label}>{label}</option>
        ))}
      </select>
    </label>
  );
}

/** Where the simulation differs from the real cluster, or why there is none. */
function SimulationNotes({
  simulation,
  keepNames,
}: {
  simulation: ReturnType<typeof simulationOf>;
  keepNames: boolean;
}) {
  return (
    <section className="mt-5 rounded-xl border border-line px-4 py-3 text-xs leading-[18px] text-ink-2">
      <h3 className="chart-voice mb-1 text-[19px] text-ink">{say.inspect.simulation}</h3>
      <ul className="list-disc pl-4 wrap-anywhere">
        {(simulation.doc === null ? [simulation.why] : simulation.notes).map((note) => (
          <li key={note[0]}>
            <Sentences of={[note]} />
          </li>
        ))}
      </ul>
      {simulation.doc !== null && (
        <label className="mt-2 flex min-h-6 items-center gap-2 text-ink">
          <input
            type="checkbox"
            checked={keepNames}
            onChange={({ target }) => pasted.setState({ keepNames: target.checked })}
          />
          {say.inspect.keepNames}
        </label>
      )}
    </section>
  );
}
