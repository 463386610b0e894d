import type { ReactElement } from 'react';
import type { DrawingArea } from '../base/drawing-area.ts';
import type { PictureData } from '../subjects/picture.ts';
import { AccountsPicture } from './accounts-picture.tsx';
import { AlertsPicture } from './alerts-picture.tsx';
import { ClocksPicture } from './clocks-picture.tsx';
import { CommitHistoriesDiagram } from './commit-histories-diagram.tsx';
import { DdlBarrierDiagram } from './ddl-barrier-diagram.tsx';
import { RaftLogPicture } from './raft-log-picture.tsx';
import { ReplicatedKeysPicture } from './replicated-keys-picture.tsx';
import { ReplicationRouteDiagram } from './replication-route-diagram.tsx';
import {
  SimplifiedClusterPicture,
  SimplifiedResolvedTsPicture,
  SimplifiedViewAgeBars,
} from './simplified-pictures.tsx';
import { SinkPicture } from './sink-picture.tsx';
import { SpansPicture } from './spans-picture.tsx';

export function drawPicture(picture: PictureData, area: DrawingArea): ReactElement {
  switch (picture.is) {
    case 'accounts':
      return <AccountsPicture picture={picture} />;
    case 'log':
      return <RaftLogPicture picture={picture} area={area} />;
    case 'clocks':
      return <ClocksPicture picture={picture} area={area} />;
    case 'sink':
      return <SinkPicture picture={picture} area={area} />;
    case 'gate':
      return <DdlBarrierDiagram picture={picture} area={area} />;
    case 'spans':
      return <SpansPicture picture={picture} area={area} />;
    case 'relay':
      return <ReplicationRouteDiagram picture={picture} area={area} />;
    case 'alerts':
      return <AlertsPicture gauges={picture.gauges} area={area} />;
    case 'copies':
      return <ReplicatedKeysPicture picture={picture} area={area} />;
    case 'histories':
      return <CommitHistoriesDiagram picture={picture} area={area} />;
    case 'cluster':
      return <SimplifiedClusterPicture picture={picture} area={area} />;
    case 'tide':
      return <SimplifiedResolvedTsPicture picture={picture} area={area} />;
    case 'views':
      return <SimplifiedViewAgeBars picture={picture} area={area} />;
  }
}
