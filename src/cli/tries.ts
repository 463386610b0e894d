import { fail, ok, type Result } from '../base/result.ts';
import { escapeControlChars } from '../base/text.ts';
import { triesComparison } from '../headless/tries.ts';
import { formatTimeToMs, US_PER_MS } from '../model/time.ts';
import type { TriesComparison } from '../model/tries.ts';
import { triesWordsEn } from '../model/words/tries.ts';
import { parseTryTexts } from '../scenario/actions/parse-try.ts';
import { NO_CLICKS } from '../scenario/document/authorship.ts';
import type { ScenarioDoc } from '../scenario/document/document.ts';
import { openTriesOf } from '../scenario/document/kept-tries.ts';
import { timersInUseOf } from '../scenario/document/timers.ts';
import { withoutFlag, type Args } from './args.ts';
import { EXIT_OK, type CliCommand } from './command.ts';
import { BASE_URL_FLAG, JSON_FLAG } from './flags.ts';
import type { Io } from './io.ts';
import { loadScenario, ONE_SCENARIO_USAGE, readTimeFlag, SCENARIO_FLAGS } from './load-scenario.ts';
import { formatTable } from './table.ts';

export const TRIES_COMMAND: CliCommand = {
  name: 'tries',
  summary: 'Play several remedies from one moment, beside doing nothing, and rank them.',
  details:
    "Without --try, it plays the remedies that fit what waits at that moment. The scenario's own later commands happen in every try. A link with tries supplies the defaults of the flags.",
  ...ONE_SCENARIO_USAGE,
  usage: ['<scenario> --at TIME [--try ACTION]…'],
  flags: {
    ...SCENARIO_FLAGS,
    '--at': { value: 'TIME', about: 'The moment from which the tries differ.' },
    '--try': {
      value: 'ACTION',
      repeats: true,
      about:
        "One try, such as 'evictLeader store=3'. Semicolons separate several commands, and at= delays one.",
    },
    '--until': {
      value: 'TIME',
      about: 'Play each try up to this time (default: long enough to see a recovery last).',
    },
    '--json': JSON_FLAG,
    '--base': BASE_URL_FLAG,
  },
  example: 'tries a-store-dies --at 4.5s',
  run: tries,
};

async function tries(args: Args, io: Io): Promise<Result<number>> {
  const source = await loadScenario(args.positional[0] ?? '', withoutFlag(args, '--until'), io);
  if (!source.ok) return source;
  const { scenario: document, viewpoint } = source.value;
  const [givenAt, givenUntil] = [readTimeFlag('--at', args, 0), readTimeFlag('--until', args)];
  if (!givenAt.ok) return givenAt;
  if (!givenUntil.ok) return givenUntil;
  const linked =
    givenAt.value === null && viewpoint.tries
      ? openTriesOf({ document, ...NO_CLICKS, ...viewpoint }, viewpoint.tries)
      : null;
  const at = givenAt.value ?? linked?.tries.at;
  if (at === undefined)
    return fail('tries: --at is missing; expected the moment of the remedies, such as --at 5s');
  const typed = parseTryTexts(args.all('--try'), at);
  if (!typed.ok) return fail(`--${typed.error}`);
  const all = [...(linked?.all ?? []), ...typed.value];
  const compared = await triesComparison({
    ...{ scenario: linked?.request.scenario ?? document, at, tries: all, base: args.value('--base') },
    until: givenUntil.value ?? linked?.tries.until ?? null,
  });
  if (!compared.ok) return compared;
  await io.out(
    `${args.has('--json') ? JSON.stringify(compared.value.report) : asText(document, compared.value)}\n`,
  );
  return ok(EXIT_OK);
}

function asText(
  document: ScenarioDoc,
  { report, columns, rows }: { report: TriesComparison; columns: string[]; rows: string[][] },
): string {
  const timers = timersInUseOf(document).timers === 'real' ? 'production' : 'fast';
  const realCommands = report.tries.flatMap(({ name, realCommand }) =>
    realCommand === null ? [] : [`  ${name}`, `    ${realCommand}`].map(escapeControlChars),
  );
  const [from, to] = [report.atMs, report.untilMs].map((ms) => formatTimeToMs(ms * US_PER_MS));
  return [
    `${document.id}, seed ${document.seed}, timers: ${timers}, from ${from} to ${to}`,
    formatTable(
      [columns, ...rows.map((row) => row.map(escapeControlChars))],
      [...columns.keys()].slice(1, -1),
    ),
    escapeControlChars(report.verdict),
    ...(realCommands.length === 0 ? [] : [['On a real cluster:', ...realCommands].join('\n')]),
    triesWordsEn.modelOnly,
  ].join('\n\n');
}
