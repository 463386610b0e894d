import { Suspense } from 'react';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { isImportedScenario } from '../../scenario/document/imported.ts';
import { lazyWithPrefetch, lazyComponent } from '../widgets/lazy-with-prefetch.ts';
import { TimerPresetButton } from '../widgets/timer-preset-button.tsx';
import { Stage, StreamsBoard, type StageProps } from './stage.tsx';
import { ViewSwitch } from './view-switch.tsx';
import type { StoryViewContents } from '../state/story-view-contents.ts';

const EpochLegend = lazyWithPrefetch(async () => (await import('../streams/epoch-cells.tsx')).EpochLegend);
const ImportedBoard = lazyComponent(
  async () => (await import('../cluster/board/imported-board.tsx')).ImportedClusterBoard,
);

/** The main area of the story view: the cluster diagram, or the panel of materialized views or of an imported cluster that replaces it. */
export function StoryBody({
  composed,
  ...props
}: Omit<StageProps, 'composed'> & { composed: StoryViewContents | null }) {
  const { scenario, frame } = props.state;

  const isOnBoard = scenario !== null && composed?.shown === 'board';
  return (
    <>
      {composed?.own === 'board' && composed.hasSwitch && (
        <div className="story-board-head">
          <ViewSwitch {...composed} />
          {isOnBoard && !isImportedScenario(scenario) && (
            <Suspense fallback={null}>
              <EpochLegend />
            </Suspense>
          )}
          {isOnBoard && <TimerPresetButton />}
        </div>
      )}
      <div className="story-body">
        {isOnBoard &&
        (composed.design === null || (composed.hidden.has('chart') && props.state.tradeOff === null)) ? (
          <Board scenario={scenario} isWaiting={frame === null} />
        ) : (
          composed && <Stage {...props} composed={composed} />
        )}
      </div>
    </>
  );
}

function Board({ scenario, isWaiting }: { scenario: ScenarioDoc; isWaiting: boolean }) {
  const outline = <div className="outline-shape outline-fill" />;
  if (isWaiting) return outline;
  return (
    <Suspense fallback={outline}>
      {isImportedScenario(scenario) ? <ImportedBoard /> : <StreamsBoard />}
    </Suspense>
  );
}
