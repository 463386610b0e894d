import { fail, ok, type Result } from '../base/result.ts';
import { escapeControlChars } from '../base/text.ts';
import { linkBaseUrl } from '../headless/link-base.ts';
import { englishWriteUp, type WriteUpPlan } from '../headless/write-up.ts';
import type { Outcome } from '../model/outcome.ts';
import { NO_CLICKS } from '../scenario/document/authorship.ts';
import { runAddress, writeAddress } from '../scenario/link/address.ts';
import { WRITE_UP_FORMATS, type WriteUpFormat } from '../scenario/write-up/source.ts';
import type { Args } from './args.ts';
import type { CliDependencies } from './dependencies.ts';
import type { Io } from './io.ts';
import type { LoadedScenario } from './load-scenario.ts';
import { RUN_HEAP_SHARE } from './memory.ts';
import { ProgressLine } from './progress-line.ts';

/** Returns the format that `--write-up` names; null without that flag. It fails if one of the `excluded` flags is given too. */
export function readWriteUpFlag(args: Args, excluded: readonly string[]): Result<WriteUpFormat | null> {
  const wanted = args.value('--write-up');
  if (wanted === null) return ok(null);
  const other = excluded.find((flag) => args.has(flag));
  if (other !== undefined) return fail(`expected --write-up or ${other}, not both`);
  const format = WRITE_UP_FORMATS.find((each) => each === wanted);
  return format ? ok(format) : fail(`--write-up: expected html or markdown, got ${JSON.stringify(wanted)}`);
}

/** Plays a loaded scenario, prints its incident report, and returns its outcome. */
export async function printWriteUp(
  { scenario, viewpoint, allowsRefusals }: LoadedScenario,
  plan: Pick<WriteUpPlan, 'format' | 'until' | 'toggled' | 'alternatives'>,
  args: Args,
  io: Io,
  deps: CliDependencies,
): Promise<Result<Outcome>> {
  const { clicks, captioned } = { ...NO_CLICKS, ...viewpoint };
  const played = { ...scenario, untilUs: Math.max(scenario.untilUs, plan.until) };
  const address = await writeAddress(
    runAddress(played, { at: plan.until, selection: null, clicks, captioned }),
  );
  const progress = new ProgressLine(io, io.errIsTerminal || args.has('--progress'));
  const writeUp = englishWriteUp({
    ...plan,
    scenario,
    allowsRefusals,
    link: address.ok ? linkBaseUrl(args.value('--base')) + address.value : null,
    memoryBytes: RUN_HEAP_SHARE * deps.heapBytes,
    onProgress: (done) => progress.update(() => `incident report: ${Math.floor(100 * done)}%`),
  });
  progress.clear();
  if (!writeUp.ok) return writeUp;
  await io.out(escapeControlChars(writeUp.value.text));
  return ok(writeUp.value.outcome);
}
