import { US_PER_MS } from '../../model/time.ts';
import type { IncidentHistory, TriesReport, TryResult } from '../../model/tries.ts';
import { formatRoundedMs } from '../../model/words/amounts.ts';
import type { Statement } from '../../model/words/index.ts';
import { cellsOfTry, columnsOfTries, describeTries, type TriesWords } from '../../model/words/tries.ts';
import { runbookOf, runbookText } from '../actions/runbook.ts';
import { isContinueRunCommand } from '../document/continuation.ts';
import type { ScenarioCommand, ScenarioDoc } from '../document/document.ts';
import { incidentCommandsOf } from '../document/incident.ts';
import { isTestWrite } from '../document/test-write.ts';
import { timersReport } from '../document/timers.ts';
import type { TriesRequest } from '../document/tries.ts';
import type { Block } from './blocks.ts';
import { blocksAsHtml } from './html.ts';
import { blocksAsMarkdown } from './markdown.ts';

/** The formats in which an incident's write-up for a postmortem can be saved. */

export const WRITE_UP_FORMATS = ['html', 'markdown'] as const;
export type WriteUpFormat = (typeof WRITE_UP_FORMATS)[number];

/** The input of a write-up. The page and the command line each supply their own language and display names. */
export interface WriteUpSource extends Pick<TriesRequest, 'scenario' | 'toggled'> {
  readonly report: TriesReport;
  readonly link: string | null;
  readonly language: string;
  readonly words: TriesWords;
  readonly tell: (statement: Statement) => string;
  readonly nameOfTry: (index: number) => string;
  readonly nameOfCommand: (command: ScenarioCommand) => string;
  readonly nameOfZone: (id: string) => string;
  /** Replaces the ids of servers and zones in a text with their display names. */
  readonly withNames: (text: string) => string;
}

type Curve = IncidentHistory['writes']['curve'];

const COMMANDS_MAX = 30;

const capitalised = (text: string) => text.charAt(0).toUpperCase() + text.slice(1);

export function writeUpOf(source: WriteUpSource, format: WriteUpFormat): string {
  const { link, words } = source;
  const section = (text: string, blocks: readonly Block[]): Block[] =>
    blocks.length === 0 ? [] : [{ is: 'heading', level: 2, text }, ...blocks];
  const { headings, limits, open } = words.writeUp;
  const blocks: Block[] = [
    { is: 'heading', level: 1, text: titleOf(source) },
    { is: 'paragraph', text: summaryOf(source) },
    ...section(headings.cluster, clusterOf(source)),
    ...section(headings.timeline, [timelineOf(source)]),
    ...section(headings.impact, impactOf(source)),
    ...section(headings.remedies, remediesOf(source)),
    ...section(headings.limits, [{ is: 'list', items: limits }]),
    ...(link === null ? [] : [{ is: 'link', text: open, url: link } as const]),
  ];
  return format === 'html' ? blocksAsHtml(blocks, source.language) : blocksAsMarkdown(blocks);
}

function titleOf({ scenario, toggled, report, words, nameOfCommand }: WriteUpSource): string {
  const commands = incidentCommandsOf(scenario, toggled).filter(({ at }) => at <= report.untilMs * US_PER_MS);
  const parts = [...scenario.rules.off.map(words.writeUp.ruleOff), ...commands.map(nameOfCommand)];
  return parts.length === 0 ? words.writeUp.noIncident : words.writeUp.title(words.shortList(parts));
}

function summaryOf({ report: { history, untilMs, tries }, words }: WriteUpSource): string {
  const { fromMs, usualAgainMs, withoutServiceMs, failedWrites, writes } = history;
  const { writeUp } = words;
  const course =
    usualAgainMs === null
      ? words.lasts(untilMs - fromMs, history.isRecoveryUnconfirmed)
      : words.heals(usualAgainMs - fromMs);
  const staysShort = tries.some(({ index, wholeAfterMs }) => index === 0 && wholeAfterMs === null);
  const hasWrites = writes.worstMs !== null || failedWrites > 0;
  return words.sentences([
    usualAgainMs === fromMs ? words.noWait : course,
    hasWrites ? writeUp.service(withoutServiceMs, failedWrites) : writeUp.noWrites,
    ...(staysShort ? [writeUp.staysShort(untilMs - fromMs)] : []),
    writeUp.timesCount,
  ]);
}

function clusterOf({ scenario, report, words, nameOfZone, withNames }: WriteUpSource): Block[] {
  const { stores, splitKeys, replicas, captures } = scenario.cluster;
  const { servers, lags } = report.history;
  const text = words.writeUp.cluster({
    stores: stores.length,
    zones: new Set(stores.map(({ az }) => az)).size,
    replicas,
    regions: splitKeys.length + 1,
    captures: captures.length,
    seed: scenario.seed,
    changefeeds: lags.filter(({ id }) => isChangefeedOf(scenario, id)).length,
    isProduction: timersReport(scenario).name === 'production',
    hasAffected: servers.some(({ isAffected }) => isAffected),
  });
  const zones = [...Map.groupBy(servers, ({ zone }) => zone)].map(([zone, own]) => ({
    name: nameOfZone(zone),
    servers: own.map(({ id, isAffected }) => ({ name: withNames(id), isAffected })),
  }));
  return [
    { is: 'paragraph', text },
    { is: 'zones', zones },
  ];
}

