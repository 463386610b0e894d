import { useEffect, useMemo, useRef } from 'react';
import { useStore } from 'zustand';
import { formatTimeToMs } from '../../model/time.ts';
import { haveSameCommands, openTriesOf, type OpenTries } from '../../scenario/document/kept-tries.ts';
import type { Try } from '../../scenario/document/tries.ts';
import { ShapesSvg } from '../chart/chart-svg.tsx';
import { useColours } from '../chart/use-colours.ts';
import { usePage, useUi } from '../state/context.ts';
import { lengthenTries, ownCommandsOf, trySomethingElse } from '../state/tries.ts';
import { say } from '../strings/index.ts';
import { useSize } from '../widgets/canvas-layer.tsx';
import { Progress } from '../widgets/progress.tsx';
import { triesFigure } from './figure.ts';
import { addRemedies, playTheRest } from './help.ts';
import { IncidentList } from './incident-list.tsx';
import { shownTriesOf, triesStrings, type ShownTries } from './rows.ts';
import { TriesRunner } from './runner.ts';
import { saveTriesPage } from './saved-page.tsx';
import { TriesTable } from './tries-table.tsx';
import './tries.css';

/** The first choice of What if?: one curve and one row for each action that was tried, and which is best. */
export function TriesTool() {
  const history = useUi((state) => state.history);
  const open = useMemo(() => history?.tries && openTriesOf(history.present, history.tries), [history]);
  if (open === undefined)
    return (
      <div className="flex h-full overflow-y-auto" data-view="tries">
        <div className="tool-empty grid justify-items-center gap-3">
          <p className="chart-voice what-if-answer text-ink-2">{triesStrings().empty}</p>
          <TryAnotherButton className="btn btn-ink" />
        </div>
      </div>
    );
  return <Comparison open={open} />;
}

/** Keeps the visitor's action as a try, and goes back to the moment before it. It is offered once there is such an action. */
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

function Comparison({ open }: { open: OpenTries }) {
  const page = usePage();
  const runner = TriesRunner.of(page);
  const played = useStore(runner.store);
  const { request } = open;
  useEffect(() => void runner.play(request), [runner, request]);
  const words = triesStrings();
  const shown = shownTriesOf(open, played, runner.looksOf(request.tries));
  const { verdict } = shown;
  const isUntried = (commands: Try['commands']) =>
    !open.all.some((each) => haveSameCommands(each, { commands }));
  const hasMoreRemedies = verdict !== null && shown.report?.remedies.some(isUntried) === true;
  const problem = played.error ?? (played.isCancelled ? words.cancelled : null);
  const button = (label: string, act: () => unknown) => (
    <button type="button" className="btn" onClick={() => void act()}>
      {label}
    </button>
  );
  return (
    <div className="tries" data-view="tries" aria-busy={verdict === null && problem === null}>
      <div>
        <Figure shown={shown} />
        <section>
          <IncidentList open={open} />
          <output className="chart-voice what-if-answer">{verdict ?? problem}</output>
          {verdict === null && problem === null && (
            <Progress
              done={played.done % 1}
              total={1}
              label={words.working(Math.floor((100 * played.done) % 100))}
              onCancel={() => runner.cancel()}
            />
          )}
          <TriesTable {...shown} />
          <footer>
            <span>
              {words.sentences([
                words.span(formatTimeToMs(request.at), formatTimeToMs(request.until)),
                words.modelOnly,
                ...(open.open < 0 ? [words.next(formatTimeToMs(request.at))] : []),
              ])}
            </span>
            {open.open >= 0 && <TryAnotherButton />}
            {verdict === null && problem !== null && button(words.resume, () => playTheRest(page, open))}
            {hasMoreRemedies && button(say.timeline.help, () => addRemedies(page))}
            {verdict !== null && button(words.longer, () => lengthenTries(page.controller))}
            {verdict !== null && button(words.save, () => saveTriesPage(page, open, shown))}
            {button(words.link, () => page.copyLink())}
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
