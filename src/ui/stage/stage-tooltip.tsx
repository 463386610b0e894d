import { range } from 'd3-array';
import type { RefObject } from 'react';
import { useEffect, useState } from 'react';
import type { RegionId } from '../../model/ids.ts';
import type { RaftMessageContent, RaftMessageRow } from '../../model/journal.ts';
import { clamp, type Point } from '../base/geometry.ts';
import { processName } from '../base/server-name.ts';
import { usePage } from '../state/context.ts';
import { say } from '../strings/index.ts';
import { useListeners } from '../widgets/listeners.ts';
import { columnResolvedTs } from './column-resolved-ts.ts';
import type { PaintedArrow } from './paint-messages.ts';
import type { StageRowProps } from './stage-button.tsx';

const WIDTH_PX = 280;
/** How near to a message's route a mouse or a finger must be. */
const REACH_PX = { mouse: 9, touch: 18 };
/** The points of a route that are tested, as fractions of its length. */
const ROUTE_SHARES = range(0, 1.01, 0.1);

type Topic =
  | { readonly is: 'text'; readonly lines: readonly string[] }
  | { readonly is: 'resolved-ts'; readonly region: RegionId }
  | { readonly is: 'message'; readonly message: RaftMessageRow };

/** Returns the props that give an element of the cluster diagram a tooltip. The first line is its heading. */
export function tooltipProps(...lines: readonly string[]) {
  return { 'data-tooltip': lines.join('\n') };
}

export function messageTitle({ region, label, from, to }: RaftMessageRow): string {
  return `Region ${region}: ${say.arrow.name(label, processName(from), processName(to))}`;
}

interface Props extends Pick<StageRowProps, 'frame' | 'axis' | 'layout' | 'state'> {
  readonly scene: RefObject<HTMLElement | null>;
  readonly painter: { readonly messages: readonly PaintedArrow[] };
}

/**
 * Explains a clock, a round trip, a watermark or a Raft message on hover or tap. A message is soon gone during playback, so its tooltip
 * stays until the pointer moves or taps again.
 */
export function StageTooltip({ scene, painter, frame, axis, layout, state }: Props) {
  const [shown, setShown] = useState<{ readonly topic: Topic; readonly point: Point } | null>(null);
  const topicAt = (target: Element, point: Point, reachPx: number): Topic | undefined => {
    const text = target.closest('[data-tooltip]')?.getAttribute('data-tooltip');
    if (typeof text === 'string') return { is: 'text', lines: text.split('\n') };
    if (target.matches('.stage-water') && !layout.showsReads) {
      const region = axis.columns.findLast(({ x }) => x <= point.x)?.regions[0];
      return region === undefined ? undefined : { is: 'resolved-ts', region };
    }
    const message =
      target.closest('.stage-band, .stage-arrow') && nearestMessage(painter.messages, point, reachPx);
    return message ? { is: 'message', message } : undefined;
  };
  const show = ({ target, clientX, clientY, pointerType }: PointerEvent) => {
    const origin = scene.current?.getBoundingClientRect();
    if (origin === undefined || !(target instanceof Element)) return;
    const point = { x: clientX - origin.left, y: clientY - origin.top };
    const topic = topicAt(target, point, pointerType === 'mouse' ? REACH_PX.mouse : REACH_PX.touch);
    setShown(topic === undefined ? null : { topic, point });
  };
  useListeners(scene, {
    pointermove: (event) => (event.buttons === 0 ? show(event) : undefined),
    pointerdown: (event) => (event.pointerType === 'mouse' ? setShown(null) : show(event)),
    pointerleave: ({ pointerType }) => (pointerType === 'mouse' ? setShown(null) : undefined),
  });
  const isCardOpen = state.openArrow !== null && state.selection?.startsWith('message:') === true;
  const content = useMessageContent(shown?.topic.is === 'message' ? shown.topic.message : null);
  if (shown === null || isCardOpen) return null;
  const { topic, point } = shown;
  const linesOf = (): readonly string[] => {
    if (topic.is === 'text') return topic.lines;
    if (topic.is === 'message')
      return [...(content === null ? [] : [say.arrow.fields(content)]), messageTitle(topic.message)];
    const value = say.names.fullTs(columnResolvedTs(frame, [topic.region]));
    return [say.story.stage.resolvedTsOf(topic.region), value, say.story.stage.resolvedTsExplained];
  };
  const [heading, ...lines] = linesOf();
  const right = layout.header.x + layout.header.w;
  return (
    <aside
      role="tooltip"
      className="stage-tooltip"
      data-above={topic.is === 'resolved-ts' || undefined}
      style={{ left: clamp(point.x + 8, 0, Math.max(0, right - WIDTH_PX)), top: point.y, maxWidth: WIDTH_PX }}
    >
      <b>{heading}</b>
      {lines.map((line) => (
        <p key={line}>{line}</p>
      ))}
    </aside>
  );
}

function nearestMessage(painted: readonly PaintedArrow[], { x, y }: Point, reachPx: number) {
  const distances = painted.map(({ pointAt }) =>
    Math.min(...ROUTE_SHARES.map(pointAt).map((each) => Math.hypot(each.x - x, each.y - y))),
  );
  const least = Math.min(...distances);
  return least <= reachPx ? painted[distances.indexOf(least)]?.arrow : undefined;
}

/** Fetches what a Raft message carries; null until the engine has responded. */
function useMessageContent(message: RaftMessageRow | null): RaftMessageContent | null {
  const page = usePage();
  const { seq, region, label } = message ?? {};
  const key = `${seq} ${region} ${label}`;
  const [fetched, setFetched] = useState<{ key: string; content: RaftMessageContent | null } | null>(null);
  useEffect(() => {
    if (seq === undefined || region === undefined || label === undefined) return;
    void page.engine
      .raftMessage({ seq, region, label })
      .then((content) => setFetched({ key, content }), page.crashed);
  }, [page, key, seq, region, label]);
  return fetched?.key === key ? fetched.content : null;
}
