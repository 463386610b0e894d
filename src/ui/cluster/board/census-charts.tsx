import { useState } from 'react';
import type { Census } from '../../../model/census.ts';
import { US_PER_S } from '../../../model/time.ts';
import type { ScenarioDoc } from '../../../scenario/document/document.ts';
import { rehearsesRestart, weightOf } from '../../../scenario/document/imported.ts';
import { count } from '../../strings/format.ts';
import { refTo } from '../../base/refs.ts';
import { usePage, useUi } from '../../state/context.ts';
import { showView } from '../../state/show-view.ts';
import { say } from '../../strings/index.ts';
import { curvesAt } from './imported-curves.ts';
import { countOf, plannedOf, realRegionName } from '../../subjects/imported.ts';
import { CountChart } from './count-chart.tsx';
import { useCensus } from './use-census.ts';

/** So many stopped Regions are listed before a click asks for all. */
const LISTED = 24;

/** The progress of the change and the Regions that stand still, on one time axis. */
export function CensusCharts() {
  const shown = useCensus();
  const { points, at, newest } = useUi((state) => ({
    points: state.series?.census,
    at: state.shownAt,
    newest: state.shownNewest,
  }));
  if (shown === null) return null;
  const { doc, frame, census } = shown;
  const words = say.census;
  const { stopped, done, end, leastAt } = curvesAt(doc, census, points ?? [], at, newest);
  const { rehearsal } = doc;
  const planned = plannedOf(doc, census);
  const state = frame.rehearsal?.state ?? progressOf(census, planned);
  const peak = Math.max(...stopped.map(({ value }) => value));
  const now = countOf(doc, census.stopped);
  return (
    <div className="census-charts" data-both={planned > 0 || undefined}>
      {planned > 0 && (
        <CountChart
          title={titleOf(doc)}
          tone="water"
          curve={done}
          of={planned}
          top={Math.max(planned, ...done.map(({ value }) => value))}
          goal={planned}
          note={state === 'moving' ? '' : words[state]}
          end={end}
          speedup={rehearsal?.speedup ?? null}
          mark={
            leastAt === null ? null : { at: leastAt, words: words.least((rehearsal?.leastS ?? 0) * US_PER_S) }
          }
        />
      )}
      <CountChart
        title={words.stopped}
        tone="accent"
        curve={stopped}
        of={census.regions}
        top={peak}
        note={peakWords(peak, now)}
        end={end}
        isFlat={peak === 0 && planned > 0}
      />
      <StoppedRegions doc={doc} stopped={census.stopped} />
    </div>
  );
}

function titleOf(doc: ScenarioDoc): string {
  const { replicas = 1, dropped = 0 } = doc.rehearsal ?? {};
  const words = say.census;
  if (rehearsesRestart(doc)) return words.restarted;
  if (dropped === 0) return words.moved;
  return replicas === 0 ? words.removed : words.changed;
}

function progressOf({ obstacle, done }: Census, planned: number): 'stalled' | 'moving' | 'done' {
  if (obstacle !== null) return 'stalled';
  return done < planned ? 'moving' : 'done';
}

function peakWords(peak: number, now: number): string {
  if (peak === 0) return say.census.none;
  return peak > now ? say.census.peak(peak) : '';
}

/** By their real ids, those without a majority first. A click shows one in the inspector, and marks its stores. */
function StoppedRegions({ doc, stopped }: { doc: ScenarioDoc; stopped: Census['stopped'] }) {
  const { controller } = usePage();
  const selection = useUi((state) => state.selection);
  const [isOpen, setOpen] = useState(false);
  const words = say.census;
  const sorted = stopped.toSorted((a, b) => Number(a.hasMajority) - Number(b.hasMajority));
  const listed = isOpen ? sorted : sorted.slice(0, LISTED);
  return (
    <fieldset className="census-regions" aria-label={words.which}>
      {listed.map(({ id, hasMajority }) => {
        const others = weightOf(doc, id) - 1;
        const label = words.region(realRegionName(doc, id), others, hasMajority);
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
              showView(controller, 'inspector');
            }}
          >
            {stopped.length > 4
              ? (doc.cluster.regions?.[id - 1]?.realId ?? realRegionName(doc, id))
              : realRegionName(doc, id)}
            {others > 0 && <small>+{count(others)}</small>}
          </button>
        );
      })}
      {listed.length < sorted.length && (
        <button type="button" data-more="" onClick={() => setOpen(true)}>
          {words.more(countOf(doc, sorted.slice(LISTED)))}
        </button>
      )}
    </fieldset>
  );
}
