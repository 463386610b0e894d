import { Fragment } from 'react';
import type { Frame } from '../../model/frame.ts';
import { refTo } from '../base/refs.ts';
import type { Rect } from '../base/geometry.ts';
import { processName } from '../base/server-name.ts';
import { say } from '../strings/index.ts';
import { StageButton } from '../stage/stage-button.tsx';
import { InlineRepairButton } from '../stage/inline-repair-button.tsx';
import { processTitle } from './drawing.tsx';
import { roleOrHealthText } from './status.ts';

/**
 * Click targets over a picture that draws the captures itself: each capture can be selected, restarted when it is down, and resumed when it
 * is paused.
 */
export function CaptureClickTargets({
  frame,
  boxOf,
  mendOf,
}: {
  frame: Frame;
  boxOf: (index: number) => Rect;
  mendOf: (index: number) => Rect;
}) {
  const words = say.story.stage;
  return frame.captures.map(({ process, health, owner }, index) => {
    const role = roleOrHealthText(health, owner ? words.owner : '');
    const verb = health === 'down' ? 'restart' : 'resume';
    return (
      <Fragment key={process}>
        <StageButton
          target={refTo.process(process)}
          name={role === '' ? processTitle(process) : `${processTitle(process)}, ${role}`}
          className="drawing-handle"
          state={health}
          hasActions
          box={boxOf(index)}
        />
        {health !== 'up' && (
          <InlineRepairButton
            target={refTo.process(process)}
            frame={frame}
            words={words[verb]}
            name={say.story.mend(words[verb], processName(process))}
            action={{ do: verb, process }}
            box={mendOf(index)}
          />
        )}
      </Fragment>
    );
  });
}
