import { useEffect, useRef, useState } from 'react';
import type { ReactNode } from 'react';
import { RELEASE } from '../../model/release.ts';
import { formatMoment, parseDuration } from '../../model/time.ts';
import { isTool } from '../../scenario/link/viewpoint.ts';
import type { TraceFormat } from '../../worker/protocol.ts';
import { toSparse } from '../../scenario/document/sparse.ts';
import { copyText } from '../base/clipboard.ts';
import type { EmbedView } from '../state/tools.ts';
import { timersWords } from '../widgets/timers-switch.tsx';
import { embedSnippet } from './embed-snippet.ts';
import { saveFile } from '../base/file.ts';
import { FILM_FRAMES_MAX, filmOf, framesOf } from './film.ts';
import { pictureOf, paneElement } from './picture.ts';
import type { PictureFormat } from './picture.ts';
import { usePage, useUi } from '../state/context.ts';
import type { Page } from '../state/page.ts';
import { say, tellStory } from '../strings/index.ts';
import { Sheet } from '../widgets/dialog.tsx';

/** What a picture can be taken of: the story, and the open dock. */
type PaneName = 'story' | 'details';

/** Everything that leaves the page: the link, a frame for another page, pictures, a film, the document. */
export function ShareDialog() {
  const { store } = usePage();
  return (
    <Sheet
      title={say.sharing.title}
      intro={say.sharing.intro(RELEASE)}
      wide
      onClose={() => store.setState({ dialog: null })}
    >
      <div className="gap-x-8 md:columns-2">
        <LinkPart />
        <OneFilePart />
        <EmbedPart />
        <DocumentPart />
        <TracePart />
        <PicturePart />
        <FilmPart />
      </div>
    </Sheet>
  );
}

function Part({ title, words, children }: { title: string; words: string; children: ReactNode }) {
  return (
    <section className="min-w-0 break-inside-avoid pb-6">
      <h3 className="text-sm font-semibold">{title}</h3>
      <p className="mt-[2px] mb-2 text-2xs text-ink-2">{words}</p>
      {children}
    </section>
  );
}

function useLink(): string {
  const page = usePage();
  const [link, setLink] = useState('');
  useEffect(() => {
    let open = true;
    void page.link().then((made) => {
      if (open && made.ok) setLink(made.value);
    });
    return () => {
      open = false;
    };
  }, [page]);
  return link;
}

function LinkPart() {
  const page = usePage();
  const link = useLink();
  return (
    <Part title={say.sharing.link} words={say.sharing.linkWords}>
      <div className="flex gap-2">
        <input
          readOnly
          value={link}
          aria-label={say.sharing.link}
          onFocus={(event) => event.target.select()}
          className="num h-[30px] min-w-0 flex-1 rounded-md border border-line bg-paper px-2 text-2xs"
        />
        <button type="button" className="btn btn-ink" onClick={() => void page.copyLink()}>
          {say.header.copyLink}
        </button>
      </div>
      <p className="num mt-1 text-2xs text-ink-3">{say.sharing.length(link.length)}</p>
    </Part>
  );
}

function OneFilePart() {
  const page = usePage();
  const [busy, setBusy] = useState(false);
  const save = async () => {
    setBusy(true);
    const made = await page.oneFile();
    setBusy(false);
    if (made.ok) saveFile(`raftide-${page.store.getState().scenario?.id ?? 'run'}.html`, made.value);
    else page.controller.toast('problem', say.sharing.failed(made.error));
  };
  return (
    <Part title={say.sharing.oneFile} words={say.sharing.oneFileWords}>
      <button type="button" className="btn" disabled={busy} onClick={() => void save()}>
        {busy ? say.sharing.making : say.sharing.saveOneFile}
      </button>
    </Part>
  );
}

const EMBEDDED = [
  'story',
  'map',
  'tide',
  'latency',
  'messages',
  'log',
  'servers',
  'heat',
  'recovery',
] as const;

