import { Pause, Play } from 'lucide-react';
import { Suspense } from 'react';
import { formatMoment } from '../../model/time.ts';
import { undoEpisode } from '../state/command-edits.ts';
import { usePage } from '../state/context.ts';
import { showPane } from '../state/show-pane.ts';
import type { UiState } from '../state/store.ts';
import type { Narrative } from '../narration/narrate.ts';
import { rateAt } from '../narration/pace.ts';
import { say } from '../strings/index.ts';
import { late } from '../widgets/late.ts';
import { ClockSwitch } from '../chart/clock-switch.tsx';
import { useHasOpened } from './use-has-opened.ts';

const BreakOffer = late(async () => (await import('./break-offer.tsx')).BreakOffer);

const SPEEDS = [0.01, 0.05, 0.25, 0.5, 1, 2, 5];

/** Play and speed, and what can be done about the sentence: skip its slow motion, see it again, or take it back. */
export function Transport({ state, narrative }: { state: UiState; narrative: Narrative }) {
  const { controller, store } = usePage();
  const hasOpened = useHasOpened();
  const { playing, cursor, rate, pace, episode, frame, embed } = state;
  const words = say.story.transport;
  const paced = pace.filter((stretch) => stretch.rate > 0 && stretch.to > stretch.from);

  const now = rateAt(paced, cursor, rate);

  return (
    <div className="story-transport">
      <button
        type="button"
        aria-label={playing ? say.timeline.pause : say.timeline.play}
        title={`${playing ? say.timeline.pause : say.timeline.play} (Space)`}
        onClick={() => controller.toggle()}
        className="story-play"
      >
        {playing ? (
          <Pause fill="currentColor" strokeWidth={0} />
        ) : (
          <Play fill="currentColor" strokeWidth={0} />
        )}
      </button>
      <span className="story-time">
        <b className="num">{formatMoment(cursor)}</b>
        <select
          aria-label={words.speed}
          value={rate}
          onChange={({ target }) => {
            controller.setRate(Number(target.value));
            store.setState({ skipped: true });
          }}
        >
          {[...new Set([...SPEEDS, rate, state.scenario?.rate ?? rate])]
            .sort((a, b) => a - b)
            .map((speed) => (
              <option key={speed} value={speed}>
                {words.at(speed === rate ? now : speed)}
              </option>
            ))}
        </select>
      </span>
      <span className="story-offers">
        <ClockSwitch isBrief />
        <Suspense fallback={null}>
          {hasOpened && embed === null && episode?.isMine !== true && <BreakOffer />}
        </Suspense>
        {(frame?.recovery ?? null) !== null && embed === null && episode?.isMine !== true && (
          <button type="button" className="btn" onClick={() => showPane(controller, 'recovery')}>
            {words.compareWays}
          </button>
        )}
        {episode?.isMine === true && (
          <button type="button" className="btn" onClick={() => void undoEpisode(controller, episode)}>
            {words.undo}
          </button>
        )}
        <PaceButton state={state} steps={narrative.steps} />
      </span>
    </div>
  );
}

/** Next step where motion is reduced, Skip during slow motion, and after that Replay. */
function PaceButton({ state, steps }: { state: UiState; steps: Narrative['steps'] }) {
  const { controller, store } = usePage();
  const { cursor, rate, pace, episode, reducedMotion } = state;
  const words = say.story.transport;
  const next = steps.find(({ at }) => at !== null && at > cursor)?.at ?? null;
  const replay = async (at: number) => {
    await controller.seek(at);
    store.setState({ skipped: false });
    controller.play();
  };
  if (reducedMotion && next !== null)
    return (
      <button
        type="button"
        className="btn"
        onClick={() => {
          controller.pause();
          void controller.seek(next);
        }}
      >
        {words.next}
      </button>
    );
  const isSlowAhead = pace.some(
    (stretch) => stretch.rate > 0 && stretch.rate < rate && stretch.to > Math.max(stretch.from, cursor),
  );
  if (isSlowAhead && steps.length > 0)
    return (
      <button
        type="button"
        className="btn"
        data-optional=""
        onClick={() => store.setState({ skipped: true })}
      >
        {words.skip}
      </button>
    );
  if (episode?.isMine !== true) return null;
  return (
    <button type="button" className="btn" data-optional="" onClick={() => void replay(episode.from)}>
      {words.replay}
    </button>
  );
}
