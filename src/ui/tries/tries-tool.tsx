import { useEffect, useMemo, useRef } from 'react';
import { useStore } from 'zustand';
import { formatTimeToMs } from '../../model/time.ts';
import { describeOrigin, describeUnlisted } from '../../model/words/tries.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { openTriesOf } from '../../scenario/document/kept-tries.ts';
import type { OpenTries } from '../../scenario/document/kept-tries.ts';
import { ShapesSvg } from '../chart/chart-svg.tsx';
import { useColours } from '../chart/use-colours.ts';
import { usePage, useUi } from '../state/context.ts';
import { lengthenTries, ownCommandsOf, trySomethingElse } from '../state/tries.ts';
import { say } from '../strings/index.ts';
import { useSize } from '../widgets/canvas-layer.tsx';
import { Button } from '../widgets/controls.tsx';
import { Progress } from '../widgets/progress.tsx';
import { triesFigure } from './figure.ts';
import { addRemedies, askWhatWouldHelp, playTries } from './help.ts';
import { IncidentList } from './incident-list.tsx';
import { nameOf, shownTriesOf, triesStrings, type ShownTries } from './rows.ts';
import { Runbooks } from './runbooks.tsx';
import { TriesRunner } from './runner.ts';
import { SaveReportButtons } from './save-report-buttons.tsx';
import { TriesTable } from './tries-table.tsx';
import './tries.css';

/** The What if? tab's comparison of remedies: one curve and one table row for each, and which is best. */
export function TriesTool() {
  const page = usePage();
  const history = useUi((state) => state.history);
  const open = useMemo(() => history?.tries && openTriesOf(history.present, history.tries), [history]);
  if (open === undefined)
    return (
      <div className="flex h-full overflow-y-auto" data-view="tries">
        <div className="tool-empty tries-empty">
          <p className="chart-voice what-if-answer tries-prompt">{triesStrings().empty}</p>
          <div className="flex flex-wrap justify-center gap-2">
            <TryAnotherButton className="btn btn-ink" />
            {button(triesStrings().search, () => askWhatWouldHelp(page))}
          </div>
        </div>
      </div>
    );
  return <Comparison open={open} />;
}

/** The button that saves the user's action as a remedy to compare, and rewinds to before that action. Shown once the user has acted. */
function TryAnotherButton({ className = 'btn' }: { className?: string }) {
  const { controller } = usePage();
  const hasActed = useUi(({ history }) => history !== null && ownCommandsOf(history.present).length > 0);
  if (!hasActed) return null;
  return (
    <button
      type="button"
      className={className}
      title={say.timeline.tryElseHint}
      onClick={() => void trySomethingElse(controller)}
    >
      {say.timeline.tryElse}
    </button>
  );
}

const button = (label: string, act: () => unknown) => <Button onClick={() => void act()}>{label}</Button>;

/** Says what became of the candidate remedies that the table leaves out, and offers to search, or to search further. */
function SearchCounts({
  shown: { report, verdict },
  scenario,
}: {
  shown: ShownTries;
  scenario: ScenarioDoc;
}) {
  const page = usePage();
  const words = triesStrings();
  const search = report?.search ?? null;
  const canGoOn = verdict !== null && search?.untried !== 0;
  const unlisted = search
    ? describeUnlisted(search, (commands) => nameOf({ commands }, scenario), words)
    : [];
  return (
    <>
      {search && unlisted.length > 0 && (
        <details className="tries-unlisted">
          <summary>{words.sentences(words.searched(search))}</summary>
          {unlisted.map((text) => (
            <p key={text}>{text}</p>
          ))}
        </details>
      )}
      <p className="flex flex-wrap items-center gap-y-0.5 gap-x-2 py-0.5 text-ink-2">
        {search !== null && search.untried > 0 && words.untried(search.untried)}
        {canGoOn &&
          button(search ? words.searchAll : words.search, () => addRemedies(page, search ? 'all' : 'likely'))}
      </p>
    </>
  );
}

function Comparison({ open }: { open: OpenTries }) {
  const page = usePage();
  const runner = TriesRunner.of(page);
  const played = useStore(runner.store);
  const { request } = open;
  useEffect(() => void playTries(page), [page, request]);
  const words = triesStrings();
  const shown = shownTriesOf(open, played, (tries) => runner.looksOf(tries));
  const { cause, verdict } = shown;
  const [leader] = shown.rows;
  const isAhead = shown.report?.best === 1 && leader?.kept;
  const problem = played.error ?? (played.isCancelled ? words.cancelled : null);
  return (
    <div className="tries" data-view="tries" aria-busy={verdict === null && problem === null}>
      <div>
        <Figure shown={shown} />
        <section>
          <IncidentList open={open} />
          {cause !== '' && <p className="tries-cause">{cause}</p>}
          <output className="chart-voice what-if-answer">
            {verdict ?? problem ?? (isAhead ? words.soFar(words.quote(leader.name)) : null)}
          </output>
          {verdict === null && problem === null && (
            <Progress
              done={played.done % 1}
              total={1}
              label={words.working(Math.floor((100 * played.done) % 100))}
              onCancel={() => runner.cancel()}
            />
          )}
          <TriesTable {...shown} />
          {shown.report !== null && <p className="pt-1 text-ink-2">{describeOrigin(shown.report, words)}</p>}
          <SearchCounts shown={shown} scenario={request.scenario} />
          <Runbooks rows={shown.rows} />
          <footer>
            <span>
              {words.sentences([
                words.span(formatTimeToMs(request.until)),
                words.modelOnly,
                ...(open.open < 0 ? [words.next(formatTimeToMs(request.at))] : []),
              ])}
            </span>
            {open.open >= 0 && <TryAnotherButton />}
            {verdict === null && problem !== null && button(words.resume, () => playTries(page))}
            {verdict !== null && button(words.longer, () => lengthenTries(page.controller))}
            {button(words.link, () => page.copyLink())}
          </footer>
          <footer>
            <SaveReportButtons label={say.sharing.report} />
          </footer>
        </section>
      </div>
    </div>
  );
}

function Figure({ shown: { report, rows } }: { shown: ShownTries }) {
  const area = useRef<HTMLElement>(null);
  const size = useSize(area);
  const colours = useColours();
  const words = triesStrings();
  return (
    <figure ref={area} aria-label={words.figure(words.plotted[report?.plotted ?? 'lag'])}>
      {report !== null && size.w > 0 && (
        <ShapesSvg size={size} shapes={triesFigure(report, rows, size, colours)} />
      )}
    </figure>
  );
}
