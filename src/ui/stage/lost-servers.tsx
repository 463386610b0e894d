import { rect, type Rect } from '../base/geometry.ts';
import { refTo } from '../base/refs.ts';
import { storeIdOf, processName } from '../base/server-name.ts';
import { labelFont, textWidth } from '../base/text-width.ts';
import { say } from '../strings/index.ts';
import { CaptureRows } from './capture-rows.tsx';
import { rectStyle, StageButton, type StageRowProps } from './stage-button.tsx';

/** Draws the dead upstream servers in one row after a disaster, and below them the changefeed's target. */
export function LostUpstreamRow({ box, ...props }: StageRowProps & { box: Rect }) {
  const { frame, layout } = props;
  const servers = frame.processes.filter(
    ({ kind, cluster }) => cluster === 'upstream' && ['pd', 'store', 'capture'].includes(kind),
  );
  const left = layout.isCompact ? 110 : layout.header.x;
  const right = box.w - layout.viewSwitchW - 6;
  const w = (right - left - 4) / servers.length;
  return (
    <>
      <div className="stage-band" style={rectStyle({ ...box, w: right })} />
      <div className="stage-label stage-lost" style={rectStyle({ ...box, w: left })}>
        <b className="text-accent">{say.histories.lost}</b>
      </div>
      {servers.map(({ id, kind }, i) => {
        const name = processName(id);
        return (
          <StageButton
            key={id}
            target={kind === 'store' ? refTo.store(storeIdOf(id)) : refTo.process(id)}
            name={`${name}, ${say.story.stage.health.down}`}
            className="stage-cell"
            state="down"
            hasActions
            isTabStop={i === 0}
            box={rect(left + i * w, box.y + 3, w - 4, box.h - 6)}
          >
            {textWidth(name, labelFont(13.5, layout.unit)) + 10 < w && name}
          </StageButton>
        );
      })}
      <CaptureRows {...props} />
    </>
  );
}
