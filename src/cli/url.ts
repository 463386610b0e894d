import type { Result } from '../base/result.ts';
import { fail, ok } from '../base/result.ts';
import { linkBaseUrl } from '../headless/link-base.ts';
import { formatTimeToMs } from '../model/time.ts';
import { inOrderOfTime } from '../scenario/document/captions.ts';
import type { ScenarioDoc } from '../scenario/document/document.ts';
import { displayOptionsOf } from '../scenario/library/staging.ts';
import type { Viewpoint } from '../scenario/link/viewpoint.ts';
import { pictureProblemOf, picturesOfCaptions } from '../scenario/pictures/targets.ts';
import { interactiveEndTime } from '../scenario/document/continuation.ts';
import { runAddress, writeAddress } from '../scenario/link/address.ts';
import { isPageMode, isTool, SELECTION_PATTERN, TOOL_PANEL_IDS } from '../scenario/link/viewpoint.ts';
import type { Args } from './args.ts';
import type { CliCommand } from './command.ts';
import { EXIT_OK } from './command.ts';
import { BASE_URL_FLAG } from './flags.ts';
import type { Io } from './io.ts';
import type { CliDependencies } from './dependencies.ts';
import { linkFingerprintOf } from './link-fingerprint.ts';
import {
  loadScenarioWithNemesis,
  ONE_RUN_FLAGS,
  ONE_SCENARIO_USAGE,
  readTimeFlag,
  type LoadedScenario,
} from './load-scenario.ts';

export const URL_COMMAND: CliCommand = {
  name: 'url',
  summary: 'Print the link that shows a run in the page.',
  ...ONE_SCENARIO_USAGE,
  flags: {
    ...ONE_RUN_FLAGS,
    '--at': { value: 'TIME', about: 'Open the page at this simulated time, such as 12.5s.' },
    '--sel': { value: 'KIND:ID', about: 'Open the page with this selected, such as region:3.' },
    '--look': {
      value: 'LOOK',
      about:
        'Open the page with its tools panel closed (story) or open (instruments), or as a lesson that waits at each caption (lesson).',
    },
    '--tool': { value: 'TOOL', about: 'Open the page with this tool, such as log or messages.' },
    '--base': BASE_URL_FLAG,
  },
  example: "url first-light --do 'at=5s splitRegion region=4' --at 6s",
  run: url,
};

/**
 * Returns the step of the built-in course that the scenario's link points to; null if any flag other than `--base` is given. A link to a
 * step keeps the position in the lesson, but is valid only for an unchanged run.
 */
function unchangedStep({ step }: LoadedScenario, args: Args) {
  return Object.keys(URL_COMMAND.flags).some((flag) => flag !== '--base' && args.has(flag)) ? null : step;
}

/** Returns a note for each caption that a lesson's link cannot show as it was written. */
function pictureNotes(
  scenario: ScenarioDoc,
  { stageView, look }: Viewpoint,
  pageMode: string | null,
): string[] {
  if ((pageMode ?? look) !== 'lesson') return [];
  const captions = inOrderOfTime(scenario.beats, []);
  const pictures = picturesOfCaptions(
    captions,
    scenario,
    stageView ?? displayOptionsOf(scenario).view ?? 'own',
  );
  return captions.flatMap((caption, i) => {
    const problem = pictureProblemOf(caption, pictures[i] ?? null, scenario);
    if (problem === null) return [];
    const reason =
      problem === 'unavailable'
        ? `this run has no picture "${caption.picture?.show}", so the cluster diagram is shown`
        : `its picture does not show ${caption.points}, so nothing is highlighted`;
    return `note: caption ${caption.id}: ${reason}\n`;
  });
}

async function url(args: Args, io: Io, deps: CliDependencies): Promise<Result<number>> {
  const source = await loadScenarioWithNemesis(args, io);
  if (!source.ok) return source;
  const at = readTimeFlag('--at', args, 0);
  if (!at.ok) return at;
  const selection = args.value('--sel');
  if (selection !== null && !SELECTION_PATTERN.test(selection)) {
    return fail(`--sel: expected something like region:3, got ${JSON.stringify(selection)}`);
  }
  const pageMode = args.value('--look');
  if (pageMode !== null && !isPageMode(pageMode))
    return fail(`--look: expected story, instruments or lesson, got ${JSON.stringify(pageMode)}`);
  const tool = args.value('--tool');
  if (tool !== null && !isTool(tool))
    return fail(`--tool: expected one of ${TOOL_PANEL_IDS.join(', ')}, got ${JSON.stringify(tool)}`);
  const {
    scenario,
    viewpoint: { tool: linked, ...viewpoint },
  } = source.value;
  const toolToOpen = tool ?? (pageMode === 'story' || pageMode === 'lesson' ? undefined : linked);
  const cursorAt = at.value ?? viewpoint.at;
  if (cursorAt !== null && cursorAt > interactiveEndTime(scenario))
    io.err(
      `note: the run ends at ${formatTimeToMs(scenario.untilUs)}, and the link opens there; --until makes it longer\n`,
    );
  pictureNotes(scenario, viewpoint, pageMode).forEach((note) => io.err(note));
  const link = await writeAddress(
    unchangedStep(source.value, args) ??
      runAddress(
        scenario,
        {
          ...viewpoint,
          at: cursorAt,
          selection: selection ?? viewpoint.selection,
          ...(pageMode === null ? {} : { look: pageMode }),
          ...(toolToOpen === undefined ? {} : { tool: toolToOpen }),
        },
        linkFingerprintOf({ ...scenario, untilUs: interactiveEndTime(scenario) }, cursorAt, deps),
      ),
    { packsOrigin: true },
  );
  if (!link.ok) return link;
  await io.out(`${linkBaseUrl(args.value('--base'))}${link.value}\n`);
  return ok(EXIT_OK);
}
