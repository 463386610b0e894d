import { useEffect, useMemo, useRef } from 'react';
import { VERSION } from '../../model/release.ts';
import { saveFile } from '../base/file.ts';
import { useUnreachedCaptions } from '../script/use-unreached-captions.ts';
import { usePage, useUi } from '../state/context.ts';
import { isUserActingInLesson, lessonIfOpen } from '../state/lesson.ts';
import type { ShownRun } from '../state/shown.ts';
import { useSpareEngine } from '../state/use-spare-engine.ts';
import { say } from '../strings/index.ts';
import { Button } from '../widgets/controls.tsx';
import { planDemo } from './demo-plan.ts';
import { SCRIPT_FILE, writeDemoScript, writeLessonScript } from './demo-script.ts';
import { lessonToScript } from './lesson-address.ts';
import { ShareSection } from './share-section.tsx';

const SHELL_COMMANDS = `npm install ./raftide-${VERSION}.tgz playwright-core\nnode ${SCRIPT_FILE}`;
const SOURCE_BOX_CLASS = 'num w-full resize-none rounded-md border border-line bg-paper px-2 py-1 text-2xs';

/** The share dialog's section with the open run's Playwright script. It scrolls into view if the palette opened the dialog for this section. */
export function DemoScriptSection({ run, isLesson }: { run: ShownRun; isLesson: boolean }) {
  const page = usePage();
  const { controller, store } = page;
  const isInLesson = useUi((state) => lessonIfOpen(state) !== null && !isUserActingInLesson(state));
  const wanted = useMemo(() => ({ run, isLesson }), [run, isLesson]);
  const script =
    useSpareEngine(wanted, async (engine) => {
      const { theme } = store.getState();
      const lesson = await lessonToScript(page, isLesson);
      return lesson === null
        ? writeDemoScript(await planDemo(engine, run, theme))
        : writeLessonScript(lesson, theme === 'light' ? {} : { theme });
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
    <ShareSection title={words.demo} words={isLesson || isInLesson ? words.lessonDemoWords : words.demoWords}>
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
