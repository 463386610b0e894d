import { Play } from 'lucide-react';
import { type ComponentProps, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { type ImportedCluster, zoneOfStore } from '../../../dump/cluster.ts';
import { scenarioOfImportedCluster } from '../../../dump/document/index.ts';
import { planFacts } from '../../../dump/plan/facts.ts';
import { type ClusterChangePlan, planClusterChange } from '../../../dump/plan/index.ts';
import { planReportOf } from '../../../dump/plan/report.ts';
import type { ClusterFindings } from '../../../dump/questions/index.ts';
import { LABEL_TEXT } from '../../../model/placement/labels.ts';
import type { ScenarioDoc } from '../../../scenario/document/document.ts';
import { LIMITS } from '../../../scenario/document/limits.ts';
import { pastedClusterStore } from '../../state/pasted-cluster.ts';
import { say } from '../../strings/index.ts';
import { CodeInput, Button } from '../../widgets/controls.tsx';
import { ClusterFindingRow } from './finding-row.tsx';
import { PlannedStoreSizeBars } from './plan-bars.tsx';
import { LocalizedSentences, useImportStrings } from './sentences.tsx';

interface Props {
  readonly imported: ImportedCluster;
  readonly findings: ClusterFindings;
  readonly regionsById: ComponentProps<typeof ClusterFindingRow>['regionsById'];
  /** The price of cross-zone traffic, in US dollars per GB. */
  readonly price: number;
  readonly watch: (scenario: ScenarioDoc) => void;
}

/**
 * The section that plans a change of the imported cluster. The change is typed as for `inspect --plan`, or built from menus that write the
 * same text.
 */
export function ClusterChangePlanSection(props: Props) {
  const { imported } = props;
  const planText = useStore(pastedClusterStore, (state) => state.plan);
  const [text, setText] = useState(planText);
  const plan = useMemo(
    () => (planText === '' ? null : planClusterChange(imported, planText)),
    [imported, planText],
  );
  const words = say.paste.plan;
  const setPlanText = (next: string) => {
    setText(next);
    pastedClusterStore.setState({ plan: next.trim() });
  };
  // Append a step to the planned change. Replace the plan instead if it cannot be parsed, or is a restart, which cannot be combined with
  // other steps.
  const appendStep = (step: string) =>
    setPlanText(plan?.ok === true && plan.value.restart === null ? `${planText}; ${step}` : step);
  const removedStores = plan?.ok === true ? plan.value.change.remove : [];
  const zones = [...imported.zones.keys()].filter((zone) => LABEL_TEXT.test(zone));
  const stepMenu = (name: string, options: readonly (readonly [step: string, label: string])[]) => (
    <select
      className="field w-36"
      aria-label={name}
      value=""
      onChange={({ target }) => appendStep(target.value)}
    >
      <option value="" disabled>
        {name}
      </option>
      {options.map(([step, label]) => (
        <option key={step} value={step}>
          {label}
        </option>
      ))}
    </select>
  );
  return (
    <section aria-labelledby="topic-plan" className="mt-4 rounded-xl border border-line px-4 py-3">
      <h3 id="topic-plan" className="chart-voice mb-2 text-[19px]">
        {words.title}
      </h3>
      <div className="flex flex-wrap gap-2">
        {stepMenu(
          words.remove,
          [...imported.stores.values()]
            .filter(
              ({ id, state }) => state !== 'Tombstone' && state !== 'Offline' && !removedStores.includes(id),
            )
            .map(({ id }) => [`remove ${id}`, words.store(id, zoneOfStore(id, imported))]),
        )}
        {stepMenu(words.add, [
          ...zones.map((zone) => [`add 1 zone=${zone}`, words.addIn(zone)] as const),
          zones.length === 0 ? ['add 1', words.addOne] : [`add zone=zone-${zones.length + 1}`, words.addZone],
        ])}
        {stepMenu(
          words.replicas,
          [1, 3, 5, LIMITS.replicas]
            .filter((count) => count !== imported.settings.maxReplicas)
            .map((count) => [`replicas ${count}`, String(count)]),
        )}
        <Button onClick={() => setPlanText('restart')}>{words.restart}</Button>
      </div>
      <form
        className="mt-2 flex gap-2"
        onSubmit={(event) => {
          event.preventDefault();
          setPlanText(text);
        }}
      >
        <CodeInput
          className="field num min-w-0 flex-1"
          aria-label={words.steps}
          placeholder="remove 1 4; add 2 zone=east; replicas 5; limit 60"
          value={text}
          onChange={setText}
        />
        <Button type="submit">{words.submit}</Button>
        {planText !== '' && (
          <Button look="ghost" onClick={() => setPlanText('')}>
            {words.clear}
          </Button>
        )}
      </form>
      {plan?.ok === false && (
        <p role="alert" className="mt-2 rounded-lg bg-warn-soft px-3 py-2 text-xs wrap-anywhere">
          <LocalizedSentences of={[plan.error]} />
        </p>
      )}
      {plan?.ok === true && <Answer {...props} plan={plan.value} />}
    </section>
  );
}

function Answer({
  plan,
  imported,
  findings,
  regionsById,
  price,
  watch,
}: Props & { plan: ClusterChangePlan }) {
  const keepNames = useStore(pastedClusterStore, (state) => state.keepNames);
  const words = useImportStrings();
  const simulation = useMemo(
    () => scenarioOfImportedCluster(imported, { keepNames, words, plan }),
    [imported, keepNames, words, plan],
  );
  const { scenario } = simulation;
  return (
    <>
      {plan.restart === null && <PlannedStoreSizeBars stores={planReportOf(plan, price).stores} />}
      <ul className="mt-3">
        {planFacts(plan, price, findings).map((fact, i) => (
          <ClusterFindingRow
            key={`${fact.says[0]} ${i}`}
            fact={fact}
            imported={imported}
            regionsById={regionsById}
            run={null}
          />
        ))}
      </ul>
      <div className="flex flex-wrap items-center gap-x-4 gap-y-2 border-t border-hairline pt-3 text-xs text-ink-2">
        <p className="flex-1 basis-72">
          <LocalizedSentences
            of={
              simulation.scenario === null
                ? [simulation.why]
                : simulation.notes.filter(([id]) => REHEARSAL_NOTES.includes(id))
            }
          />
        </p>
        {scenario !== null && (
          <Button look="ink" onClick={() => watch(scenario)}>
            <Play size={12} aria-hidden="true" />
            {say.paste.whatIf}
          </Button>
        )}
      </div>
    </>
  );
}

/**
 * The notes on how the simulation differs from the real cluster that apply only to a planned change. The other notes apply to every run,
 * and are shown at the end of the dialog.
 */
const REHEARSAL_NOTES: readonly string[] = [
  'run.clock',
  'run.only-plan',
  'run.one-limit',
  'run.cannot-finish',
];
