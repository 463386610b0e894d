import { Fragment } from 'react';
import type { Frame } from '../../../model/frame.ts';
import { bytesPerS, count, usd } from '../../format.ts';
import { refTo } from '../../refs.ts';
import { trafficOf } from '../../scene/layout-links.ts';
import { pdNowMs } from '../../scene/layout-tide.ts';
import { zoneName } from '../../scene/zone-name.ts';
import { usePage } from '../../state/context.ts';
import { showView } from '../../state/show-view.ts';
import { say } from '../../strings/later.ts';
import type { Present } from '../../subject/for-story.ts';
import { linesOf } from '../cards/target-card.tsx';
import './subject.css';

/** What a story is about, where the frame alone tells it. */
export function PresentPicture({ subject, frame }: { subject: Exclude<Present, 'tide'>; frame: Frame }) {
  return subject === 'sinks' ? <Sinks frame={frame} /> : <Traffic frame={frame} />;
}

/** What waits in the captures, what has arrived, and the alerts that fire. */
function Sinks({ frame }: { frame: Frame }) {
  const { controller } = usePage();
  const inspect = (process: string) => {
    controller.select(refTo.process(process));
    showView(controller, 'inspector');
  };
  const alerts = [...new Set(frame.alerts.map(({ alert }) => alert))];
  return (
    <figure className="subject subject-way" aria-label={say.views.captures}>
      <div>
        {frame.captures.slice(0, 3).map(({ process, health, sorterDepth, sinkInFlight, eventsPerS }) => (
          <Fragment key={process}>
            <div className="truncate">
              <b>{process}</b>
              {health === 'down' && ` ✕ ${say.story.stage.health.down}`}
            </div>
            <div className="truncate text-ink-2">
              {say.story.rate(Math.round(eventsPerS))} · {say.lane.sorter} {count(sorterDepth)} ·{' '}
              {say.lane.sink} {count(sinkInFlight)}
            </div>
          </Fragment>
        ))}
      </div>
      {frame.targets.slice(0, 3).map((row) => (
        <div key={row.changefeed} className="relative" data-down={row.health === 'down' || undefined}>
          <div className="truncate">
            <button
              type="button"
              className="cursor-pointer font-bold underline after:absolute after:inset-0"
              onClick={() => inspect(row.process)}
            >
              → {row.process}
            </button>{' '}
            {row.health === 'down' ? `✕ ${say.story.stage.health.down}` : row.changefeed}
          </div>
          {linesOf(row, pdNowMs(frame, frame.at)).slice(0, frame.targets.length > 1 ? 4 : 6)}
        </div>
      ))}
      {frame.targets.length === 0 && <SecondCluster frame={frame} />}
      {alerts.length > 0 && <p>⚠ {alerts.join(', ')}</p>}
    </figure>
  );
}

function SecondCluster({ frame: { downstream, changefeeds } }: { frame: Frame }) {
  return (
    <div>
      <b>→ {say.lane.recoveryTitle}</b>
      <div>
        {downstream === null
          ? say.lane.notCompared
          : say.lane.equal(count(downstream.equal), count(downstream.keys))}
      </div>
      {downstream !== null && (
        <div className="text-ink-2">
          {(['missing', 'stale', 'extra'] as const)
            .map((how) => `${count(downstream[how])} ${say.lane[how]}`)
            .join(' · ')}
        </div>
      )}
      {changefeeds.slice(0, 3).map(({ id, state }) => (
        <div key={id} className="truncate text-ink-2">
          {id} · {state}
        </div>
      ))}
    </div>
  );
}

/** Bytes from zone to zone: the busier direction of each pair, and the bill for both. */
function Traffic({ frame }: { frame: Frame }) {
  const rate = (from: string, to: string) =>
    frame.links.find((link) => link.from === from && link.to === to)?.bytesPerS ?? 0;
  const pairs = frame.azs.flatMap((a, i) =>
    frame.azs
      .slice(i + 1)
      .map((b) => (rate(a.id, b.id) >= rate(b.id, a.id) ? ([a, b] as const) : ([b, a] as const))),
  );
  const most = Math.max(1, ...pairs.map(([from, to]) => rate(from.id, to.id)));
  return (
    <figure className="subject subject-traffic">
      {pairs.slice(0, 3).map(([from, to]) => (
        <Fragment key={`${from.id} ${to.id}`}>
          <span>
            {zoneName(from)} → {zoneName(to)}
          </span>
          <i style={{ width: `${(rate(from.id, to.id) / most) * 100}%` }} />
          <b className="num text-right">{bytesPerS(rate(from.id, to.id))}</b>
          <small className="num text-right">
            {say.map.linkBill(usd(trafficOf(frame.links, from.id, to.id).usdPerMonth))}
          </small>
        </Fragment>
      ))}
    </figure>
  );
}
