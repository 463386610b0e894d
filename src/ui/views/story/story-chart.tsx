import { useRef } from 'react';
import { US_PER_MS, US_PER_S } from '../../../model/time.ts';
import type { SimTime } from '../../../model/time.ts';
import type { Account } from '../../story/account.ts';
import type { Trouble } from '../../story/chart.ts';
import {
  curveOf,
  depthOf,
  lagAt,
  STROKE_ROWS,
  strokesOf,
  troublesOf,
  windowAt,
  withSampledLags,
} from '../../story/chart.ts';
import { usePage, useUi } from '../../state/context.ts';
import { opensAt } from '../../story/opening.ts';
import { say, tell } from '../../strings/index.ts';
import { useSize } from '../widgets/layer.tsx';
import { scaleOf, useStage } from './use-stage.ts';

/** The tide over time: the upper edge is now, the water is what the second cluster has; below it, each write. */
export function StoryChart({ account: told }: { account: Account | null }) {
  const { controller } = usePage();
  const area = useRef<HTMLDivElement>(null);
  const { w, h } = useSize(area);
  const { at, openedAt, frame, newest, series } = useUi((state) => ({
    at: state.shownAt,
    openedAt: opensAt(state.doc?.id ?? ''),
    frame: state.shown,
    newest: state.newest,
    series: state.series,
  }));
  const account = told === null ? null : withSampledLags(told, series, frame?.changefeeds.length ?? 0);
  const narrow = w < 500;
  const { onStage } = useStage();
  // What is drawn grows with the letters of `story.css`.
  const unit = narrow ? 1 : Math.max(0.8, scaleOf(onStage));
  const left = narrow ? 46 : 58 * unit;
  const captured = account !== null && account.lags.length > 0;
  const view = windowAt(at, openedAt);
  const x = (time: SimTime) => left + ((time - view.from) / (view.to - view.from)) * (w - left);
  const axisH = 22 * unit;
  const writesH = Math.max(34 * unit, (h - axisH) * (captured ? 0.27 : 0.8));
  const seaH = captured ? h - axisH - writesH - 8 : 0;
  const depth = account === null ? 3 * US_PER_S : depthOf(account, view, at);
  const y = (us: number) => (Math.min(us, depth) / depth) * seaH;
  const lag = account === null ? null : lagAt(account, at);
  const curve = account === null ? [] : curveOf(account, view, at);
  const surface = curve.map((each) => `${x(each.at).toFixed(1)},${y(each.us).toFixed(1)}`).join(' ');
  const strokes = account === null ? [] : strokesOf(account, view, at);
  const waiting = strokes.filter(
    ({ write, waits }) => waits && (write.until === null || write.until > at),
  ).length;
  const name = ({ blow, others }: Trouble) => {
    if (blow.at / US_PER_MS === frame?.recovery?.disasterAtMs) return say.story.upstream;
    const az = frame?.processes.find(({ id }) => id === blow.what)?.az;
    const zone = frame?.azs.find(({ id }) => id === az);
    if (others > 0 && zone !== undefined) return zone.name;
    const store = frame?.stores.find((row) => row.process === blow.what);
    return store === undefined ? blow.what : say.map.storeName(store.id);
  };
  const seconds = Array.from(
    { length: 8 },
    (_, i) => (Math.ceil(view.from / US_PER_S) + i) * US_PER_S,
  ).filter((t) => x(t) < w - 20 * unit);
  // Where the playhead is near the edge its figures stand before it.
  const isNear = x(at) + 110 * unit > w;
  const besides = isNear ? x(at) - 12 : x(at) + 26;
  const anchor = isNear ? 'end' : 'start';
  const troubles = account === null ? [] : troublesOf(account, at);
  /** Words stand before their mark: where another mark is near, they are left out. */
  const hasRoom = (time: SimTime, marks: readonly SimTime[]) =>
    x(time) >= left + 130 * unit &&
    !(isNear && captured && x(at) - x(time) < 80) &&
    marks.filter((other) => other <= time && x(time) - x(other) < 130 * unit).length === 1;
  const targets = [...new Set(frame?.targets.map(({ process }) => process))].join(', ');
  const isReversed = frame?.recovery?.way === 'switchover' && frame.recovery.rtoMs !== null;
  const title = !captured
    ? say.story.chartBare
    : targets === ''
      ? say.story[isReversed ? 'chartBack' : 'chart']
      : say.story.chartTo(targets);
  // The newest first: a long list is shortened at its end.
  const faults = [...new Set(frame?.faults.map(({ says }) => tell(says)))].reverse().join('; ');
  // Of a busy run only the newest writes are at hand.
  const firstWrite = account?.writes[0]?.at ?? 0;
  const hasEarlier =
    series?.t.some(
      (time, i) => time + series.bucketUs < firstWrite && (series.values['write-qps'][i] ?? 0) > 0,
    ) === true;
  const rowY = (row: number) => seaH + 12 + (row / STROKE_ROWS) * (writesH - 8);
  return (
    <section className="story-chart" aria-label={title}>
      <header>
        <strong className="truncate">{title}</strong>
        {faults !== '' && (
          <em className="story-pill story-fault truncate" title={faults}>
            {faults}
          </em>
        )}
        <span className="story-legend">
          <i className="story-dot" /> {say.story.atOnce} <i className="story-dash" /> {say.story.thatWaits}
        </span>
      </header>
      <div
        ref={area}
        className="story-plot"
        onPointerDown={(event) => {
          const box = event.currentTarget.getBoundingClientRect();
          const time = view.from + ((event.clientX - box.left - left) / (w - left)) * (view.to - view.from);
          void controller.seek(Math.min(newest, Math.max(0, time)));
        }}
      >
        {w > 0 && account !== null && (
          <svg width={w} height={h} aria-hidden="true">
            <defs>
              <pattern
                id="story-hatch"
                width="9"
                height="9"
                patternUnits="userSpaceOnUse"
                patternTransform="rotate(45)"
              >
                <line x1="0" y1="0" x2="0" y2="9" stroke="var(--hatch)" strokeWidth="2" />
              </pattern>
              <linearGradient id="story-water" x1="0" y1="0" x2="0" y2="1">
                <stop offset="0" stopColor="var(--water-top)" />
                <stop offset="1" stopColor="var(--water-bottom)" />
              </linearGradient>
            </defs>
            {captured && <rect x={left} y={0} width={w - left} height={seaH} fill="var(--panel)" />}
            {captured &&
              Array.from({ length: depth / US_PER_S + 1 }, (_, i) => i).map((second) => (
                <g key={second}>
                  <line
                    x1={left}
                    x2={w}
                    y1={y(second * US_PER_S)}
                    y2={y(second * US_PER_S)}
                    stroke="var(--hairline)"
                  />
                  {second % Math.ceil((24 * unit) / y(US_PER_S)) === 0 && (
                    <text
                      x={left - 8}
                      y={y(second * US_PER_S) + (second === 0 ? 13 : 4) * unit}
                      textAnchor="end"
                    >
                      {second === 0 ? say.story.now : `−${second} s`}
                    </text>
                  )}
                </g>
              ))}
            {curve[0] !== undefined && (
              <>
                <polygon
                  points={`${surface} ${x(at)},${seaH} ${x(curve[0].at)},${seaH}`}
                  fill="url(#story-water)"
                />
                <polyline points={surface} fill="none" stroke="var(--deep)" strokeWidth={2.5} />
              </>
            )}
            {troubles.map((trouble) => {
              const { blow, until } = trouble;
              const from = Math.max(left, x(blow.at));
              const end = Math.min(w, x(until));
              if (end <= left || blow.at > at) return null;
              return (
                <g key={`${blow.at}/${blow.what}`}>
                  <rect
                    x={from}
                    y={0}
                    width={Math.max(0, end - from)}
                    height={seaH + writesH + 6}
                    fill="url(#story-hatch)"
                  />
                  {x(blow.at) >= left && (
                    <line x1={from} x2={from} y1={0} y2={seaH + writesH + 6} className="story-blow" />
                  )}
                  {until < at &&
                    hasRoom(
                      until,
                      troubles.map((each) => each.until),
                    ) && (
                      <text
                        x={end - 6}
                        y={captured ? seaH - 8 : writesH}
                        textAnchor="end"
                        className="story-label"
                      >
                        {blow.type === 'down' ? say.story.comesBack(name(trouble)) : ''}
                      </text>
                    )}
                  {blow.type === 'down' &&
                    hasRoom(
                      blow.at,
                      troubles.map((each) => each.blow.at),
                    ) && (
                      <text x={from - 6} y={16 * unit} textAnchor="end" className="story-label">
                        {say.story.down(name(trouble))}
                      </text>
                    )}
                </g>
              );
            })}
            {strokes.map(({ write, row, to, waits }) =>
              waits ? (
                <line
                  key={write.request}
                  x1={Math.max(left, x(write.at))}
                  x2={Math.max(left, x(to))}
                  y1={rowY(row)}
                  y2={rowY(row)}
                  className="story-stroke"
                />
              ) : (
                x(write.at) >= left && (
                  <circle
                    key={write.request}
                    cx={x(write.at)}
                    cy={rowY(row)}
                    r={2.2 * unit}
                    fill="var(--ink-2)"
                  />
                )
              ),
            )}
            {hasEarlier && x(firstWrite) > left + 230 * unit && (
              <text x={left} y={seaH + 14 + writesH / 2}>
                {say.story.notDrawn}
              </text>
            )}
            {seconds.map((time) => (
              <text key={time} x={x(time)} y={h - 5} textAnchor="middle" className="num">
                {time / US_PER_S} s
              </text>
            ))}
            <line
              x1={x(at)}
              x2={x(at)}
              y1={0}
              y2={seaH + writesH + 8}
              stroke="var(--accent)"
              strokeWidth={2.5}
            />
            <circle cx={x(at)} cy={seaH + writesH + 8} r={6} fill="var(--accent)" />
            {lag !== null && (
              <g className="story-lag">
                {!isNear && (
                  <path
                    d={`M${x(at) + 9} 1h8V${y(lag)}h-8`}
                    fill="none"
                    stroke="var(--ink)"
                    strokeWidth={1.5}
                  />
                )}
                <text
                  x={besides}
                  y={Math.max(26 * unit, Math.min(seaH - 18 * unit, y(lag) / 2 + 10 * unit))}
                  textAnchor={anchor}
                  className="story-figure"
                >
                  {tenths(lag)}
                </text>
                <text
                  x={besides}
                  y={Math.max(44 * unit, Math.min(seaH, y(lag) / 2 + 28 * unit))}
                  textAnchor={anchor}
                >
                  {say.story.behind}
                </text>
              </g>
            )}
            {waiting > 0 && (
              <text
                x={isNear ? x(at) - 14 : x(at) + 14}
                y={seaH + 12 + writesH / 2}
                textAnchor={anchor}
                className="story-waiting"
              >
                {say.story.wait(waiting)}
              </text>
            )}
          </svg>
        )}
      </div>
    </section>
  );
}

const tenths = (us: number): string => `${(us / 1e6).toFixed(1)} s`;
