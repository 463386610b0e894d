import { useEffect, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { isDeepEqual } from '../../base/deep-equal.ts';
import { messageOf } from '../../base/result.ts';
import { RELEASE_NAME, VERSION } from '../../model/release.ts';
import type { TraceFormat } from '../../worker/protocol.ts';
import { saveFile } from '../base/file.ts';
import { scenarioFileOf } from '../base/scenario-file.ts';
import { imageAttributionFor } from '../image/attribution.ts';
import { paneElement, exportImage, type PictureFormat } from '../image/export-image.ts';
import { useUnreachedCaptions } from '../script/use-unreached-captions.ts';
import { usePage, useUi } from '../state/context.ts';
import { PAUSED } from '../state/playback.ts';
import { screenHidesRun, brokenRuleOf } from '../state/screen.ts';
import { shownOf } from '../state/shown.ts';
import type { ShownRun, Shown } from '../state/shown.ts';
import type { UiState } from '../state/store.ts';
import { useSpareEngine } from '../state/use-spare-engine.ts';
import { say } from '../strings/index.ts';
import { Button } from '../widgets/controls.tsx';
import { ModalDialog } from '../widgets/dialog.tsx';
import { planDemo } from './demo-plan.ts';
import { SCRIPT_FILE, writeDemoScript } from './demo-script.ts';
import { EmbedSection, ShareAsLessonToggle, LinkSection, SingleFileSection } from './link-sections.tsx';
import { ShareSection } from './share-section.tsx';
import { useLink } from './use-link.ts';
import { canRecordVideo, VideoSection } from './video-section.tsx';

/** The dialog for sharing what the screen shows: as a link, and a run also as an embed, a document, a trace, a Playwright script, an image or a video. */
export function ShareDialog() {
  const { store } = usePage();
  // Pause, so that all exports are of the same moment. A seek that is under way goes on.
  useEffect(() => {
    store.setState(PAUSED);
  }, [store]);
  const shown = useShown();
  const run = shown?.run ?? null;
  const hasPicture = useUi(({ screen }) => !screenHidesRun(screen));
  const hasFilm = useUi(canRecordVideo);
  const [isLesson, setLesson] = useState(false);
  const link = useLink(isLesson, shown);
  return (
    <ModalDialog title={say.sharing.title} intro={say.sharing.intro(RELEASE_NAME)}>
      <ShareAsLessonToggle link={link} onChange={setLesson} />
      <div className="gap-x-8 tablet-lg:columns-2">
        <LinkSection link={link} />
        <SingleFileSection link={link} name={run?.document.id ?? shown?.address.kind ?? 'run'} />
        {run !== null && <EmbedSection link={link} title={run.document.title} />}
        <DocumentSection run={run} />
        {run !== null && <TraceExportSection run={run} />}
        {run !== null && <DemoScriptSection run={run} />}
        {hasPicture && <ImageSection />}
        {hasPicture && hasFilm && <VideoSection />}
      </div>
    </ModalDialog>
  );
}

/** Returns what the screen shows, as the same object until that changes. */
function useShown(): Shown | null {
  const last = useRef<Shown | null>(null);
  return useStore(usePage().store, (state) => {
    const shown = shownOf(state);
    if (!isDeepEqual(shown, last.current)) last.current = shown;
    return last.current;
  });
}

/** The panes that can be exported as an image: the screen's main view, and the open bottom panel (`details`). */
type PaneName = 'story' | 'breaking' | 'details';

function panesOf({ screen, tool }: UiState): readonly PaneName[] {
  if (brokenRuleOf(screen) !== null) return ['breaking'];
  return tool === null ? ['story'] : ['story', 'details'];
}

const nameOf = (pane: PaneName): string => (pane === 'details' ? say.dock.title : say.story.screen);

function ImageSection() {
  const page = usePage();
  const { controller, store } = page;
  const panes = useUi(panesOf);
  const save = async (name: PaneName, format: PictureFormat) => {
    await controller.idle();
    const link = await page.link();
    const pane = paneElement(name);
    if (pane === null) return;
    const attribution = imageAttributionFor(store.getState(), pane, link.ok ? link.value : '');
    try {
      saveFile(`raftide-${name}.${format}`, await exportImage(pane, format, attribution));
    } catch (error) {
      controller.toast('problem', say.sharing.failed(messageOf(error)));
    }
  };
  return (
    <ShareSection title={say.sharing.picture} words={say.sharing.pictureWords}>
      <ul>
        {panes.map((name) => (
          <li key={name} className="flex items-center gap-2 border-t border-hairline py-[5px] text-xs">
            <span className="flex-1">{nameOf(name)}</span>
            {(['png', 'svg'] as const).map((format) => (
              <Button
                key={format}
                className="num h-7 px-2 text-2xs uppercase"
                aria-label={say.sharing.save(nameOf(name), format.toUpperCase())}
                onClick={() => void save(name, format)}
              >
                {format}
              </Button>
            ))}
          </li>
        ))}
      </ul>
    </ShareSection>
  );
}

const TRACE_FILES: readonly { readonly format: TraceFormat; readonly name: string; readonly file: string }[] =
  [
    { format: 'perfetto', name: 'Perfetto', file: 'perfetto.json' },
    { format: 'shiviz', name: 'ShiViz', file: 'shiviz.log' },
    { format: 'jsonl', name: 'JSONL', file: 'jsonl' },
  ];

function TraceExportSection({ run }: { run: ShownRun }) {
  const { controller, engine } = usePage();
  const [busy, setBusy] = useState(false);
  const save = async (format: TraceFormat, file: string) => {
    setBusy(true);
    const exportResult = await engine.exportTrace(run.document, run.at, format);
    setBusy(false);
    if (exportResult.ok) saveFile(`raftide-${run.document.id}.${file}`, exportResult.value, 'text/plain');
    else controller.toast('problem', say.sharing.failed(exportResult.error));
  };
  return (
    <ShareSection title={say.sharing.trace} words={say.sharing.traceWords}>
      <div className="flex flex-wrap gap-2">
        {TRACE_FILES.map(({ format, name, file }) => (
          <Button
            key={format}
            disabled={busy}
            aria-label={say.sharing.save(say.sharing.trace, name)}
            onClick={() => void save(format, file)}
          >
            {name}
          </Button>
        ))}
      </div>
    </ShareSection>
  );
}

/** The controls that save the open scenario as a JSON file, and that load one. `run` is null while no scenario is open. */
function DocumentSection({ run }: { run: ShownRun | null }) {
  const page = usePage();
  const { controller } = page;
  const input = useRef<HTMLInputElement>(null);
  return (
    <ShareSection title={say.sharing.document} words={say.sharing.documentWords}>
      <div className="flex flex-wrap gap-2">
        {run !== null && (
          <Button onClick={() => saveFile(...scenarioFileOf(run))}>{say.sharing.saveDocument}</Button>
        )}
        <Button onClick={() => input.current?.click()}>{say.sharing.openDocument}</Button>
        <input
          ref={input}
          type="file"
          accept=".json,application/json"
          className="sr-only"
          tabIndex={-1}
          aria-label={say.sharing.openDocument}
          onChange={(event) => {
            const file = event.target.files?.[0];
            // Clear the field. Otherwise choosing the same file again, after correcting it, would be no change.
            event.target.value = '';
            if (file !== undefined)
              void page.openFile(file).then((opened) => {
                if (!opened.ok) controller.toast('problem', opened.error);
              });
          }}
        />
      </div>
    </ShareSection>
  );
}

const SHELL_COMMANDS = `npm install ./raftide-${VERSION}.tgz playwright-core\nnode ${SCRIPT_FILE}`;
const SOURCE_BOX_CLASS = 'num w-full resize-none rounded-md border border-line bg-paper px-2 py-1 text-2xs';

/** The share dialog's section with the open run's Playwright script. It scrolls into view if the palette opened the dialog for this section. */
function DemoScriptSection({ run }: { run: ShownRun }) {
  const { controller, store } = usePage();
  const script =
    useSpareEngine(run, (engine) => planDemo(engine, run, store.getState().theme).then(writeDemoScript)) ??
    '';
  const buttons = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (store.getState().dialog === 'demo')
      buttons.current?.parentElement?.scrollIntoView({ block: 'nearest' });
  }, [store]);
  const unreached = useUnreachedCaptions(run.document);
  const words = say.sharing;
  const copy = () => controller.copy(script, words.scriptCopied(SCRIPT_FILE));
  return (
    <ShareSection title={words.demo} words={words.demoWords}>
      <textarea
        readOnly
        wrap="off"
        placeholder={say.app.working}
        value={script}
        rows={7}
        aria-label={words.demo}
        className={SOURCE_BOX_CLASS}
      />
      {unreached.map(({ id, caption }) => (
        <p key={id} className="mt-1 text-2xs text-warn">
          {words.unreachedCaption(caption)}
        </p>
      ))}
      <div ref={buttons} className="mt-1 mb-2 flex flex-wrap gap-2">
        <Button disabled={script === ''} onClick={() => void copy()}>
          {words.copyScript}
        </Button>
        <Button disabled={script === ''} onClick={() => saveFile(SCRIPT_FILE, script, 'text/javascript')}>
          {words.saveScript(SCRIPT_FILE)}
        </Button>
      </div>
      <pre className={`${SOURCE_BOX_CLASS} whitespace-pre-wrap`}>{SHELL_COMMANDS}</pre>
      <p className="mt-1 text-2xs text-ink-2">{words.demoNeeds}</p>
    </ShareSection>
  );
}