function isChangefeedOf({ cluster, commands }: ScenarioDoc, id: string): boolean {
  return (
    cluster.changefeeds.some((each) => each.id === id) ||
    commands.some((each) => each.do === 'createChangefeed' && each.changefeed === id)
  );
}

function timelineOf({ scenario, report, words: { writeUp }, tell, nameOfCommand }: WriteUpSource): Block {
  const { fromMs, causes, servedAgainMs, usualAgainMs, wholeAgainMs, isRecoveryUnconfirmed } = report.history;
  const commands = scenario.commands
    .filter((each) => !isContinueRunCommand(each) && !isTestWrite(each, scenario.commands))
    .map((each) => [each.at / US_PER_MS, nameOfCommand(each)] as const)
    .filter(([atMs]) => atMs >= fromMs && atMs <= report.untilMs);
  const firstOmitted = commands[COMMANDS_MAX];
  const events: (readonly [atMs: number | null, text: string])[] = [
    ...commands.slice(0, COMMANDS_MAX),
    [firstOmitted?.[0] ?? null, writeUp.moreCommands(commands.length - COMMANDS_MAX)],
    ...causes.map(({ atMs, says }) => [atMs, tell(says)] as const),
    [servedAgainMs, writeUp.servedAgain],
    [wholeAgainMs, writeUp.wholeAgain],
    usualAgainMs === null
      ? [report.untilMs, isRecoveryUnconfirmed ? writeUp.endsUnconfirmed : writeUp.endsInTrouble]
      : [usualAgainMs > fromMs ? usualAgainMs : null, writeUp.usualAgain],
  ];
  const rows = events
    .flatMap(([atMs, text]) => (atMs === null ? [] : { atMs, text }))
    .toSorted((a, b) => a.atMs - b.atMs)
    .map(({ atMs, text }) => ({ cells: [formatRoundedMs(atMs - fromMs), capitalised(text)] }));
  return { is: 'table', heads: writeUp.timelineHeads, rows };
}

/** Scales a curve so that `top` becomes 1. */
function sharesOf(curve: Curve, top: number): Curve {
  return curve.map((value) => value && value / top);
}

function highestOf(curve: Curve): number {
  return Math.max(0, ...curve.map((value) => value ?? 0));
}

function impactOf({ report: { history, untilMs }, words: { writeUp } }: WriteUpSource): Block[] {
  const { writes, lags, timesMs, fromMs } = history;
  const rows = [
    { ...writes, name: writeUp.slowestWrite },
    ...lags.map((lag) => ({ ...lag, name: writeUp.lagOf(lag.id) })),
  ].flatMap(({ name, worstMs, curve }) =>
    worstMs === null
      ? []
      : { cells: [name, formatRoundedMs(worstMs)], curve: sharesOf(curve, highestOf(curve)) },
  );
  const heads = writeUp.impactHeads(fromMs - (timesMs[0] ?? fromMs), untilMs - fromMs);
  return rows.length === 0 ? [] : [{ is: 'table', heads, rows }];
}

/** Shifts a report's recovery and repair times so that they count from the first fault instead of from the remedies. */
function countedFromFault(report: TriesReport): TriesReport {
  const waitedMs = report.atMs - report.history.fromMs;
  const isInTrouble = report.tries.some(
    ({ index, recoveredAfterMs }) => index === 0 && recoveredAfterMs !== 0,
  );
  const shifted = ({ recoveredAfterMs, wholeAfterMs, ...rest }: TryResult): TryResult => ({
    ...rest,
    // If the run is healthy even without a remedy, 0 means that there was nothing to recover from, and stays 0.
    recoveredAfterMs:
      recoveredAfterMs === 0 && isInTrouble ? waitedMs : recoveredAfterMs && recoveredAfterMs + waitedMs,
    wholeAfterMs: wholeAfterMs && wholeAfterMs + waitedMs,
  });
  return { ...report, atMs: report.history.fromMs, tries: report.tries.map(shifted) };
}

function remediesOf(source: WriteUpSource): Block[] {
  const { scenario, words, tell, nameOfTry, withNames } = source;
  const { atMs, search, history } = source.report;
  const report = countedFromFault(source.report);
  const { tries } = report;
  if (tries.length === 1 && tries[0]?.recoveredAfterMs === 0) return [];
  const nameOf = ({ index }: TryResult) => (index === 0 ? words.nothing : nameOfTry(index));
  const costs = (parts: readonly string[]) => withNames(words.costs(parts));
  const top = Math.max(...tries.map(({ curve }) => highestOf(curve)));
  const rows = tries.map((each) => ({
    cells: [nameOf(each), ...cellsOfTry(each, report, words, tell).map(withNames)],
    curve: sharesOf(each.curve, top),
  }));
  const notes = [
    words.writeUp.remediesBegin(atMs - history.fromMs),
    ...(search ? words.searched(search) : []),
  ];
  return [
    { is: 'paragraph', text: describeTries(report, nameOfTry, { ...words, costs }, tell) },
    {
      is: 'table',
      heads: columnsOfTries(report, words),
      rows,
      curves: words.writeUp.curves(words.plotted[report.plotted]),
    },
    { is: 'paragraph', text: words.sentences(notes) },
    ...tries.flatMap((each): Block[] => {
      const runbook = each.isRefused ? null : runbookOf(each.commands, scenario, words.runbook);
      if (runbook === null) return [];
      return [
        { is: 'heading', level: 3, text: words.onRealCluster(nameOf(each)) },
        { is: 'code', text: runbookText(runbook, words.runbook) },
      ];
    }),
  ];
}
