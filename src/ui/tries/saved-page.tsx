import { flushSync } from 'react-dom';
import { createRoot } from 'react-dom/client';
import { formatTimeToMs } from '../../model/time.ts';
import { runbookText } from '../../scenario/actions/runbook.ts';
import { isContinueRunCommand } from '../../scenario/document/continuation.ts';
import type { OpenTries } from '../../scenario/document/kept-tries.ts';
import { saveFile } from '../base/file.ts';
import { ShapesSvg } from '../chart/chart-svg.tsx';
import type { Page } from '../state/page.ts';
import { sentenceCase } from '../strings/format.ts';
import { translateStory } from '../strings/index.ts';
import { readPalette, type Palette } from '../theme/palette.ts';
import { timersLabelText } from '../widgets/timers-switch.tsx';
import { triesFigure } from './figure.ts';
import { columnsOfTries } from '../../model/words/tries.ts';
import { incidentPartsOf, labelOf, triesStrings, type ShownTries } from './rows.ts';

const FIGURE_SIZE = { w: 760, h: 280 };
/** All styles are inline, since an editor that the page is pasted into drops style sheets. */
const BODY = {
  font: '15px/1.5 system-ui, sans-serif',
  maxWidth: 800,
  margin: '32px auto',
  padding: '0 16px',
  overflowWrap: 'break-word',
} as const;
const CODE = { fontSize: 12, whiteSpace: 'pre-wrap' } as const;
const CELL = { padding: '4px 10px', borderBottom: '1px solid #ccc', textAlign: 'left' } as const;

/** Saves the tries as one HTML file without scripts. React writes it, so names stay text. */
export async function saveTriesPage(page: Page, open: OpenTries, shown: ShownTries): Promise<void> {
  const link = await page.link();
  const saved = document.implementation.createHTMLDocument(titleOf(open));
  saved.documentElement.lang = document.documentElement.lang;
  saved.head.insertAdjacentHTML(
    'afterbegin',
    '<meta charset="utf-8"><meta name="viewport" content="width=device-width">',
  );
  const root = createRoot(saved.body.appendChild(saved.createElement('div')));
  flushSync(() =>
    root.render(
      <SavedPage {...{ open, shown }} link={link.ok ? link.value : null} colours={lightColours()} />,
    ),
  );
  saveFile('raftide-tries.html', `<!doctype html>\n${saved.documentElement.outerHTML}\n`, 'text/html');
  root.unmount();
}

/** A story's title need not fit what the visitor has done to it, so it is used only without an incident. */
function titleOf(open: OpenTries): string {
  const { id, title } = open.request.scenario;
  return sentenceCase(triesStrings().shortList(incidentPartsOf(open))) || translateStory(id, title) || id;
}

/** A postmortem is on white, whatever the page's theme. */
function lightColours(): Palette {
  const root = document.documentElement;
  const { theme } = root.dataset;
  root.dataset['theme'] = 'light';
  const colours = readPalette(root);
  root.dataset['theme'] = theme;
  return { ...colours, paper: '#fff' };
}

function SavedPage({
  open,
  shown,
  link,
  colours,
}: {
  open: OpenTries;
  shown: ShownTries;
  link: string | null;
  colours: Palette;
}) {
  const { scenario, at, until } = open.request;
  const { report, rows, cause, verdict } = shown;
  const words = triesStrings();
  const commands = scenario.commands.filter(
    (command) => command.at <= until && !isContinueRunCommand(command),
  );
  return (
    <article style={BODY}>
      <h1>{titleOf(open)}</h1>
      <h2>{words.page.incident}</h2>
      <p>
        {words.page[commands.length === 0 ? 'noCommands' : 'setting'](
          timersLabelText(scenario),
          scenario.seed,
        )}
      </p>
      <ul>
        {commands.map((command, i) => (
          <li
            key={i}
          >{`${formatTimeToMs(command.at)}: ${sentenceCase(labelOf(command, commands, scenario))}`}</li>
        ))}
      </ul>
      <h2>{words.page.tries}</h2>
      <p>{words.sentences([cause, verdict ?? '', words.span(formatTimeToMs(at), formatTimeToMs(until))])}</p>
      <div style={{ fontSize: 12, overflowX: 'auto' }}>
        {report && <ShapesSvg size={FIGURE_SIZE} shapes={triesFigure(report, rows, FIGURE_SIZE, colours)} />}
      </div>
      <div style={{ overflowX: 'auto' }}>
        <table style={{ borderCollapse: 'collapse', fontSize: 14 }}>
          <tbody>
            <tr>
              {columnsOfTries(report, words).map((title) => (
                <th key={title} style={CELL}>
                  {title}
                </th>
              ))}
            </tr>
            {rows.map(({ name, colour, cells }, i) => (
              <tr key={i}>
                <th style={{ ...CELL, color: colours[colour] }}>{name}</th>
                {cells.map((cell, column) => (
                  <td key={column} style={CELL}>
                    {cell}
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      {rows.map(
        ({ name, runbook }, i) =>
          runbook && (
            <section key={i}>
              <h3>{words.onRealCluster(name)}</h3>
              <pre style={CODE}>{runbookText(runbook, words.runbook)}</pre>
            </section>
          ),
      )}
      <h2>{words.page.limits}</h2>
      <ul>
        {words.page.limitTexts.map((limit) => (
          <li key={limit}>{limit}</li>
        ))}
      </ul>
      {link !== null && <a href={link}>{words.page.link}</a>}
    </article>
  );
}
