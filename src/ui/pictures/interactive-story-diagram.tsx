import { useMemo } from 'react';
import type { Frame } from '../../model/frame.ts';
import type { PictureDetail } from '../../model/picture.ts';
import { bankTotalEvidenceAt } from '../causes/evidence-query.ts';
import { ExpectedVersusFoundView } from '../causes/expected-versus-found-view.tsx';
import type { StageRowProps } from '../stage/stage-button.tsx';
import { currentBaselineComparison } from '../state/baseline.ts';
import type { PictureData } from '../subjects/picture.ts';
import { spansPictureWithoutThroughput } from '../subjects/spans.ts';
import { CaptureClickTargets } from './capture-click-targets.tsx';
import { CommitHistoriesDiagram } from './commit-histories-diagram.tsx';
import { InteractiveDdlBarrierDiagram } from './interactive-ddl-barrier.tsx';
import { InteractiveSpansPicture } from './interactive-spans-picture.tsx';
import { RegionList, CaptureList } from './lists.tsx';
import { LessonReplicationRoutes, ReplicationRouteComparison } from './replication-route-comparison.tsx';
import { shownPictureOf } from './shown-picture.ts';
import { layoutSink, SinkPicture } from './sink-picture.tsx';
import { SizedContainer, StoryDiagram } from './story-diagram.tsx';
import './lists.css';

/** The picture that a story has chosen for its topic, such as clocks, accounts or spans, with its click and drag targets. */
export function InteractiveStoryDiagram({
  subject,
  changefeed,
  frame,
  layout,
  state,
  picture: chosen,
}: StageRowProps) {
  const { ribbons, with: panes = [], conceals = [] } = chosen ?? {};
  const { subjectRecords: records, selection, lastRegion } = state;
  const picture = useMemo(
    () => shownPictureOf({ subjectRecords: records, selection, lastRegion }, subject, frame, changefeed),
    [subject, frame, records, changefeed, selection, lastRegion],
  );
  const evidence = useMemo(
    () =>
      subject.is === 'accounts' && subject.isDownstream !== true ? bankTotalEvidenceAt(frame, records) : null,
    [subject, frame, records],
  );
  const comparison = currentBaselineComparison(state);
  if (picture.is === 'relay')
    return ribbons === undefined ? (
      <ReplicationRouteComparison picture={picture} compared={comparison} />
    ) : (
      <LessonReplicationRoutes
        picture={picture}
        frame={frame}
        baseline={comparison?.baseline?.frame}
        ribbons={ribbons}
      />
    );
  return (
    <>
      {evidence !== null && <ExpectedVersusFoundView receipt={evidence} />}
      {panes.includes('region-list') && (
        <RegionList frame={frame} followed={picture.is === 'clocks' ? picture.key : null} />
      )}
      {panes.includes('capture-list') && <CaptureList frame={frame} />}
      {picture.is === 'histories' ? (
        <SizedContainer>
          {(area) => <CommitHistoriesDiagram picture={picture} area={area} left={layout.header.x} />}
        </SizedContainer>
      ) : (
        <WithHandles picture={picture} frame={frame} conceals={conceals} />
      )}
    </>
  );
}

function WithHandles({
  picture,
  frame,
  conceals,
}: {
  picture: PictureData;
  frame: Frame;
  conceals: readonly PictureDetail[];
}) {
  switch (picture.is) {
    case 'spans':
      return (
        <InteractiveSpansPicture
          picture={conceals.includes('throughput') ? spansPictureWithoutThroughput(picture) : picture}
          frame={frame}
        />
      );
    case 'gate':
      return <InteractiveDdlBarrierDiagram picture={picture} frame={frame} />;
    case 'sink':
      if (conceals.includes('captures')) return <StoryDiagram picture={{ ...picture, senders: [] }} />;
      return (
        <SizedContainer>
          {(area) => {
            const { sender } = layoutSink(picture, area);
            const restartButtonBox = (index: number) => ({
              ...sender(index),
              x: sender(index).x + sender(index).w - 5.6 * area.em,
            });
            return (
              <>
                <SinkPicture picture={picture} area={area} />
                <CaptureClickTargets frame={frame} boxOf={sender} mendOf={restartButtonBox} />
              </>
            );
          }}
        </SizedContainer>
      );
    default:
      return <StoryDiagram picture={picture} />;
  }
}
