import { useRef } from 'react';
import type { ReactNode } from 'react';
import type { PictureData } from '../subjects/picture.ts';
import { useSize } from '../widgets/canvas-layer.tsx';
import { AccountsPicture } from './accounts-picture.tsx';
import { AlertsPicture } from './alerts-picture.tsx';
import { ClocksPicture } from './clocks-picture.tsx';
import { ReplicatedKeysPicture } from './replicated-keys-picture.tsx';
import { drawingAreaOf } from '../base/drawing-area.ts';
import type { DrawingArea } from '../base/drawing-area.ts';
import { DdlBarrierDiagram } from './ddl-barrier-diagram.tsx';
import { CommitHistoriesDiagram } from './commit-histories-diagram.tsx';
import { RaftLogPicture } from './raft-log-picture.tsx';
import {
  SimplifiedClusterPicture,
  SimplifiedResolvedTsPicture,
  SimplifiedViewAgeBars,
} from './simplified-pictures.tsx';
import { ReplicationRouteDiagram } from './replication-route-diagram.tsx';
import { SinkPicture } from './sink-picture.tsx';
import { SpansPicture } from './spans-picture.tsx';
import './drawing.css';
import './subject.css';

/**
 * Draws the picture that a story has chosen for its topic, filling its parent. Used in the main view, in each half of the "Now break it"
 * screen, and as a thumbnail.
 */
export function StoryDiagram({ picture, hasLabels = true }: { picture: PictureData; hasLabels?: boolean }) {
  return <SizedContainer hasLabels={hasLabels}>{(sheet) => drawn(picture, sheet)}</SizedContainer>;
}

export function SizedContainer({
  hasLabels = true,
  children,
}: {
  hasLabels?: boolean;
  children: (sheet: DrawingArea) => ReactNode;
}) {
  const box = useRef<HTMLDivElement>(null);
  const size = useSize(box);
  return (
    <div ref={box} className="subject-frame">
      {size.w > 0 && size.h > 0 && children(drawingAreaOf(size, hasLabels))}
    </div>
  );
}

function drawn(picture: PictureData, sheet: DrawingArea): ReactNode {
  switch (picture.is) {
    case 'accounts':
      return <AccountsPicture picture={picture} />;
    case 'log':
      return <RaftLogPicture picture={picture} sheet={sheet} />;
    case 'clocks':
      return <ClocksPicture picture={picture} sheet={sheet} />;
    case 'sink':
      return <SinkPicture picture={picture} sheet={sheet} />;
    case 'gate':
      return <DdlBarrierDiagram picture={picture} sheet={sheet} />;
    case 'spans':
      return <SpansPicture picture={picture} sheet={sheet} />;
    case 'relay':
      return <ReplicationRouteDiagram picture={picture} sheet={sheet} />;
    case 'alerts':
      return <AlertsPicture gauges={picture.gauges} sheet={sheet} />;
    case 'copies':
      return <ReplicatedKeysPicture picture={picture} sheet={sheet} />;
    case 'histories':
      return <CommitHistoriesDiagram picture={picture} sheet={sheet} />;
    case 'cluster':
      return <SimplifiedClusterPicture picture={picture} sheet={sheet} />;
    case 'tide':
      return <SimplifiedResolvedTsPicture picture={picture} sheet={sheet} />;
    case 'views':
      return <SimplifiedViewAgeBars picture={picture} sheet={sheet} />;
  }
}
