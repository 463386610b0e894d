import type { Frame } from '../../model/frame.ts';
import { refTo } from '../base/refs.ts';
import { say } from '../strings/index.ts';
import type { DdlBarrierPicture as Picture } from '../subjects/ddl-barrier.ts';
import { StageButton } from '../stage/stage-button.tsx';
import { CaptureClickTargets } from './capture-click-targets.tsx';
import { DdlBarrierDiagram, layoutDdlBarriers } from './ddl-barrier-diagram.tsx';
import { SizedContainer } from './story-diagram.tsx';

/**
 * Shows the picture of schema changes, a lane for each table, in the story's main view. A click on a table or its lane offers schema
 * changes.
 */
export function InteractiveDdlBarrierDiagram({ picture, frame }: { picture: Picture; frame: Frame }) {
  return (
    <SizedContainer>
      {(area) => {
        const { lane, capture } = layoutDdlBarriers(picture, area);
        const restartButtonBox = (index: number) => ({
          ...capture(index),
          x: capture(index).x + capture(index).w - 5.4 * area.em,
        });
        return (
          <>
            <DdlBarrierDiagram picture={picture} area={area} />
            {picture.lanes.map(({ name, upstream }, index) => {
              const { x, y, w, h } = lane(index);
              return (
                upstream !== null && (
                  <StageButton
                    key={name}
                    target={refTo.table(name)}
                    name={say.pictures.gate.change(name)}
                    className="drawing-handle"
                    box={{ x, y: 0, w, h: y + h }}
                    opensAtOnce
                  />
                )
              );
            })}
            <CaptureClickTargets frame={frame} boxOf={capture} mendOf={restartButtonBox} />
          </>
        );
      }}
    </SizedContainer>
  );
}
