import { US_PER_S } from '../../model/time.ts';
import type { SimTime } from '../../model/time.ts';
import { isAddedCaption } from '../../scenario/document/captions.ts';
import { isContinueRunCommand } from '../../scenario/document/continuation.ts';
import type { CaptionSpec, ScenarioCommand, ScenarioDoc } from '../../scenario/document/document.ts';
import { isImportedScenario } from '../../scenario/document/imported.ts';
import { operationOfTestWrite, testWriteOf } from '../../scenario/document/test-write.ts';
import type { SpareEngine } from '../../worker/protocol.ts';
import { storyNeedsTestWrite } from '../actions/action-button-verbs.ts';
import { expectedRecoveryTime } from '../narration/episode.ts';
import { uncaptionedClickTimes } from '../script/authoring.ts';
import type { ShownRun } from '../state/shown.ts';
import { seekTo } from '../state/spare-runs.ts';
import type { Theme } from '../theme/theme.ts';
import { captionTimesOf, loadOrThrow } from '../script/caption-times.ts';
import { splitScriptAndDemoActions, type RehearsedClick } from './demo-actions.ts';
import type { DemoPlan } from './demo-script.ts';
import { designClickFor } from './design-clicks.ts';

/** If the user has not played the run yet, the demo script plays it for at most this many seconds of video. */
const UNWATCHED_S = 60;

/** Plans a Playwright demo of a run. It is computed on a spare engine, so it does not depend on how far the page has played. */
export async function planDemo(engine: SpareEngine, run: ShownRun, theme: Theme): Promise<DemoPlan> {
  const { document: scenario, at: playhead } = run;
  const { commands, beats } = scenario;
  await loadOrThrow(engine, scenario);
  // The demo script shows the captions itself only if the user wrote some. A library story's captions stay in the scenario.
  const hasOwnCaptions = beats.some(isAddedCaption) || run.captioned.length > 0;
  const captionTimes = hasOwnCaptions ? await captionTimesOf(engine, scenario) : [];
  const laterClickTimes = uncaptionedClickTimes(run);
  const captions = beats.flatMap((beat, index) => {
    const at = captionTimes[index] ?? null;
    return at === null ? [] : { at, words: captionOf(beat), comesFirst: laterClickTimes.has(at) };
  });
  const { script, actions } = splitScriptAndDemoActions({
    commands,
    clicks: await rehearseClicks(engine, run),
    continues: !isImportedScenario(scenario),
  });
  const lastClick = actions.at(-1)?.command;
  return {
    scenario: { ...scenario, commands: script, beats: hasOwnCaptions ? [] : beats },
    actions,
    captions,
    endAt: Math.max(endOf(scenario, lastClick, playhead), ...captions.map(({ at }) => at)),
    options: theme === 'light' ? {} : { theme },
  };
}

/**
 * Replays the user's commands one by one, as the Playwright demo will, and returns those that the engine accepts. An edit of an earlier
 * command may have made one impossible, or changed the test write that its button sends.
 */
async function rehearseClicks(engine: SpareEngine, { document, clicks }: ShownRun) {
  const { commands } = document;
  const causeOf = (command: ScenarioCommand) => operationOfTestWrite(command, commands) ?? command;
  const isClick = (each: ScenarioCommand, index: number) =>
    clicks.includes(index) && !isContinueRunCommand(each) && causeOf(each) === each;
  const ahead = new Set(commands.filter(isClick));
  const sendsTestWrite = storyNeedsTestWrite({ scenario: document });
  const rehearsed = new Map<ScenarioCommand, RehearsedClick>();
  for (const command of ahead) {
    const { at, ...action } = command;
    await engine.rewrite(commands.filter((each) => !ahead.has(causeOf(each))));
    ahead.delete(command);
    const { frame } = await seekTo(engine, at);
    if (frame.at < at) continue;
    const given = await engine.act(action, { keeps: 'everything', continues: 'if-ended', sendsTestWrite });
    if (!given.ok) continue;
    rehearsed.set(command, {
      testWrite: testWriteOf(command, given.value.commands),
      designClick: designClickFor(document, commands.indexOf(command), frame),
    });
  }
  return rehearsed;
}

/** Converts a caption to the Playwright driver's markup, which names the caption's target inside the text. */
function captionOf({ caption, points }: CaptionSpec): string {
  if (points === undefined) return caption;
  // Write the markup as plain source text for the demo script. The `marked` template tag would convert the brackets to the internal form.
  return caption.replaceAll(/\*\*(.+?)\*\*/g, (_, phrase: string) => String.raw`[[${points}|${phrase}]]`);
}

/**
 * Returns the simulated time at which a demo ends: the playhead if that is after the user's last action, or else once that action has had
 * its effect. A run that has not been played yet is cut to `UNWATCHED_S` of video.
 */
function endOf(scenario: ScenarioDoc, lastClick: ScenarioCommand | undefined, playhead: SimTime): SimTime {
  if (playhead > (lastClick?.at ?? 0)) return playhead;
  if (lastClick !== undefined) return expectedRecoveryTime([lastClick], scenario);
  return Math.min(scenario.untilUs, Math.round(UNWATCHED_S * scenario.rate * US_PER_S));
}
