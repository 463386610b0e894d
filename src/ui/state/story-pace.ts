import type { SimTime } from '../../model/time.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { isImportedScenario } from '../../scenario/document/imported.ts';
import type { CommandEpisode } from '../narration/episode.ts';
import { narrate } from '../narration/narrate.ts';
import { slowMotionForSteps, STEP_DISPLAY_US, undoSlowMotion, type SpeedRange } from '../narration/pace.ts';
import { storyProgressAt, fastForwardRanges, captionReadingPace } from '../narration/reading.ts';
import { lessonSlowMotion, writeSlowMotion } from '../narration/slow-motion.ts';
import { timedLessonStopsOf } from './lesson.ts';
import { pictureOnScreen } from './picture-on-screen.ts';
import { brokenRuleOf } from './screen.ts';
import type { UiState } from './store.ts';

/** Returns the time ranges in which playback slows down, speeds up or waits. */
export function playbackSpeedRangesOf(
  state: UiState,
  episodes: readonly CommandEpisode[],
): readonly SpeedRange[] {
  const { holdAt, lesson, commands } = state;
  if (lesson?.isOpen === true) {
    const writes = pictureOnScreen(state)?.show === 'writes' ? writeSlowMotion(commands) : [];
    return [...lesson.pace, ...writes, ...lessonSlowMotion(lesson.stops)];
  }
  const hold = holdAt === null ? [] : [{ from: holdAt, to: Number.MAX_SAFE_INTEGER, rate: 0 }];
  return [...hold, ...captionPace(state), ...stepPace(state, episodes)];
}

function stepPace(state: UiState, episodes: readonly CommandEpisode[]): readonly SpeedRange[] {
  const { scenario, rate, skipped, episode, experiment, followed, frame, cursor } = state;
  if (scenario === null || !isPaced(state, scenario)) return [];
  if (state.tracedFrom === Infinity) return writtenPace(state, scenario);
  // Stop the playhead at the next group of commands for one animation frame, so that it does not run past their first protocol steps.
  const next = episodes.find(({ from }) => from > cursor)?.from;
  const stopRanges = next === undefined ? [] : [{ from: next, to: next, rate }];
  if (skipped) return stopRanges;
  const undo = undoSlowMotion(frame?.undo);
  const description = narrate(state, frame, episode === null ? (followed?.write.at ?? 0) : cursor);
  const slow = [...slowMotionForSteps(description.stepsFrom, description.steps, rate), ...undo];
  if (episode === null || (experiment?.closedAt ?? null) !== null) return [...stopRanges, ...slow];
  const knownUntil = Math.max(episode.from, (experiment?.reached ?? 0) - STEP_DISPLAY_US * rate);
  return [...stopRanges, ...slow, { from: knownUntil, to: Number.MAX_SAFE_INTEGER, rate: 0 }];
}

/**
 * Returns the time from which the run's captions are visible. A lesson shows its own sentences instead, so this is the time at which the
 * user left the lesson.
 */
function captionsFrom({ lesson, cursor }: UiState): SimTime {
  const at = (lesson && timedLessonStopsOf(lesson)[lesson.index]?.at) ?? 0;
  return at <= cursor ? at : 0;
}

/**
 * True if playback slows down for reading: written captions are shown, and the user has not asked for a higher speed. Reduced motion does
 * not turn this off.
 */
export function isPacedForReading({
  scenario,
  cursor,
  tracedFrom: until,
  rate,
  skipped,
  lesson,
}: UiState): boolean {
  if (lesson?.isOpen === true) return false;
  return (
    scenario !== null &&
    !isImportedScenario(scenario) &&
    cursor < (until ?? -1) &&
    rate <= scenario.rate &&
    !skipped
  );
}

function captionPace(state: UiState): readonly SpeedRange[] {
  const { scenario, marks, captionTimes, cursor, rate } = state;
  if (scenario === null || captionTimes === null || !isPacedForReading(state)) return [];
  return captionReadingPace(scenario, marks, captionTimes, cursor, rate, captionsFrom(state));
}

/** Returns the speed ranges of a story with only written captions: fast-forward between the captions. */
function writtenPace(state: UiState, scenario: ScenarioDoc): readonly SpeedRange[] {
  const { skipped, marks, cursor } = state;
  if (skipped) return [];
  const idleRanges = fastForwardRanges(
    scenario,
    storyProgressAt(scenario, marks, cursor, captionsFrom(state)),
  );
  return [...idleRanges, ...undoSlowMotion(state.frame?.undo)];
}

function isPaced({ rate, reducedMotion, screen }: UiState, scenario: ScenarioDoc): boolean {
  // A visitor who speeds the run up wants no slow motion.
  if (rate > scenario.rate || reducedMotion || brokenRuleOf(screen) !== null) return false;
  // An imported cluster plays at a constant speed: it shows no protocol steps, and its narration states that speed.
  return !isImportedScenario(scenario);
}
