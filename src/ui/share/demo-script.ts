import { isDeepEqual } from '../../base/deep-equal.ts';
import { US_PER_S } from '../../model/time.ts';
import type { SimTime } from '../../model/time.ts';
import { formatSeconds } from '../../scenario/actions/index.ts';
import { absentCommandPredicate } from '../../scenario/document/commands.ts';
import type { ScenarioCommand, ScenarioDoc } from '../../scenario/document/document.ts';
import { cloneAsJson, omitDefaults } from '../../scenario/document/omit-defaults.ts';
import type { JsonObject } from '../../scenario/document/omit-defaults.ts';
import { parseScenario } from '../../scenario/document/parse.ts';
import { timersInUseOf } from '../../scenario/document/timers.ts';
import { withTimers } from '../../scenario/document/with-timers.ts';
import { libraryDoc } from '../../scenario/library/index.ts';
import { checksum } from '../../scenario/link/checksum.ts';
import { formatCommandAction } from '../state/command-text.ts';
import type { DemoAction } from './demo-actions.ts';
import { jsFields, jsLiteral, jsObject } from './js-literal.ts';

/** Writes the source of a Playwright demo. Text from the user goes only into string literals, never into a comment or a file name. */

export const SCRIPT_FILE = 'demo.mjs';

/**
 * How a demo shortens a long wait, in seconds of video: of a gap of at least `longest` between two steps, it plays only the first `start`
 * and the last `end` seconds.
 */
const GAP_S = { longest: 120, start: 30, end: 3 };

export interface DemoPlan {
  /** The scenario that the demo opens, without the commands that the demo performs as `actions`. */
  readonly scenario: ScenarioDoc;
  readonly actions: readonly DemoAction[];
  /** `comesFirst` is true if a caption was written before the actions of its moment. */
  readonly captions: readonly {
    readonly at: SimTime;
    readonly words: string;
    readonly comesFirst: boolean;
  }[];
  readonly endAt: SimTime;
  /** The options that the script passes to `runDemo`, which are those of `openDemo`. */
  readonly options: JsonObject;
}

interface Step {
  readonly at: SimTime;
  readonly call: string;
}

export function writeDemoScript(plan: DemoPlan): string {
  const { scenario, actions, captions, endAt, options } = plan;
  const story = storyUnder(scenario);
  const stop = story && scriptStop(story.doc.commands, plan);
  const openingCode = opening(
    story && stop ? { ...scenario, commands: story.doc.commands } : scenario,
    story,
  );
  const captionSteps = (comeFirst: boolean) =>
    captions.flatMap(({ at, words, comesFirst }) =>
      comesFirst === comeFirst ? { at, call: `caption(${jsLiteral(words)})` } : [],
    );
  const steps = [
    ...captionSteps(true),
    ...actionSteps(plan, stop ?? undefined),
    ...captionSteps(false),
    { at: endAt, call: "hold('2s')" },
  ].sort((a, b) => a.at - b.at);
  const calls = steps.flatMap(({ at, call }, i) => [
    ...travel(steps[i - 1]?.at ?? 0, at, scenario.rate),
    call,
  ]);
  // Name the video by a checksum of the script, so that it does not overwrite the video of another run.
  const video = `demo-${checksum(JSON.stringify([openingCode, calls, options]))}.mp4`;
  return [
    ...openingCode.imports,
    "import { runDemo } from 'raftide/playwright';",
    '',
    ...openingCode.declaration,
    `await runDemo(${openingCode.run}, ${jsLiteral({ ...options, ...(actions.length > 0 && { wait: false }) })}, async (demo) => {`,
    ...[`record('${video}')`, ...calls].map((call) => `  await demo.${call};`),
    '});',
    '',
  ].join('\n');
}

export interface ScriptedLesson {
  /** The lesson's link, from `#` on. */
  readonly link: string;
  /** The number of stops of a built-in lesson, after which another lesson may follow; null for a lesson of a run's captions. */
  readonly stops: number | null;
}

/** Writes a script that records a lesson's link from its first caption to its last. */
export function writeLessonScript({ link, stops }: ScriptedLesson, options: JsonObject): string {
  const loop =
    stops === null ? 'while (!(await demo.isAtLastStop()))' : `for (let stop = 1; stop < ${stops}; stop++)`;
  return [
    "import { runDemo } from 'raftide/playwright';",
    '',
    `const lesson = ${jsLiteral(link)};`,
    '',
    `await runDemo(lesson, ${jsLiteral(options)}, async (demo) => {`,
    `  await demo.record('demo-${checksum(JSON.stringify([link, options]))}.mp4');`,
    "  await demo.hold('6s');",
    `  ${loop} await demo.next();`,
    '});',
    '',
  ].join('\n');
}

/** A story of the library, with the source code of the package call that returns it. */
interface Story {
  readonly doc: ScenarioDoc;
  readonly from: 'libraryDoc' | 'withTimers';
  readonly source: string;
}

