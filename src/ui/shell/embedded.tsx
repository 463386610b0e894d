import type { ToolId } from '../../scenario/link/viewpoint.ts';
import { RunView } from '../lesson/run-view.tsx';
import { Dock } from '../dock/dock.tsx';
import { DockToolPane } from '../dock/tool.tsx';
import { usePage, useUi } from '../state/context.ts';
import type { EmbedView } from '../state/tools.ts';
import { hasDock, toolOfView } from '../state/tools.ts';
import { say } from '../strings/index.ts';
import { RunTimelineStrip } from '../transport/run-strip.tsx';
import { TimestampSourceSwitch } from '../widgets/timestamp-source-switch.tsx';
import { ErrorBoundary } from '../widgets/error-boundary.tsx';
import { Logo } from '../widgets/logo.tsx';
import { HeaderNotes } from '../widgets/notes.tsx';
import { Toasts } from './notices.tsx';
import { StoryView } from '../story/story-view.tsx';
import { RunBadge } from '../widgets/outcome-badge.tsx';
import { lessonIfOpen } from '../state/lesson.ts';
import { brokenRuleOf } from '../state/screen.ts';
import { pageTitleOf } from '../state/title.ts';
import { Button } from '../widgets/controls.tsx';
import { BreakScreen, LessonView, Path } from './lazy-screens.ts';
import './embedded.css';

/** The page as embedded in another site: a story, one part of a story, one tool, a lesson, or the screen that breaks a rule. */
export function EmbeddedPage({ view }: { view: EmbedView }) {
  const tool = toolOfView(view);
  const screen = useUi((state) => state.screen);
  const rule = view === 'story' ? brokenRuleOf(screen) : null;
  const showsClaims = screen.kind === 'claims';
  const hasLesson = useUi(({ lesson }) => lesson !== null) || showsClaims;
  const isLessonOrRuleView = useUi((state) => lessonIfOpen(state) !== null) || rule !== null || showsClaims;
  const standaloneView =
    rule === null ? <LessonView /> : <BreakScreen key={rule} rule={rule} header={false} onward={false} />;
  const framedView = screen.kind === 'path' || showsClaims ? <Path screen={screen} /> : standaloneView;
  const isDocked = useUi((state) => hasDock(state) && state.tool !== null);
  return (
    <>
      <div className="embedded">
        <EmbedHeader isFramed={isLessonOrRuleView} />
        <HeaderNotes hasRun />
        <ErrorBoundary name={say.errors.part.screen} shows={screen}>
          {hasLesson || rule !== null ? framedView : <PlainView tool={tool} />}
          {isDocked && rule === null && !showsClaims ? (
            <Dock />
          ) : (
            <div className="embedded-strip" hidden={isLessonOrRuleView}>
              <RunTimelineStrip />
            </div>
          )}
        </ErrorBoundary>
      </div>
      <Toasts />
    </>
  );
}

function PlainView({ tool }: { tool: ToolId | null }) {
  if (tool === null) return <RunView />;
  return (
    <StoryView>
      <div className="embedded-tool">
        <DockToolPane id={tool} />
      </div>
    </StoryView>
  );
}

/** The header of an embed. An embed has no Menu, so the switch between timestamp sources is here. */
function EmbedHeader({ isFramed }: { isFramed: boolean }) {
  const page = usePage();
  const title = useUi(pageTitleOf);
  return (
    <header className="flex h-[36px] shrink-0 items-center gap-2 border-b border-line bg-panel px-[14px]">
      <span className="embedded-extra embedded-logo">
        <Logo size={18} />
      </span>
      <div className="embedded-title">
        <h1 className="min-w-0 truncate font-semibold" title={title}>
          {title}
        </h1>
        <span className="shrink-0 text-[11px] text-ink-2">{say.sharing.simulated}</span>
      </div>
      <div className="embedded-extra" hidden={isFramed}>
        <TimestampSourceSwitch />
      </div>
      {!isFramed && <RunBadge inHeader />}
      <Button
        look="ghost"
        className="h-7 text-2xs"
        onClick={() =>
          void page.link().then((link) => {
            if (link.ok) window.open(link.value, '_blank', 'noopener');
          })
        }
      >
        {say.share.openHere}
      </Button>
    </header>
  );
}