function EmbedPart() {
  const { controller } = usePage();
  const link = useLink();
  const title = useUi((state) => state.title);
  const [pane, setPane] = useState<EmbedView>('story');
  const snippet = link === '' ? '' : embedSnippet(link, pane, title);
  return (
    <Part title={say.sharing.embed} words={say.sharing.embedWords}>
      <select
        className="field mb-1"
        aria-label={say.sharing.embedView}
        value={pane}
        onChange={({ target }) => setPane(EMBEDDED.find((id) => id === target.value) ?? 'story')}
      >
        {EMBEDDED.map((id) => (
          <option key={id} value={id}>
            {isTool(id) ? say.dock.tools[id] : say.sharing.views[id]}
          </option>
        ))}
      </select>
      <textarea
        readOnly
        value={snippet}
        rows={5}
        aria-label={say.sharing.embed}
        onFocus={(event) => event.target.select()}
        className="num w-full resize-none rounded-md border border-line bg-paper px-2 py-1 text-2xs"
      />
      <button
        type="button"
        className="btn mt-1"
        onClick={() =>
          void copyText(snippet).then((copied) =>
            copied
              ? controller.toast('info', say.sharing.snippetCopied)
              : controller.toast('problem', say.sharing.clipboard),
          )
        }
      >
        {say.sharing.copySnippet}
      </button>
    </Part>
  );
}

const nameOf = (pane: PaneName): string => (pane === 'story' ? say.story.screen : say.dock.title);

function PicturePart() {
  const page = usePage();
  const { controller, store } = page;
  const panes: readonly PaneName[] = store.getState().tool === null ? ['story'] : ['story', 'details'];
  const here = panes.filter((name) => paneElement(name) !== null);
  const save = async (name: PaneName, format: PictureFormat) => {
    const pane = paneElement(name);
    if (pane === null) return;
    try {
      saveFile(`raftide-${name}.${format}`, await pictureOf(pane, format, await sourceOf(page)));
    } catch (error) {
      controller.toast('problem', say.sharing.failed(error instanceof Error ? error.message : String(error)));
    }
  };
  return (
    <Part title={say.sharing.picture} words={say.sharing.pictureWords}>
      <ul>
        {here.map((name) => (
          <li key={name} className="flex items-center gap-2 border-t border-hairline py-[5px] text-xs">
            <span className="flex-1">{nameOf(name)}</span>
            {(['png', 'svg'] as const).map((format) => (
              <button
                key={format}
                type="button"
                className="btn num h-7 px-2 text-2xs uppercase"
                aria-label={say.sharing.save(nameOf(name), format.toUpperCase())}
                onClick={() => void save(name, format)}
              >
                {format}
              </button>
            ))}
          </li>
        ))}
      </ul>
    </Part>
  );
}

function FilmPart() {
  const { store, controller } = usePage();
  const state = useUi((all) => ({ at: all.shownAt, rate: all.rate, untilUs: all.untilUs }));
  const [from, setFrom] = useState(() => `${(Math.max(0, state.at - 2_000_000) / 1e6).toFixed(1)}s`);
  const [to, setTo] = useState(() => `${(Math.max(2_000_000, state.at) / 1e6).toFixed(1)}s`);
  const [share, setShare] = useState<number | null>(null);
  const [left, setLeft] = useState<number | null>(null);
  const cancel = useRef<AbortController | null>(null);
  useEffect(() => () => cancel.current?.abort(), []);
  const fromUs = parseDuration(from);
  const toUs = parseDuration(to);
  const plan =
    fromUs === null || toUs === null || toUs <= fromUs || toUs > state.untilUs
      ? null
      : { from: fromUs, to: toUs, rate: state.rate };
  const frames = plan === null ? 0 : framesOf(plan);
  const tooLong = frames > FILM_FRAMES_MAX ? say.sharing.filmLong(FILM_FRAMES_MAX) : '';
  const problem = plan === null ? say.sharing.filmRange : tooLong;
  const record = async () => {
    const pane = paneElement('story');
    if (plan === null || pane === null) return;
    const abort = new AbortController();
    cancel.current = abort;
    const { signal } = controller.run.store;
    signal.addEventListener('abort', () => abort.abort());
    const before = store.getState().cursor;
    controller.pause();
    setShare(0);
    try {
      const film = await filmOf(
        pane,
        plan,
        async (at) => {
          await controller.seek(at);
          await controller.idle();
          await new Promise((painted) => requestAnimationFrame(() => requestAnimationFrame(painted)));
        },
        (done, leftS) => {
          setShare(done);
          setLeft(leftS);
        },
        abort.signal,
      );
      if (film !== null) saveFile('raftide-story.webm', film);
    } catch (error) {
      controller.toast('problem', say.sharing.failed(error instanceof Error ? error.message : String(error)));
    }
    setShare(null);
    if (!signal.aborted) await controller.seek(before);
  };
  const field = 'num h-[30px] w-[86px] rounded-md border border-line bg-paper px-2 text-xs';
  return (
    <Part title={say.sharing.film} words={say.sharing.filmWords}>
      <div className="flex flex-wrap items-center gap-2 text-xs">
        <label className="flex items-center gap-1">
          {say.sharing.from}
          <input className={field} value={from} onChange={(event) => setFrom(event.target.value)} />
        </label>
        <label className="flex items-center gap-1">
          {say.sharing.to}
          <input className={field} value={to} onChange={(event) => setTo(event.target.value)} />
        </label>
        {share === null ? (
          <button type="button" className="btn" disabled={problem !== ''} onClick={() => void record()}>
            {say.sharing.record}
          </button>
        ) : (
          <>
            <progress value={share} aria-label={say.sharing.film} className="w-[90px]" />
            {left !== null && <span className="num text-2xs text-ink-2">{say.sharing.left(left)}</span>}
            <button type="button" className="btn" onClick={() => cancel.current?.abort()}>
              {say.sharing.cancel}
            </button>
          </>
        )}
      </div>
      <p className="mt-1 text-2xs text-ink-3">{problem === '' ? say.sharing.filmFrames(frames) : problem}</p>
    </Part>
  );
}