/** Returns the library story that a scenario was made from, converted to the scenario's timers; null for a user's own scenario. */
function storyUnder(scenario: ScenarioDoc): Story | null {
  const story = libraryDoc(scenario.id);
  if (story === null) return null;
  const { timers } = timersInUseOf(scenario);
  const [doc, id] = [withTimers(story, timers), jsLiteral(story.id)];
  if (doc === story) return { doc, from: 'libraryDoc', source: `libraryDoc(${id})` };
  const name = timers === 'real' ? 'production' : 'fast';
  return { doc, from: 'withTimers', source: `withTimers(${id}, '${name}').value` };
}

/** Returns the user's action at which the story's remaining scripted commands were dropped, provided that nothing else was changed in them. */
function scriptStop(
  whole: readonly ScenarioCommand[],
  { scenario, actions }: DemoPlan,
): DemoAction | undefined {
  if (!whole.some(absentCommandPredicate(scenario.commands))) return undefined;
  return actions.find(({ command }) =>
    isDeepEqual(
      whole.filter(({ at }) => at <= command.at),
      scenario.commands,
    ),
  );
}

/** Returns the source code that specifies the demo's run: a story's id, a story with the fields that differ, or a whole document. */
function opening(given: ScenarioDoc, story: Story | null) {
  // Parsing puts the fields in one order, so a run gives the same script whether it was edited here or opened from a file.
  const parsed = parseScenario(omitDefaults(given));
  const scenario = parsed.ok ? parsed.value : given;
  const runDeclaration = (source: string) => ({ declaration: [`const run = ${source};`, ''], run: 'run' });
  if (story === null) return { imports: [], ...runDeclaration(jsLiteral(written(scenario))) };
  const changes = jsFields(changedFields(story.doc, scenario));
  if (changes.length === 0 && story.from === 'libraryDoc')
    return { imports: [], declaration: [], run: jsLiteral(scenario.id) };
  return {
    imports: [`import { ${story.from} } from 'raftide';`],
    ...runDeclaration(changes.length === 0 ? story.source : jsObject([`...${story.source}`, ...changes])),
  };
}

/** Returns the fields in which `scenario` differs from `story`, in the form that a JSON document has. */
function changedFields(story: ScenarioDoc, scenario: ScenarioDoc): JsonObject {
  const [before, after, whole] = [written(story), written(scenario), cloneAsJson(scenario)];
  return Object.fromEntries(
    Object.entries(whole)
      .filter(([name]) => !isDeepEqual(before[name], after[name]))
      .map(([name, field]) => [name, after[name] ?? field]),
  );
}

/** Converts a scenario to its JSON document. Each command's first field is its time, in seconds. */
function written(scenario: ScenarioDoc): JsonObject {
  const commands = scenario.commands.map(({ at, do: kind, ...fields }) =>
    cloneAsJson({ at: formatSeconds(at), do: kind, ...fields }),
  );
  return { ...omitDefaults(scenario), ...(commands.length > 0 && { commands }) };
}

function actionSteps({ scenario, actions }: DemoPlan, stop: DemoAction | undefined): Step[] {
  const scriptEnd = scenario.commands.at(-1)?.at ?? 0;
  const stopAt = stop === undefined ? -1 : actions.indexOf(stop);
  // Find the first button click that must keep the later scripted commands. For that click the Playwright driver opens the tool panel, and
  // from then on every click keeps them.
  const opensDock = actions.findIndex(
    ({ command, verb }, i) => verb !== null && (command.at < scriptEnd || i < stopAt),
  );
  return actions.map(({ command, verb }, i) => {
    const wouldKeep = verb === null || opensDock >= 0;
    const keep = {
      ...(i === opensDock && { keepScript: true }),
      ...(i === stopAt && wouldKeep && { keepScript: false }),
    };
    const options = Object.keys(keep).length > 0 ? [keep] : [];
    let args: (string | JsonObject)[] = [formatCommandAction(command), ...options];
    if (verb?.method === 'verb') args = [verb.id, ...(verb.ref === null ? [] : [verb.ref]), ...options];
    else if (verb !== null) args = [{ ...verb.target, ...keep }];
    return {
      at: command.at,
      call: `${verb?.method ?? 'do'}(${args.map((each) => jsLiteral(each)).join(', ')})`,
    };
  });
}

/** Returns the driver calls that advance the run from one step's time to the next. `rate` is in simulated seconds per second of video. */
function travel(from: SimTime, to: SimTime, rate: number): string[] {
  const formatCall = (method: string, at: SimTime) => `${method}('${formatSeconds(at)}')`;
  const simulatedUs = (videoS: number) => Math.ceil(videoS * rate * US_PER_S);
  if (to === from) return [];
  if (to - from < simulatedUs(GAP_S.longest)) return [formatCall('playTo', to)];
  return [
    formatCall('playTo', from + simulatedUs(GAP_S.start)),
    formatCall('seek', to - simulatedUs(GAP_S.end)),
    formatCall('playTo', to),
  ];
}
