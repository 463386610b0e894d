import type { ChangefeedRow, Frame } from '../../../model/frame.ts';
import { lagUsOf } from '../../base/lookup.ts';
import type { MapLayout } from '../map/layout-map.ts';
import { pdNowMs } from '../../subjects/layout-tide.ts';
import { useUi } from '../../state/context.ts';
import { say } from '../../strings/index.ts';
import { Blame } from './blame.tsx';
import { CaptureCard } from './capture-card.tsx';
import { place } from './card.tsx';
import { DownstreamCard } from './downstream-card.tsx';
import { EtcdCard } from './etcd-card.tsx';
import { PdCard } from './pd-card.tsx';
import { TargetCard } from './target-card.tsx';

/** The captures lane: PD, etcd, captures with their spans, the downstream, and what holds the checkpoint back. */
export function LaneCards({ frame, layout }: { frame: Frame; layout: MapLayout }) {
  const { lane } = layout;
  const at = useUi((state) => state.shownAt);
  if (lane.box.h === 0) return null;
  const nowMs = pdNowMs(frame, at);
  const lagging = slowest(frame, frame.changefeeds);
  const elsewhere = frame.targets.map(({ changefeed }) => changefeed);
  const copying = slowest(
    frame,
    frame.changefeeds.filter(({ id, copiesBack }) => copiesBack !== true && !elsewhere.includes(id)),
  );
  return (
    <>
      <div className="absolute flex items-center justify-between gap-3" style={place(lane.title)}>
        <h2 className="panel-title">{lane.captures.length === 0 ? say.lane.pdTitle : say.panes.captures}</h2>
        {lagging !== undefined && (
          <span className="truncate text-2xs text-ink-3">
            {say.lane.changefeed} <span className="num text-ink-2">{lagging.id}</span> · {lagging.state}
          </span>
        )}
      </div>
      <Pipes layout={layout} />
      {lane.pd.map(({ process, box }) => (
        <PdCard key={process} frame={frame} process={process} box={box} />
      ))}
      {lane.etcd !== null && <EtcdCard frame={frame} box={lane.etcd.box} />}
      {lane.captures.map(({ process, box }) => {
        const row = frame.captures.find((capture) => capture.process === process);
        return row === undefined ? null : (
          <CaptureCard key={process} frame={frame} row={row} box={box} nowMs={nowMs} />
        );
      })}
      {lane.recovery !== null && <DownstreamCard frame={frame} box={lane.recovery} changefeed={copying} />}
      {lane.targets.map(({ changefeed, box }) => {
        const row = frame.targets.find((target) => target.changefeed === changefeed);
        return row === undefined ? null : (
          <TargetCard key={changefeed} frame={frame} row={row} box={box} nowMs={nowMs} />
        );
      })}
      <Blame frame={frame} box={lane.blame} changefeed={lagging} />
    </>
  );
}

/** Hairlines from captures to the second cluster: where changes go. */
function Pipes({ layout }: { layout: MapLayout }) {
  const { captures, recovery, targets } = layout.lane;
  const target = recovery ?? targets[0]?.box;
  if (target === undefined || layout.narrow) return null;
  return (
    <svg
      aria-hidden="true"
      className="pointer-events-none absolute inset-0"
      width={layout.width}
      height={layout.height}
    >
      {captures.map(({ process, box }) => {
        const right = box.x + box.w;
        if (right > target.x) return null;
        const y = box.y + box.h / 2;
        return (
          <path
            key={process}
            d={`M${right} ${y}H${target.x}`}
            stroke="var(--line)"
            strokeWidth={1.5}
            fill="none"
          />
        );
      })}
    </svg>
  );
}

/** The lane speaks of the changefeed that lags most. */
function slowest(frame: Frame, changefeeds: readonly ChangefeedRow[]): ChangefeedRow | undefined {
  const lag = (changefeed: ChangefeedRow): number => lagUsOf(frame, changefeed.id) ?? -1;
  let worst = changefeeds[0];
  for (const changefeed of changefeeds)
    if (worst === undefined || lag(changefeed) > lag(worst)) worst = changefeed;
  return worst;
}
