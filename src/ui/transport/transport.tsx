import { Pause, Play, RotateCcw } from 'lucide-react';
import { memo, Suspense } from 'react';
import type { ReactNode } from 'react';
import { formatTimeToMs } from '../../model/time.ts';
import { firstTrueKey } from '../base/first-true.ts';
import { canContinueRun } from '../base/playable.ts';
import { usePage, useUi } from '../state/context.ts';
import { hasSteps } from '../state/history.ts';
import { PLAYBACK_RATE_MAX } from '../state/rates.ts';
import type { UiState } from '../state/store.ts';
import type { Narrative } from '../narration/narrate.ts';
import { playbackRateAt } from '../narration/pace.ts';
import { hasDock, showView } from '../state/tools.ts';
import { showActionInTracks } from '../state/tracks-window.ts';
import { say } from '../strings/index.ts';
import { Select, Button } from '../widgets/controls.tsx';
import { lazyWithPrefetch } from '../widgets/lazy-with-prefetch.ts';
import { TimerPresetButton } from '../widgets/timer-preset-button.tsx';
import { UndoButtons } from '../widgets/undo-buttons.tsx';
import { useHasFirstRunOpened } from './use-has-opened.ts';

const BreakOffer = lazyWithPrefetch(async () => (await import('./break-rule-buttons.tsx')).BreakRuleButtons);

const SPEEDS = [0.001, 0.01, 0.05, 0.25, 0.5, 1, 2, 5, 20, PLAYBACK_RATE_MAX];

/** The playback controls: play, time and speed. The choice of timers is shown here when the chart has no room for it. */
export function PlaybackControls({ state, children }: { state: UiState; children: ReactNode }) {
  const { controller } = usePage();
  const { playing, cursor, rate, pace } = state;
  const achievedRate = useUi((now) => now.achievedRate);
  const words = say.story.transport;
  const isReady = state.frame !== null;
  const action = firstTrueKey({ pause: playing, again: isReady && controller.atEnd() }, 'play');
  const Icon = { play: Play, pause: Pause, again: RotateCcw }[action];
  const speedRanges = pace.filter((stretch) => stretch.rate > 0 && stretch.to > stretch.from);

  const now = playbackRateAt(speedRanges, cursor, rate);

  const isBehind = playing && achievedRate !== null && achievedRate < 0.8 * now && now === rate;
  return (
    <div className="story-transport">
      <button
        type="button"
        aria-label={say.timeline[action]}
        title={`${say.timeline[action]} (Space)`}
        disabled={!isReady}
        onClick={() => controller.toggle()}
        className="story-play"
      >
        <Icon aria-hidden="true" {...(action === 'again' ? {} : { fill: 'currentColor', strokeWidth: 0 })} />
      </button>
      <span
        className="story-time"
        data-behind={isBehind || undefined}
        title={isBehind ? say.timeline.achieved(words.at(achievedRate)) : undefined}
      >
        <b className="num">{formatTimeToMs(cursor)}</b>
        <Speed rate={rate} now={now} own={state.scenario?.rate ?? rate} />
      </span>
      {children}
      <span className="story-switches">
        <TimerPresetButton />
      </span>
    </div>
  );
}

/** The playback speed menu. `now` is the current rate, which differs from `rate` during slow motion; `own` is the story's default rate. */
const Speed = memo(function Speed({ rate, now, own }: { rate: number; now: number; own: number }) {
  const { controller, store } = usePage();
  const words = say.story.transport;
  return (
    <Select
      aria-label={words.speed}
      value={rate}
      options={[...new Set([...SPEEDS, rate, own])].sort((a, b) => a - b)}
      labelOf={(speed) => words.at(speed === rate ? now : speed)}
      onChange={(speed) => {
        controller.setRate(speed);
        store.setState({ skipped: true });
      }}
    />
  );
});

interface Sentence {
  readonly state: UiState;
  readonly narrative: Narrative;
}

/** A button that opens the message flow of the user's last action. */
function MessageFlowButton({ state, narrative }: Sentence) {
  const { controller } = usePage();
  const hasFlow = state.episode?.isMine === true && narrative.steps.length > 0;
  if (!hasFlow || !hasDock(state) || state.tool === 'messages') return null;
  return (
    <Button data-flow-offer="" onClick={() => showView(controller, 'messages')}>
      {say.dock.tools.messages}
    </Button>
  );
}

/** A button that opens the Timeline on the user's last action. */
function TimelineButton({ state }: Pick<Sentence, 'state'>) {
  const { controller } = usePage();
  if (state.episode?.isMine !== true || !hasDock(state)) return null;
  return (
    <Button data-tracks-offer="" onClick={() => showActionInTracks(controller)}>
      {say.dock.tools.tracks}
    </Button>
  );
}

/** Buttons for the event that the headline narrates: break its safety rule, skip its slow motion, or replay it. */
export function NarrationButtons({ state, narrative }: Sentence) {
  const { controller } = usePage();
  const hasOpened = useHasFirstRunOpened();
  const { episode, frame, embed } = state;
  const words = say.story.transport;
  return (
    <span className="story-offers">
      <Suspense fallback={null}>
        {hasOpened && <BreakOffer isWanted={embed === null && episode?.isMine !== true} />}
      </Suspense>
      <MessageFlowButton state={state} narrative={narrative} />
      <TimelineButton state={state} />
      {frame !== null && canContinueRun(frame) && (
        <Button
          data-way-out=""
          onClick={() => void controller.playAfter((turn) => turn.act({ do: 'continueRun' }))}
        >
          {words.keepRunning}
        </Button>
      )}
      <PaceButton state={state} steps={narrative.steps} />
    </span>
  );
}

/**
 * The Undo and Redo buttons of the playback controls, shown after the user's first edit. They are hidden while the Script tab, which has
 * its own, is open.
 */
export function HistoryButtons({ state: { history, tool } }: { state: UiState }) {
  if (history === null || !hasSteps(history) || tool === 'script') return null;
  return (
    <span className="story-history">
      <UndoButtons isBrief />
    </span>
  );
}

/** One button for pacing: Next step if motion is reduced, Skip while slow motion remains, and otherwise Replay for the user's own action. */
function PaceButton({ state, steps }: { state: UiState; steps: Narrative['steps'] }) {
  const { controller, store } = usePage();
  const { cursor, rate, pace, episode, reducedMotion } = state;
  const words = say.story.transport;
  const next = steps.find(({ at }) => at !== null && at > cursor)?.at ?? null;
  const replay = async (at: number) => {
    store.setState({ skipped: false });
    await controller.playFrom(at);
  };
  if (reducedMotion && next !== null)
    return <Button onClick={() => controller.pauseAt(next)}>{words.next}</Button>;
  const isSlowAhead = pace.some(
    (stretch) => stretch.rate > 0 && stretch.rate < rate && stretch.to > Math.max(stretch.from, cursor),
  );
  if (isSlowAhead && steps.length > 0)
    return (
      <Button data-optional="" onClick={() => store.setState({ skipped: true })}>
        {words.skip}
      </Button>
    );
  if (episode?.isMine !== true) return null;
  return (
    <Button data-optional="" onClick={() => void replay(episode.from)}>
      {words.replay}
    </Button>
  );
}
