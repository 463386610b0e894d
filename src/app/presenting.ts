import type { Result } from '../base/result.ts';
import { fail, ok } from '../base/result.ts';
import type { RunCondition } from '../model/condition.ts';
import type { ShowOptions } from '../model/page-api.ts';
import { PICTURE_IDS, type CaptionPicture } from '../model/picture.ts';
import type { SimTime } from '../model/time.ts';
import { parsePicture } from '../scenario/document/schema-picture.ts';
import { PICTURES } from '../scenario/pictures/catalog.ts';
import { PAGE_MODES, type PageMode } from '../scenario/link/viewpoint.ts';
import { applyTheme } from '../ui/state/page.ts';
import type { Page } from '../ui/state/page.ts';
import { crashOf, type UiState } from '../ui/state/store.ts';
import { stripMarkup, convertCaptionMarkup } from '../ui/narration/markup.ts';
import { narrate } from '../ui/narration/narrate.ts';
import { showView, toggleDock, toolOfView, VIEW_IDS } from '../ui/state/tools.ts';
import { say } from '../ui/strings/index.ts';
import { THEME_CHOICES } from '../ui/theme/theme.ts';
import { stepPageClock } from '../ui/state/page-environment.ts';
import type { Controller } from '../ui/state/controller.ts';
import { screenHidesRun } from '../ui/state/screen.ts';
import { goToLessonStop } from '../ui/state/lesson-moves.ts';
import { createAuthoredLesson, isUserActingInLesson, exitLessonToFullView } from '../ui/state/lesson.ts';
import { choosePicture } from '../ui/state/picture-in-view.ts';
import { displayChoicesForLink } from '../ui/state/viewpoint.ts';

/** The calls of `window.raftide` that only demos and embedding pages need. They are fetched on first use. */

/** Implements `raftide.show`. The choices are a script's and not the visitor's, so none is saved. If any field is invalid, nothing changes. */
export async function applyShowOptions(controller: Controller, wanted: ShowOptions): Promise<Result<true>> {
  const { store } = controller;
  const { look, theme, view: pane, caption, rate } = wanted;
  const choicesByOption = { look: PAGE_MODES, theme: THEME_CHOICES, view: VIEW_IDS };
  for (const name of ['look', 'theme', 'view'] as const) {
    const value = wanted[name];
    if (value !== undefined && !choicesByOption[name].some((each) => each === value))
      return fail(
        `${name}: expected one of ${choicesByOption[name].join(', ')}, got ${JSON.stringify(value)}`,
      );
  }
  if (typeof (caption ?? '') !== 'string') return fail('caption: expected a text or null');
  if (rate !== undefined && !(Number.isFinite(rate) && rate > 0))
    return fail(`rate: expected a number above 0, got ${String(rate)}`);
  const picture = pictureToShow(wanted.picture, store.getState());
  if (!picture.ok) return picture;

  if (look !== undefined) await showLook(controller, look);
  if (theme !== undefined) applyTheme(store, theme, false);
  if (pane !== undefined) {
    exitLessonToFullView(store);
    showView(controller, pane);
    if (toolOfView(pane) === null) store.setState({ chosenPicture: null });
  }
  if (wanted.picture !== undefined) choosePicture(controller, picture.value);
  if (caption !== undefined) store.setState({ ownCaption: caption && convertCaptionMarkup(caption) });
  if (rate !== undefined) controller.setRate(rate);
  controller.refresh();
  return ok(true);
}

function pictureToShow(wanted: unknown, { history, embed }: UiState): Result<CaptionPicture | null> {
  if (wanted === undefined || wanted === null) return ok(null);
  const picture = parsePicture(wanted);
  if (!picture.ok) return picture;
  if (history === null) return fail('picture: no run is open');
  if ((embed ?? 'story') !== 'story') return fail('picture: only an embed of the view "story" can show one');
  const available = PICTURE_IDS.filter((id) => PICTURES[id].fits(history.present.document));
  return available.includes(picture.value.show)
    ? picture
    : fail(`picture: this run has no "${picture.value.show}"; it has ${available.join(', ')}`);
}

/**
 * Switches the page between its lesson, story and instruments modes. A run without captions has no lesson, so asking for one changes
 * nothing.
 */
async function showLook(controller: Controller, look: PageMode): Promise<void> {
  const { store } = controller;
  const { lesson, history, tool } = store.getState();
  if (look !== 'lesson') {
    exitLessonToFullView(store);
    if ((look === 'story') !== (tool === null)) toggleDock(controller);
    return;
  }
  if (lesson === null && history !== null && history.present.document.beats.length > 0)
    store.setState({
      lesson: createAuthoredLesson(history.present.document, displayChoicesForLink(store.getState())),
    });
  await goToLessonStop(controller, lesson?.index ?? 0, lesson?.isAsking === true ? 'ask' : 'jump');
}

