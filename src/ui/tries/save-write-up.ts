import { untilDone } from '../../jobs/until-done.ts';
import { writeUpWordsEn } from '../../model/words/write-up.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import type { OpenTries } from '../../scenario/document/kept-tries.ts';
import { RULES } from '../../scenario/rules/index.ts';
import type { Alternatives, WriteUpFormat, WriteUpLanguage } from '../../scenario/write-up/source.ts';
import { writeUpOf } from '../../scenario/write-up/write-up.ts';
import { saveFile } from '../base/file.ts';
import type { Page } from '../state/page.ts';
import { shownOf } from '../state/shown.ts';
import { eventLogText, lazyStrings, say, tell, translateRule, translateStory } from '../strings/index.ts';
import { tracksStrings } from '../tracks/words.ts';
import { openTriesOn } from './help.ts';
import { shownTriesOf, triesStrings } from './rows.ts';
import { TriesRunner } from './runner.ts';

/** The worker's time budget per call: short enough that the progress moves and Cancel is noticed. */
const BUDGET_MS = 150;

/**
 * Saves the incident report of the run on the screen, up to the playhead. If the run is one of the compared mitigations, it is described
 * for as long as those were simulated. Resolves to the reason if there is nothing to save, and otherwise to null.
 */
export async function saveWriteUp(
  page: Page,
  format: WriteUpFormat,
  signal: AbortSignal,
  onProgress: (done: number) => void,
): Promise<string | null> {
  await page.controller.settled();
  const state = page.store.getState();
  const run = shownOf(state)?.run ?? null;
  if (run === null) return say.errors.notReady;
  const { document: scenario } = run;
  const open = scenario === state.history?.present.document ? openTriesOn(page) : null;
  const until =
    open === null ? run.at : Math.max(run.at, open.open < 0 ? open.request.at : open.request.until);
  const request = { scenario, until, toggled: open?.request.toggled };
  const alternatives = open && alternativesOf(page, open);
  const link = await page.link();
  const engine = page.startSpareEngine(signal);
  const postmortem = await untilDone(() => engine.postmortem(request, BUDGET_MS), signal, onProgress).finally(
    () => engine.close(),
  );
  if (!postmortem.ok) return say.sharing.failed(postmortem.error);
  const language = languageFor(scenario);
  if (postmortem.value === null) return language.words.noIncident;
  const text = writeUpOf(
    { scenario, postmortem: postmortem.value, alternatives, language, link: link.ok ? link.value : null },
    format,
  );
  saveFile(`raftide-incident.${format === 'html' ? 'html' : 'md'}`, text, `text/${format}`);
  return null;
}

/** Returns the page's comparison of mitigations; null unless all of them have been simulated. */
function alternativesOf(page: Page, open: OpenTries): Alternatives | null {
  const runner = TriesRunner.of(page);
  const { report, rows, verdict } = shownTriesOf(open, runner.store.getState(), (tries) =>
    runner.looksOf(tries),
  );
  if (report === null || verdict === null) return null;
  const nameAt = (index: number) => rows.find(({ result }) => result?.index === index)?.name ?? '';
  return { report, scenario: open.request.scenario, names: report.tries.map((_, i) => nameAt(i + 1)) };
}

function languageFor({ id, basedOn, title }: ScenarioDoc): WriteUpLanguage {
  return {
    tag: document.documentElement.lang,
    title: translateStory(basedOn ?? id, title),
    words: lazyStrings('writeUp', writeUpWordsEn),
    tries: triesStrings(),
    trackLabels: tracksStrings().labels,
    nameWords: say.names,
    tell,
    tellEvent: eventLogText,
    describeRule: (rule) => RULES.flatMap((each) => (each.id === rule ? translateRule(each) : [])).join(),
  };
}
