import { isDeepEqual } from '../../base/deep-equal.ts';
import { withDisplayNames } from '../../model/log.ts';
import type { TriesReport, TryResult } from '../../model/tries.ts';
import { cellsOfTry, describeTries } from '../../model/words/tries.ts';
import { realCommandOf } from '../../scenario/actions/real-command.ts';
import type { ScenarioCommand, ScenarioDoc } from '../../scenario/document/document.ts';
import { haveSameCommands, type OpenTries } from '../../scenario/document/kept-tries.ts';
import { isTestWrite } from '../../scenario/document/test-write.ts';
import type { Try } from '../../scenario/document/tries.ts';
import { withZoneNames } from '../base/zone-name.ts';
import { commandLabel } from '../narration/command-labels.ts';
import { triesEn } from '../strings/en/tries.ts';
import { sentenceCase } from '../strings/format.ts';
import { lazyStrings, tell } from '../strings/index.ts';
import type { Palette } from '../theme/palette.ts';
import type { PlayedTries } from './runner.ts';

export const triesStrings = () => lazyStrings('tries', triesEn);

const COLOURS = ['s1', 's2', 's3', 's4', 's5', 's6'] as const;

/** One try as the table and the chart show it. */
export interface TryRow {
  /** Null for doing nothing. */
  readonly kept: Try | null;
  readonly name: string;
  /** What an operator would type on a real cluster; null if that is not known. */
  readonly realCommand: string | null;
  readonly colour: keyof Palette;
  readonly isOpen: boolean;
  readonly isBest: boolean;
  /** Null until it has been played. */
  readonly result: TryResult | null;
  /** Its figures and its price, in words. */
  readonly cells: readonly string[];
}

export interface ShownTries {
  /** Best first, and then those that have not been played. */
  readonly rows: readonly TryRow[];
  readonly report: TriesReport | null;
  /** Null until all tries have been played. */
  readonly verdict: string | null;
}

/** Matches the tries with what has been played. That may be an earlier list of tries, whose results stay while a new one is played. */
export function shownTriesOf({ all, open, request }: OpenTries, played: PlayedTries): ShownTries {
  const words = triesStrings();
  const { scenario } = request;
  const report = isDeepEqual({ ...played.request, tries: request.tries }, request) ? played.report : null;
  const isComplete = played.done === 1 && isDeepEqual(played.request, request);
  const results = report?.tries ?? [];
  const rows = [null, ...all].map((kept, index) => {
    const place = results.findIndex((each) =>
      haveSameCommands({ commands: played.request?.tries[each.index - 1] ?? [] }, kept ?? { commands: [] }),
    );
    const result = results[place] ?? null;
    return {
      ...{ kept, result, place: place < 0 ? results.length : place, isOpen: index - 1 === open },
      name: kept === null ? words.nothing : kept.name || nameOf(kept, scenario),
      realCommand: realCommandOf(kept?.commands ?? [], scenario),
      colour: kept === null ? 'ink3' : (COLOURS[(index - 1) % COLOURS.length] ?? 's1'),
      isBest: isComplete && all.length > 0 && place < (report?.best ?? 0),
      cells:
        result === null || report === null
          ? []
          : cellsOfTry(result, report, words, tell).map((cell) => asOnStage(cell, scenario)),
    } as const;
  });
  const down = (process: string) => asOnStage(words.down(process), scenario);
  return {
    ...{ report, rows: rows.toSorted((a, b) => a.place - b.place) },
    verdict:
      isComplete && report
        ? describeTries(
            report,
            (index) => rows[index]?.name ?? '',
            { ...words, down },
            (wait) => sentenceCase(asOnStage(tell(wait), scenario)),
          )
        : null,
  };
}

function nameOf({ commands }: Try, scenario: ScenarioDoc): string {
  // An update needs a pause before it and a resumption after it, which would only make its name long.
  const isImplied = (command: ScenarioCommand) =>
    (command.do === 'pauseChangefeed' || command.do === 'resumeChangefeed') &&
    ['pauseChangefeed', 'updateChangefeed', 'resumeChangefeed'].every((kind) =>
      commands.some(
        (each) => each.do === kind && 'changefeed' in each && each.changefeed === command.changefeed,
      ),
    );
  const actions = commands.filter((command) => !isTestWrite(command, commands) && !isImplied(command));
  const all = [...scenario.commands, ...commands];
  return sentenceCase(triesStrings().then(actions.map((command) => labelOf(command, all, scenario))));
}

export function labelOf(
  command: ScenarioCommand,
  all: readonly ScenarioCommand[],
  scenario: ScenarioDoc,
): string {
  return asOnStage(commandLabel(command, all), scenario);
}

/** Names servers, zones and Regions as the stage does. */
function asOnStage(text: string, scenario: ScenarioDoc): string {
  return withDisplayNames(withZoneNames(text, scenario.cluster));
}