const TRACE_FILES: readonly { readonly format: TraceFormat; readonly name: string; readonly file: string }[] =
  [
    { format: 'perfetto', name: 'Perfetto', file: 'perfetto.json' },
    { format: 'shiviz', name: 'ShiViz', file: 'shiviz.log' },
    { format: 'jsonl', name: 'JSONL', file: 'jsonl' },
  ];

function TracePart() {
  const { controller, engine, store } = usePage();
  const [busy, setBusy] = useState(false);
  const save = async (format: TraceFormat, file: string) => {
    setBusy(true);
    controller.pause();
    const made = await engine.exportTrace(format);
    setBusy(false);
    if (made.ok)
      saveFile(`raftide-${store.getState().scenario?.id ?? 'run'}.${file}`, made.value, 'text/plain');
    else controller.toast('problem', say.sharing.failed(made.error));
  };
  return (
    <Part title={say.sharing.trace} words={say.sharing.traceWords}>
      <div className="flex flex-wrap gap-2">
        {TRACE_FILES.map(({ format, name, file }) => (
          <button
            key={format}
            type="button"
            className="btn"
            disabled={busy}
            aria-label={say.sharing.save(say.sharing.trace, name)}
            onClick={() => void save(format, file)}
          >
            {name}
          </button>
        ))}
      </div>
    </Part>
  );
}

function DocumentPart() {
  const page = usePage();
  const { controller, engine } = page;
  const input = useRef<HTMLInputElement>(null);
  const save = async () => {
    const scenario = await engine.document();
    saveFile(`${scenario.id}.raftide.json`, `${JSON.stringify(toSparse(scenario), null, 2)}\n`);
  };
  return (
    <Part title={say.sharing.document} words={say.sharing.documentWords}>
      <div className="flex flex-wrap gap-2">
        <button type="button" className="btn" onClick={() => void save()}>
          {say.sharing.saveDocument}
        </button>
        <button type="button" className="btn" onClick={() => input.current?.click()}>
          {say.sharing.openDocument}
        </button>
        <input
          ref={input}
          type="file"
          accept=".json,application/json"
          className="sr-only"
          tabIndex={-1}
          aria-label={say.sharing.openDocument}
          onChange={(event) => {
            const file = event.target.files?.[0];
            if (file !== undefined)
              void page.openFile(file).then((opened) => {
                if (!opened.ok) controller.toast('problem', opened.error);
              });
          }}
        />
      </div>
    </Part>
  );
}

/** Nobody types a longer link from a picture. */
const LINK_SHOWN_MAX = 90;

async function sourceOf(page: Page) {
  const { scenario, title, shownAt } = page.store.getState();
  const made = await page.link();
  const link = made.ok ? made.value : '';
  const parts = [
    say.app.pageTitle(tellStory(scenario?.id, title)),
    formatMoment(shownAt),
    scenario === null ? '' : timersWords(scenario),
    link.length > LINK_SHOWN_MAX ? '' : link,
  ];
  return { words: parts.filter((part) => part !== '').join(' · '), link };
}