/** Plays the run visibly and stops exactly at the goal, however slow the machine is. Returns the sentence or the event at that moment. */
export async function playUntil(
  page: Page,
  goal: RunCondition | SimTime | 'outcome',
  turn: Controller,
): Promise<Result<string>> {
  const { controller } = page;
  const { store, playback } = controller.run;
  if (typeof goal === 'object') {
    const watch = { condition: goal, met: null as string | null };
    playback.watch = watch;
    await playWhile(turn, () => true);
    if (playback.watch === watch) playback.watch = null;
    return watch.met === null ? whyNot(page) : ok(watch.met);
  }
  if (goal === 'outcome' && store.getState().episode === null)
    return fail('no action has been applied to the run yet');
  const end = (state: UiState) => (goal === 'outcome' ? (state.experiment?.closedAt ?? Infinity) : goal);
  const { episode } = store.getState();
  if (goal === 'outcome') store.setState({ heldEpisode: episode });
  let heldAt: SimTime | null = null;
  await playWhile(turn, (state) => {
    const at = end(state);
    // Hold the playhead at the time that the comparison with and without the commands has reached. On a slow machine the playhead could
    // otherwise pass the comparison's end and have to jump back.
    heldAt = at < Infinity ? at : (state.experiment?.reached ?? state.cursor);
    if (state.holdAt !== heldAt) store.setState({ holdAt: heldAt });
    return state.cursor < at;
  });
  // `holdAt`, the time at which playback must pause, survives a rebuild of the run. Clear it, unless a later call has set a new one.
  if (store.getState().holdAt === heldAt) page.store.setState({ holdAt: null });
  if (store.signal.aborted) return fail(say.until.stopped);
  const at = end(store.getState());
  const hasReachedTime = store.getState().cursor >= at;
  if (hasReachedTime) await controller.seek(at);
  else store.setState({ heldEpisode: null });
  // Reaching the end of the run, for example at a violation, also counts as an outcome.
  if (!hasReachedTime && (goal !== 'outcome' || !controller.atEnd())) return whyNot(page);
  await controller.idle();
  const state = store.getState();
  return ok(
    isUserActingInLesson(state)
      ? await shownNarration(page)
      : stripMarkup(narrate(state, state.frame, state.cursor).words),
  );
}

/** Returns the narration sentence that the page currently shows, whichever screen is open. */
export async function shownNarration({ store }: Page): Promise<string> {
  // A lesson's component is loaded on demand, and may appear later than its run.
  const awaitsLesson = () => {
    const { lesson, screen } = store.getState();
    return (
      lesson !== null &&
      crashOf(store.getState()) === null &&
      !screenHidesRun(screen) &&
      document.querySelector('main') === null
    );
  };
  do await nextFrame();
  while (awaitsLesson());
  return document.querySelector('[data-caption]')?.textContent ?? '';
}

/**
 * Advances the page's clock by `ms`. Resolves when the run, the sentence and the CSS animations are where they would be on an infinitely
 * fast machine. Null returns to real time.
 */
export async function stepClock({ controller }: Page, ms: number | null): Promise<void> {
  stepPageClock(ms);
  if (ms === null) {
    for (const animation of document.getAnimations()) if (animation.playState === 'paused') animation.play();
    return;
  }
  await nextFrame();
  await controller.idle();
  await nextFrame();
  for (const animation of document.getAnimations()) {
    // A CSS animation that is not paused yet has begun since the clock was last stepped, so it starts from 0.
    const atMs = ms + (animation.playState === 'paused' ? Number(animation.currentTime) : 0);
    animation.pause();
    if (atMs < Number(animation.effect?.getComputedTiming().endTime)) animation.currentTime = atMs;
    else animation.finish();
  }
}

const nextFrame = () => new Promise(requestAnimationFrame);

/** Plays the run while `goesOn` is true. Also ends when something else pauses the run or opens another. */
async function playWhile(controller: Controller, goesOn: (state: UiState) => boolean): Promise<void> {
  const { store } = controller.run;
  const isOpen = () => !store.signal.aborted && store.getState().frame !== null;
  if (goesOn(store.getState())) controller.play();
  while (isOpen() && store.getState().playing && goesOn(store.getState())) await nextFrame();
  if (isOpen() && store.getState().playing) controller.pause();
  await controller.idle();
}

function whyNot({ controller }: Page): Result<never> {
  return fail(controller.atEnd() ? say.until.never : say.until.stopped);
}
