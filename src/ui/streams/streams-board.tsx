import type { EntityRef } from '../../model/inspection.ts';
import { materializedViewOfRef } from '../base/refs.ts';
import { useUi } from '../state/context.ts';
import { designOfShownScenario } from '../state/story-view-contents.ts';
import { say } from '../strings/index.ts';
import { BalanceByStageStrip } from './balance-by-stage-strip.tsx';
import { StreamClusterHeader } from './cluster-header.tsx';
import { ClusterPicture } from './cluster-picture.tsx';
import { SqlBox } from './sql-box.tsx';
import { ViewDetails } from './view-details.tsx';
import './streams.css';

/**
 * Shows every streaming cluster, the selected view's details, and an SQL input once a statement was sent or if there are no action buttons.
 * `lit` holds the entities on which the hovered action button would act.
 */
export function StreamsBoard({ lit = [] }: { lit?: readonly EntityRef[] | undefined }) {
  const { streams, selection, hasVerbs } = useUi((state) => ({
    streams: state.shown?.streams,
    selection: state.selection,
    hasVerbs: designOfShownScenario(state) !== null,
  }));
  if (streams === undefined) return null;
  if (streams.length === 0) return <p className="m-auto text-ink-2">{say.streams.none}</p>;
  const selectedView = materializedViewOfRef(selection, { streams });
  const wasAsked = streams.some(({ answer, running }) => answer !== null || running !== '');
  return (
    <div
      className="streams"
      data-alone={streams.length === 1 || undefined}
      data-crowded={streams.length > 2 || undefined}
    >
      <div className="streams-clusters">
        {streams.map((row) => (
          <section key={row.id} aria-label={say.streams.cluster(row.id)}>
            {row.way !== null && <BalanceByStageStrip way={row.way} />}
            <StreamClusterHeader stream={row} />
            <ClusterPicture
              stream={row}
              selected={row === selectedView?.stream ? selectedView.view : undefined}
              lit={lit}
            />
          </section>
        ))}
      </div>
      {selectedView !== null && <ViewDetails streams={streams} {...selectedView} hasVerbs={hasVerbs} />}
      {(wasAsked || !hasVerbs) && <SqlBox streams={streams} />}
    </div>
  );
}
