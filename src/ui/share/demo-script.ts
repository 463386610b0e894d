import { samePlain } from '../../base/same.ts';
import { US_PER_S } from '../../model/time.ts';
import type { SimTime } from '../../model/time.ts';
import { formatSeconds } from '../../scenario/actions/index.ts';
import { isNotIn } from '../../scenario/document/commands.ts';
import type { ScenarioCommand, ScenarioDoc } from '../../scenario/document/document.ts';
import { plain, toSparse } from '../../scenario/document/sparse.ts';
import type { JsonObject } from '../../scenario/document/sparse.ts';
import { timersOf } from '../../scenario/document/timers.ts';
import { withTimers } from '../../scenario/document/with-timers.ts';
import { libraryDoc } from '../../scenario/library/index.ts';
import { textOf } from '../state/command-text.ts';
import type { DemoAction } from './demo-actions.ts';
import { jsFields, jsLiteral, jsObject } from './js-literal.ts';

/** Writes the source of a Playwright demo. A visitor's text goes only into string literals, never into a comment or a file name. */

export const SCRIPT_FILE = 'demo.mjs';
const VIDEO_FILE = 'demo.mp4';

/** In seconds of video. Of a gap between two steps that is `longest` or more, only the `start` and the `end` are played. */
const GAP_S = { longest: 120, start: 30, end: 3 };

export interface DemoPlan {
  /** The run without the actions. */
  readonly scenario: ScenarioDoc;
  readonly actions: readonly DemoAction[];
  readonly captions: readonly { readonly at: SimTime; readonly words: string }[];
  readonly endAt: SimTime;
  /** Options of `openDemo`. */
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
  const opened = opening(story && stop ? { ...scenario, commands: story.doc.commands } : scenario, story);
  const steps = [
    ...actionSteps(plan, stop ?? undefined),
    ...captions.map(({ at, words }) => ({ at, call: `caption(${jsLiteral(words)})` })),
    { at: endAt, call: "hold('2s')" },
  ].sort((a, b) => a.at - b.at);
  const calls = steps.flatMap(({ at, call }, i) => [
    ...travel(steps[i - 1]?.at ?? 0, at, scenario.rate),
    call,
  ]);
  return [
    ...opened.imports,
    "import { runDemo } from 'raftide/playwright';",
    '',
    ...opened.declaration,
    `await runDemo(${opened.run}, ${jsLiteral({ ...options, ...(actions.length > 0 && { wait: false }) })}, async (demo) => {`,
    ...[`record('${VIDEO_FILE}')`, ...calls].map((call) => `  await demo.${call};`),
    '});',
    '',
  ].join('\n');
}

/** A story of the library, and the call of the package that returns it. */
interface Story {
  readonly doc: ScenarioDoc;
  readonly from: 'libraryDoc' | 'withTimers';
  readonly source: string;
}

/** The story that a scenario was made from, on the scenario's timers; null for a scenario of one's own. */
function storyUnder(scenario: ScenarioDoc): Story | null {
  const story = libraryDoc(scenario.id);
  if (story === null) return null;
  const { timers } = timersOf(scenario);
  const [doc, id] = [withTimers(story, timers), jsLiteral(story.id)];
  if (doc === story) return { doc, from: 'libraryDoc', source: `libraryDoc(${id})` };
  const name = timers === 'real' ? 'production' : 'fast';
  return { doc, from: 'withTimers', source: `withTimers(${id}, '${name}').value` };
}

/** The action at which the story's script was cut short, if that alone explains the scenario's commands. */
function scriptStop(
  whole: readonly ScenarioCommand[],
  { scenario, actions }: DemoPlan,
): DemoAction | undefined {
  if (!whole.some(isNotIn(scenario.commands))) return undefined;
  return actions.find(({ command }) =>
    samePlain(
      whole.filter(({ at }) => at <= command.at),
      scenario.commands,
    ),
  );
}

/** The source that names the run: a story's id, a story with the fields that differ, or a whole document. */
function opening(scenario: ScenarioDoc, story: Story | null) {
  const declared = (source: string) => ({ declaration: [`const run = ${source};`, ''], run: 'run' });
  if (story === null) return { imports: [], ...declared(jsLiteral(written(scenario))) };
  const changes = jsFields(changedFields(story.doc, scenario));
  if (changes.length === 0 && story.from === 'libraryDoc')
    return { imports: [], declaration: [], run: jsLiteral(scenario.id) };
  return {
    imports: [`import { ${story.from} } from 'raftide';`],
    ...declared(changes.length === 0 ? story.source : jsObject([`...${story.source}`, ...changes])),
  };
}

/** The fields in which `scenario` differs from `story`, as a document writes them. */
function changedFields(story: ScenarioDoc, scenario: ScenarioDoc): JsonObject {
  const [before, after, whole] = [written(story), written(scenario), plain(scenario)];
  return Object.fromEntries(
    Object.entries(whole)
      .filter(([name]) => !samePlain(before[name], after[name]))
      .map(([name, field]) => [name, after[name] ?? field]),
  );
}

/** The document of a scenario. Each command begins with its moment, in seconds. */
function written(scenario: ScenarioDoc): JsonObject {
  const commands = scenario.commands.map(({ at, do: kind, ...fields }) =>
    plain({ at: formatSeconds(at), do: kind, ...fields }),
  );
  return { ...toSparse(scenario), ...(commands.length > 0 && { commands }) };
}

function actionSteps({ scenario, actions }: DemoPlan, stop: DemoAction | undefined): Step[] {
  const scriptEnd = scenario.commands.at(-1)?.at ?? 0;
  const stopAt = stop === undefined ? -1 : actions.indexOf(stop);
  // A verb that keeps the script opens the dock. From then on every click keeps it.
  const opensDock = actions.findIndex(
    ({ command, verb }, i) => verb !== null && (command.at < scriptEnd || i < stopAt),
  );
  return actions.map(({ command, verb }, i) => {
    const wouldKeep = verb === null || opensDock >= 0;
    const keep = {
      ...(i === opensDock && { keepScript: true }),
      ...(i === stopAt && wouldKeep && { keepScript: false }),
    };
    const typed = [textOf(command), ...(Object.keys(keep).length > 0 ? [keep] : [])];
    const args = verb === null ? typed : [{ ...verb.target, ...keep }];
    return {
      at: command.at,
      call: `${verb?.method ?? 'do'}(${args.map((each) => jsLiteral(each)).join(', ')})`,
    };
  });
}

/** The calls that take the run from one step's moment to the next. `rate` is in simulated seconds per second. */
function travel(from: SimTime, to: SimTime, rate: number): string[] {
  const call = (method: string, at: SimTime) => `${method}('${formatSeconds(at)}')`;
  const simulatedUs = (videoS: number) => Math.ceil(videoS * rate * US_PER_S);
  if (to === from) return [];
  if (to - from < simulatedUs(GAP_S.longest)) return [call('playTo', to)];
  return [
    call('playTo', from + simulatedUs(GAP_S.start)),
    call('seek', to - simulatedUs(GAP_S.end)),
    call('playTo', to),
  ];
}
