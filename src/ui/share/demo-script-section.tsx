import { useEffect, useMemo, useRef } from 'react';
import { VERSION } from '../../model/release.ts';
import { saveFile } from '../base/file.ts';
import { useUnreachedCaptions } from '../script/use-unreached-captions.ts';
import { usePage } from '../state/context.ts';
import { lessonIfOpen } from '../state/lesson.ts';
import type { Page } from '../state/page.ts';
import type { ShownRun } from '../state/shown.ts';
import { useSpareEngine } from '../state/use-spare-engine.ts';
import { say } from '../strings/index.ts';
import { Button } from '../widgets/controls.tsx';
import { planDemo } from './demo-plan.ts';
import { SCRIPT_FILE, writeDemoScript, writeLessonScript } from './demo-script.ts';
import { addressAsLesson } from './lesson-address.ts';
import { ShareSection } from './share-section.tsx';

const SHELL_COMMANDS = `npm install ./raftide-${VERSION}.tgz playwright-core\nnode ${SCRIPT_FILE}`;
const SOURCE_BOX_CLASS = 'num w-full resize-none rounded-md border border-line bg-paper px-2 py-1 text-2xs';

/** The share dialog's section with the open run's Playwright script. It scrolls into view if the palette opened the dialog for this section. */
export function DemoScriptSection({ run, isLesson }: { run: ShownRun; isLesson: boolean }) {
  const page = usePage();
  const { controller, store } = page;
  const wanted = useMemo(() => ({ run, isLesson }), [run, isLesson]);
  const script =
    useSpareEngine(wanted, async (engine) => {
      const state = store.getState();
      const link = isLesson || lessonIfOpen(state)?.isFromCaptions === true ? await lessonLinkOf(page) : null;
      return link === null
        ? writeDemoScript(await planDemo(engine, run, state.theme))
        : writeLessonScript(link, state.theme === 'light' ? {} : { theme: state.theme });
    }) ?? '';
  const buttons = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (store.getState().dialog === 'demo')
      buttons.current?.parentElement?.scrollIntoView({ block: 'nearest' });
  }, [store]);
  const unreached = useUnreachedCaptions(run.document);
  const words = say.sharing;
  const copy = () => controller.copy(script, words.scriptCopied(SCRIPT_FILE));
  return (
    <ShareSection title={words.demo} words={isLesson ? words.lessonDemoWords : words.demoWords}>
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

/** Returns the link of the run as a lesson, from `#` on; null if the run is too large for a link. */
async function lessonLinkOf(page: Page): Promise<string | null> {
  const link = await page.linkTo(await addressAsLesson(page));
  return link.ok ? link.value.slice(link.value.indexOf('#')) : null;
}
