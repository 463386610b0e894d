import { US_PER_MS } from '../../model/time.ts';
import type { ComparedTry, TriesComparison, TriesReport } from '../../model/tries.ts';
import { english, type Statement } from '../../model/words/index.ts';
import { formatStatement } from '../../model/words/statement.ts';
import { describeCause, describeTries, triesWordsEn } from '../../model/words/tries.ts';
import { formatAction, formatTimedCommand } from '../actions/index.ts';
import { runbookOf } from '../actions/runbook.ts';
import { authorshipAfter, type AuthoredDocument } from '../document/authorship.ts';
import { linkTimeToReplayWholeRun } from '../document/continuation.ts';
import type { ScenarioCommand } from '../document/document.ts';
import { incidentCommandsOf } from '../document/incident.ts';
import { scenarioOfTry, type KeptTries } from '../document/tries.ts';
import { runAddress, writeAddress } from './address.ts';

/** Returns a remedy's name for the JSON output: the name that the user gave it, or else its commands as text. */
export function typedNameOfTry({ at, kept }: KeptTries, index: number): string {
  const textOf = (action: ScenarioCommand) =>
    action.at === at ? formatAction(action) : formatTimedCommand({ at: action.at, action });
  const each = kept[index - 1];
  return each === undefined ? triesWordsEn.nothing : each.name || each.commands.map(textOf).join('; ');
}

/** Converts a ranking of remedies to its JSON form: in English, with a link to each one's run. `incident` is the run without a remedy. */
export async function comparisonOfTries(
  report: TriesReport,
  incident: AuthoredDocument,
  tries: KeptTries,
  baseUrl: string,
  omitted: readonly ScenarioCommand[],
): Promise<TriesComparison> {
  const { incidentAtMs, atMs, untilMs, best, illWithoutIncident, search } = report;
  const tell = (statement: Statement) => formatStatement(statement, english);
  const nameOf = (index: number) => typedNameOfTry(tries, index);
  const request = { scenario: incident.document, until: Math.round(untilMs * US_PER_MS) };
  const compared = report.tries.map(
    async ({ index, curve: _curve, isRefused, notCarriedOut, ...figures }): Promise<ComparedTry> => {
      const { commands } = figures;
      const run = scenarioOfTry(request, commands);
      const authorship = authorshipAfter(incident, run.commands, 'click');
      const at = linkTimeToReplayWholeRun(run) ?? tries.at;
      const link = await writeAddress(
        runAddress(run, { at, selection: null, tool: 'tries', ...authorship, tries }),
      );
      const runbook = isRefused ? null : runbookOf(commands, run, triesWordsEn.runbook);
      return {
        name: nameOf(index),
        ...figures,
        realCommand: runbook && [...runbook.notes, ...runbook.steps].join('\n'),
        realCheck: runbook?.check.join('\n') || null,
        realUndo: runbook?.undo.join('\n') || null,
        notCarriedOut: notCarriedOut && tell(notCarriedOut),
        link: link.ok ? baseUrl + link.value : null,
      };
    },
  );
  return {
    ok: report.tries.every(({ violated, stoppedAtMs }) => violated.length === 0 && stoppedAtMs === null),
    incidentAtMs,
    atMs,
    untilMs,
    best,
    illWithoutIncident,
    search,
    incident: {
      commands: incidentCommandsOf(incident.document, tries.toggled).filter(({ at }) => at <= request.until),
      rulesOff: incident.document.rules.off,
    },
    omitted,
    cause: describeCause(report, triesWordsEn, tell),
    verdict: describeTries(report, nameOf, triesWordsEn, tell),
    tries: await Promise.all(compared),
  };
}
