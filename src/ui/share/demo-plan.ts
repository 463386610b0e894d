import type { Frame } from '../../model/frame.ts';
import { US_PER_S } from '../../model/time.ts';
import type { SimTime } from '../../model/time.ts';
import { isAddedCaption, captionTimeOf } from '../../scenario/document/captions.ts';
import { userAddedPredicate, absentCommandPredicate } from '../../scenario/document/commands.ts';
import { isContinueRunCommand } from '../../scenario/document/continuation.ts';
import type { CaptionSpec, ScenarioCommand, ScenarioDoc } from '../../scenario/document/document.ts';
import { isImportedScenario } from '../../scenario/document/imported.ts';
import { publishedDesignOf } from '../../scenario/library/design-of.ts';
import { libraryDoc } from '../../scenario/library/index.ts';
import type { EngineCalls } from '../../worker/protocol.ts';
import { storyNeedsTestWrite } from '../actions/action-button-verbs.ts';
import { expectedRecoveryTime } from '../narration/episode.ts';
import { BASE_TRACE_FILTER } from '../state/pane-queries.ts';
import type { ShownRun } from '../state/shown.ts';
import type { UiState } from '../state/store.ts';
import { splitScriptAndDemoActions } from './demo-actions.ts';
import type { DemoPlan } from './demo-script.ts';
import { designClickFor } from './design-clicks.ts';
import type { DesignClick } from './design-clicks.ts';

/** If the user has not played the run yet, the demo script plays it for at most this many seconds of video. */
const UNWATCHED_S = 60;
const FREEZES_MAX = 1_000;

/** Collects what a Playwright demo of the run on the screen needs. */
export async function planDemo(
  engine: Pick<EngineCalls, 'trace' | 'frameBeforeCommand'>,
  run: ShownRun,
  state: UiState,
): Promise<DemoPlan> {
  const { document: scenario, original, at: playhead, isInEngine } = run;
  const { theme } = state;
  const { marks, newest } = isInEngine ? state : { marks: [], newest: playhead };
  const { commands, beats } = scenario;
  const hasAddedCaptions = beats.some(isAddedCaption);
  // Adding a caption makes the user's earlier actions part of the scenario, but the demo script should still perform them as clicks.
  const isUserCommand = hasAddedCaptions
    ? absentCommandPredicate(libraryDoc(scenario.id)?.commands ?? [])
    : userAddedPredicate(original);
  const refusedCommands = new Set(
    marks.flatMap(({ kind, command }) => (kind === 'refused' ? [commands[command ?? -1]] : [])),
  );
  const isClick = (command: ScenarioCommand) => isUserCommand(command) && !refusedCommands.has(command);
  const { script, actions } = splitScriptAndDemoActions({
    commands,
    isClick,
    designClicks: isInEngine ? await designClicksIn(engine, scenario, isClick, state) : new Map(),
    continues: !isImportedScenario(scenario),
    freezes: isInEngine && storyNeedsTestWrite(state) ? await freezesIn(engine, newest) : null,
  });
  const captions = (hasAddedCaptions ? beats : []).flatMap((beat) => {
    const at = captionTimeOf(beat, marks);
    return at === null ? [] : { at, words: captionOf(beat) };
  });
  const clicks = actions.map(({ command }) => command);
  return {
    scenario: { ...scenario, commands: script, beats: hasAddedCaptions ? [] : beats },
    actions,
    captions,
    endAt: Math.max(endOf(scenario, clicks, playhead, newest), ...captions.map(({ at }) => at)),
    options: theme === 'light' ? {} : { theme },
  };
}

async function designClicksIn(
  engine: Pick<EngineCalls, 'frameBeforeCommand'>,
  scenario: ScenarioDoc,
  isClick: (command: ScenarioCommand) => boolean,
  { frame, newest }: UiState,
): Promise<Map<ScenarioCommand, DesignClick>> {
  const clicks = new Map<ScenarioCommand, DesignClick>();
  // RawKV CDC has the four main buttons.
  if ([null, 'rawkv-cdc'].includes(publishedDesignOf(scenario))) return clicks;
  for (const [index, command] of scenario.commands.entries()) {
    const isOfClient = 'txn' in command || command.do === 'put' || isContinueRunCommand(command);
    if (isOfClient || !isClick(command) || command.at > newest) continue;
    // A recovery's report and obstacles are results of the checks. Each obstacle says since when it holds, so the present ones serve.
    const frameBefore = {
      ...(await engine.frameBeforeCommand(index)),
      recovery: recoveryAfter(scenario.commands.slice(0, index), frame?.recovery ?? null),
      recoverability: frame?.recoverability ?? null,
    };
    const click = designClickFor(scenario, index, frameBefore);
    if (click !== null) clicks.set(command, click);
  }
  return clicks;
}

/** Takes the `present` report of a recovery back to the time when only the `earlier` commands had been given. */
function recoveryAfter(earlier: readonly ScenarioCommand[], present: Frame['recovery']): Frame['recovery'] {
  const hasEarlierCommand = (name: ScenarioCommand['do']) => earlier.some((command) => command.do === name);
  if (present === null || hasEarlierCommand('recover') || hasEarlierCommand('switchover')) return present;
  return hasEarlierCommand('disaster') ? { ...present, way: null, phases: [] } : null;
}

async function freezesIn(engine: Pick<EngineCalls, 'trace'>, before: SimTime): Promise<SimTime[]> {
  const filter = {
    ...BASE_TRACE_FILTER,
    before,
    kinds: ['region.merge-prepared'],
    limit: FREEZES_MAX,
  } as const;
  return (await engine.trace(filter)).records.map(({ at }) => at);
}

/** Converts a caption to the Playwright driver's markup, which names the caption's target inside the text. */
function captionOf({ caption, points }: CaptionSpec): string {
  if (points === undefined) return caption;
  // Write the markup as plain source text for the demo script. The `marked` template tag would convert the brackets to the internal form.
  return caption.replaceAll(/\*\*(.+?)\*\*/g, (_, phrase: string) => String.raw`[[${points}|${phrase}]]`);
}

/**
 * Returns when a demo ends: at the playhead if that is after the last click, else once that click has had its effect, or at the newest
 * computed moment if that is later. An unplayed run ends after at most `UNWATCHED_S` of video.
 */
function endOf(
  scenario: ScenarioDoc,
  clicks: readonly ScenarioCommand[],
  playhead: SimTime,
  newest: SimTime,
): SimTime {
  const last = clicks.slice(-1);
  if (playhead > (last[0]?.at ?? 0)) return playhead;
  if (last.length > 0) return Math.max(newest, expectedRecoveryTime(last, scenario));
  return Math.min(scenario.untilUs, Math.round(UNWATCHED_S * scenario.rate * US_PER_S));
}
