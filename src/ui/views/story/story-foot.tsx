import { Pause, Play } from 'lucide-react';
import { Suspense, useEffect } from 'react';
import type { Action } from '../../../model/command.ts';
import type { Frame } from '../../../model/frame.ts';
import { formatMoment } from '../../../model/time.ts';
import { cutOf } from '../../scene/cut-zones.ts';
import { actAlone } from '../../state/act-alone.ts';
import { usePage, useUi } from '../../state/context.ts';
import { showView } from '../../state/show-view.ts';
import { isWhole, storeZones, upstreamRegions } from '../../story/captions.ts';
import type { StoryCaption } from '../../story/captions.ts';
import { piecesOf } from '../../story/marked.ts';
import { BEHIND_US, goToCaption } from '../../story/next-caption.ts';
import { say } from '../../strings/index.ts';
import { late } from '../late.ts';

const BreakOffer = late(async () => (await import('../breaking/break-offer.tsx')).BreakOffer);

/** Play, where the story stands, and what to do next. */
export function StoryFoot({ captions }: { captions: readonly StoryCaption[] }) {
  const loaded = useUi((state) => state.phase !== 'loading');
  const { controller } = usePage();
  useEffect(() => {
    const press = (event: KeyboardEvent) => {
      const by = event.key === 'ArrowRight' ? 1 : event.key === 'ArrowLeft' ? -1 : 0;
      const isFree = event.target === document.body && event.key === 'Enter';
      if ((by === 0 && !isFree) || isTyping(event.target) || event.shiftKey) return;
      // Elsewhere the arrows move by hundredths: here they go from caption to caption.
      event.stopPropagation();
      event.preventDefault();
      if (by !== 0) void goToCaption(controller, by);
      else document.querySelector<HTMLElement>('.story-offers button')?.click();
    };
    window.addEventListener('keydown', press, { capture: true });
    return () => window.removeEventListener('keydown', press, { capture: true });
  }, [controller]);
  const { playing, at, rate, frame } = useUi((state) => ({
    playing: state.playing,
    at: state.shownAt,
    rate: state.rate,
    frame: state.shown,
  }));
  // What a disaster took cannot be started again.
  const struck = frame !== null && frame.recovery !== null;
  const offers = frame?.run !== 'running' || struck ? [] : nextOffers(frame);
  return (
    <footer className="story-foot">
      <button
        type="button"
        aria-label={playing ? say.timeline.pause : say.timeline.play}
        title={`${playing ? say.timeline.pause : say.timeline.play} (Space)`}
        onClick={() => controller.toggle()}
        className="story-play"
      >
        {playing ? (
          <Pause size={18} fill="currentColor" strokeWidth={0} />
        ) : (
          <Play size={18} fill="currentColor" strokeWidth={0} />
        )}
      </button>
      <span className="story-time">
        <b className="num">{formatMoment(at)}</b>{' '}
        <span>{say.story.slower(Math.round((1 / rate) * 10) / 10)}</span>
      </span>
      <nav
        aria-label={say.story.captions}
        className="story-dots"
        title={`← ${say.story.previous}, → ${say.story.next}`}
      >
        {captions.slice(-9).map((caption, index, shown) => (
          <button
            key={caption.at}
            type="button"
            aria-label={say.story.caption(
              index + 1,
              piecesOf(caption.words)
                .map(({ words }) => words)
                .join(''),
            )}
            aria-current={index === shown.length - 1 || undefined}
            onClick={() => void controller.seek(caption.at + BEHIND_US)}
          />
        ))}
      </nav>
      <span className="story-offers">
        <Suspense fallback={null}>{loaded && <BreakOffer />}</Suspense>
        {struck && (
          <button type="button" className="btn btn-ink" onClick={() => showView(controller, 'recovery')}>
            {say.story.compareWays}
          </button>
        )}
        {offers.map(({ words, action }, index) => (
          <button
            key={words}
            type="button"
            className={index === 0 ? 'btn btn-ink' : 'btn'}
            onClick={() => void actAlone(controller, action)}
          >
            {words}
          </button>
        ))}
      </span>
    </footer>
  );
}

function isTyping(target: EventTarget | null): boolean {
  return target instanceof Element && target.closest('input, textarea, [role=dialog], [role=menu]') !== null;
}

interface Next {
  readonly words: string;
  readonly action: Action;
}

/** First what puts things right, then what is worth breaking. Nothing is offered that cannot be done now. */
function nextOffers(frame: Frame): readonly Next[] {
  const upstream = frame.stores.filter(({ cluster }) => cluster === 'upstream');
  const mends: Next[] = [
    ...upstream
      .filter(({ health, diskLost }) => health === 'down' && !diskLost)
      .map(
        ({ id, process }) => ({ words: say.story.restart(id), action: { do: 'restart', process } }) as const,
      ),
    ...frame.azs.flatMap(({ id, name }): Next[] => {
      const cut = cutOf(frame.faults, id);
      return cut === undefined
        ? []
        : [{ words: say.story.reconnect(name), action: { do: 'heal', id: cut.id } }];
    }),
  ];
  // Materialized views have offers of their own.
  if (!isWhole(frame) || frame.streams.length > 0) return mends.slice(0, 2);
  const led = (store: number): number =>
    upstreamRegions(frame).filter(({ leader }) => leader === store).length;
  // The store that leads most: its loss is felt most.
  const [busiest] = [...upstream].sort((a, b) => led(b.id) - led(a.id) || b.id - a.id);
  const zone = frame.azs.find(
    ({ id }) => id === storeZones(frame).at(busiest?.az === storeZones(frame)[1] ? 2 : 1),
  );
  return [
    ...(busiest === undefined
      ? []
      : [{ words: say.story.kill(busiest.id), action: { do: 'kill', process: busiest.process } } as const]),
    ...(zone === undefined
      ? []
      : [
          {
            words: say.story.cutZone(zone.name),
            action: { do: 'fault', id: `cut-${zone.id}`, fault: 'partition-az', with: { az: zone.id } },
          } as const,
        ]),
  ];
}
