import { useState } from 'react';
import type { ImportedRegionCounts } from '../../../model/imported-counts.ts';
import { US_PER_S } from '../../../model/time.ts';
import type { ScenarioDoc } from '../../../scenario/document/document.ts';
import { simulatesRollingRestart, realRegionCountOf } from '../../../scenario/document/imported.ts';
import { showTool } from '../../state/tools.ts';
import { formatCount } from '../../strings/format.ts';
import { refTo } from '../../base/refs.ts';
import { usePage, useUi } from '../../state/context.ts';
import { say } from '../../strings/index.ts';
import { outageAndProgressCurves } from './imported-curves.ts';
import { realRegionCount, plannedStepCount } from '../../subjects/imported.ts';
import { CountOverTimeChart } from './count-chart.tsx';
import { useImportedCluster } from './use-imported.ts';

/** This many unavailable Regions are listed, until a click shows them all. */
const LISTED_REGIONS_MAX = 24;

/** Charts of the planned change's progress and of the number of unavailable Regions, over the same time range. */
export function ImportedClusterCharts() {
  const importedCluster = useImportedCluster();
  const { points, at, newest } = useUi((state) => ({
    points: state.series?.census,
    at: state.shownAt,
    newest: state.shownNewest,
  }));
  if (importedCluster === null) return null;
  const { scenario, frame, counts } = importedCluster;
  const words = say.board;
  const { stopped, done, end, leastAt } = outageAndProgressCurves(scenario, counts, points ?? [], at, newest);
  const { rehearsal } = scenario;
  const plannedSteps = plannedStepCount(scenario, counts);
  const state = frame.rehearsal?.state ?? progressOf(counts, plannedSteps);
  const peakStoppedCount = Math.max(...stopped.map(({ value }) => value));
  const now = realRegionCount(scenario, counts.stopped);
  return (
    <div className="imported-charts" data-both={plannedSteps > 0 || undefined}>
      {plannedSteps > 0 && (
        <CountOverTimeChart
          title={titleOf(scenario)}
          tone="water"
          curve={done}
          // PD's balancing picks Regions at random and may move more replicas than planned, so the total shown can grow. The chart's goal
          // line stays at the planned number.
          of={Math.max(plannedSteps, counts.done)}
          top={Math.max(plannedSteps, ...done.map(({ value }) => value))}
          goal={plannedSteps}
          note={state === 'moving' ? '' : words[state]}
          end={end}
          speedup={rehearsal?.speedup ?? null}
          mark={
            leastAt === null ? null : { at: leastAt, words: words.least((rehearsal?.leastS ?? 0) * US_PER_S) }
          }
        />
      )}
      <CountOverTimeChart
        title={words.stopped}
        tone="accent"
        curve={stopped}
        of={counts.regions}
        top={peakStoppedCount}
        note={peakWords(peakStoppedCount, now)}
        end={end}
        isFlat={peakStoppedCount === 0 && plannedSteps > 0}
      />
      <StoppedRegions scenario={scenario} stopped={counts.stopped} />
    </div>
  );
}

function titleOf(scenario: ScenarioDoc): string {
  const { replicas = 1, dropped = 0 } = scenario.rehearsal ?? {};
  const words = say.board;
  if (simulatesRollingRestart(scenario)) return words.restarted;
  if (dropped === 0) return words.moved;
  return replicas === 0 ? words.removed : words.changed;
}

function progressOf(
  { obstacle, done }: ImportedRegionCounts,
  planned: number,
): 'stalled' | 'moving' | 'done' {
  if (obstacle !== null) return 'stalled';
  return done < planned ? 'moving' : 'done';
}

function peakWords(peak: number, now: number): string {
  if (peak === 0) return say.board.none;
  return peak > now ? say.board.peak(peak) : '';
}

/**
 * Lists the unavailable Regions by their real ids, those without a majority first. A click shows a Region in the inspector and marks its
 * stores.
 */
function StoppedRegions({
  scenario,
  stopped,
}: {
  scenario: ScenarioDoc;
  stopped: ImportedRegionCounts['stopped'];
}) {
  const { controller } = usePage();
  const selection = useUi((state) => state.selection);
  const [isOpen, setOpen] = useState(false);
  const words = say.board;
  const sortedRegions = stopped.toSorted((a, b) => Number(a.hasMajority) - Number(b.hasMajority));
  const listedRegions = isOpen ? sortedRegions : sortedRegions.slice(0, LISTED_REGIONS_MAX);
  return (
    <fieldset className="imported-regions" aria-label={words.which}>
      {listedRegions.map(({ id, hasMajority }) => {
        const otherRegionCount = realRegionCountOf(scenario, id) - 1;
        const label = words.region(`Region ${id}`, otherRegionCount, hasMajority);
        return (
          <button
            key={id}
            type="button"
            data-ref={refTo.region(id)}
            data-lost={!hasMajority || undefined}
            title={label}
            aria-label={label}
            aria-pressed={selection === refTo.region(id)}
            onClick={() => {
              controller.select(refTo.region(id));
              showTool(controller, 'inspector');
            }}
          >
            {stopped.length > 4 ? id : `Region ${id}`}
            {otherRegionCount > 0 && <small>+{formatCount(otherRegionCount)}</small>}
          </button>
        );
      })}
      {listedRegions.length < sortedRegions.length && (
        <button type="button" data-more="" onClick={() => setOpen(true)}>
          {words.more(realRegionCount(scenario, sortedRegions.slice(LISTED_REGIONS_MAX)))}
        </button>
      )}
    </fieldset>
  );
}
