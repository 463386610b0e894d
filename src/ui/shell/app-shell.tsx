import { Fragment, Suspense, useEffect } from 'react';
import type { ComponentType, ReactNode } from 'react';
import { installSpaceGuard } from '../base/space-key.ts';
import { Dock } from '../dock/dock.tsx';
import { brokenRuleOf, screenHidesRun, RUN_SCREEN } from '../state/screen.ts';
import { HeaderBar } from '../widgets/header-bar.tsx';
import { ScreenReaderAnnouncer } from './announcer.tsx';
import { ErrorBoundary } from '../widgets/error-boundary.tsx';
import { installDoubleClickGuard } from './double-clicks.ts';
import { installKeyboardShortcuts } from './keys.ts';
import { installPresenterKeys } from './presenter-keys.ts';
import { PageContext, usePage, useUi, useUiFields } from '../state/context.ts';
import type { Page } from '../state/page.ts';
import { crashOf, type DialogId } from '../state/store.ts';
import { say } from '../strings/index.ts';
import { prefetchWhenIdle, lazyWithPrefetch, lazyComponent } from '../widgets/lazy-with-prefetch.ts';
import { CrashAlert, Toasts } from './notices.tsx';
import { RunView } from '../lesson/run-view.tsx';
import { lessonIfOpen } from '../state/lesson.ts';
import { BreakScreen, LessonView, Path } from './lazy-screens.ts';

// The command palette is prefetched, so that it receives the keys typed right after Ctrl K.
const Palette = lazyWithPrefetch(async () => (await import('../actions/palette.tsx')).CommandPalette);
// These screens are loaded lazily: a first visit opens a story, which needs none of them.

const HuntScreen = lazyComponent(async () => (await import('../hunt/hunt-screen.tsx')).HuntScreen);
const LayoutsScreen = lazyComponent(
  async () => (await import('../layouts/layouts-screen.tsx')).LayoutsScreen,
);
const BuilderScreen = lazyComponent(
  async () => (await import('../builder/builder-screen.tsx')).BuilderScreen,
);
const EditCommand = lazyWithPrefetch(async () => (await import('../script/edit-command.tsx')).EditCommand);
const NewAction = lazyWithPrefetch(
  async () => (await import('../actions/form/new-action.tsx')).NewActionForm,
);
const Embedded = lazyComponent(async () => (await import('./embedded.tsx')).EmbeddedPage);

const Share = lazyComponent(async () => (await import('../share/share-dialog.tsx')).ShareDialog);
const Stories = lazyComponent(
  async () => (await import('../course/gallery/stories-dialog.tsx')).StoriesDialog,
);

const DIALOGS: Readonly<Record<DialogId, ComponentType>> = {
  share: Share,
  demo: Share,
  author: lazyComponent(async () => (await import('../script/captions-form.tsx')).CaptionsDialog),
  stories: Stories,
  bugs: Stories,
  help: lazyComponent(async () => (await import('../help/help-dialog.tsx')).HelpDialog),
  glossary: lazyComponent(async () => (await import('../glossary/glossary-dialog.tsx')).GlossaryDialog),
  fidelity: lazyComponent(async () => (await import('../help/fidelity-dialog.tsx')).FidelityDialog),

  inspect: lazyComponent(async () => (await import('../cluster/paste/paste-dialog.tsx')).PasteDialog),
};

export function AppShell({ page }: { page: Page }) {
  useEffect(() => {
    const removers = [
      installKeyboardShortcuts(page),
      installPresenterKeys(page),
      installDoubleClickGuard(),
      installSpaceGuard(),
    ];
    return () => removers.forEach((remove) => remove());
  }, [page]);
  return (
    <PageContext.Provider value={page}>
      <Everything />
    </PageContext.Provider>
  );
}

/** The whole page. It is remounted when the language changes, so that no pane keeps text in the old language. */
function Everything() {
  const { language, embed, screen } = useUiFields('language', 'embed', 'screen');
  // React reports an error in a clean-up to the nearest boundary that stays mounted, so this one outlasts every screen and language.
  return (
    <>
      <ErrorBoundary name={say.errors.part.page} shows={screen}>
        {embed === null ? (
          <Fragment key={language}>
            <div className="flex h-full min-h-0 flex-col">
              <CurrentScreen />
            </div>
            <Toasts />
            <CommandEditor />
            <ScreenReaderAnnouncer />
            <DropHint />
            <Dialogs />
          </Fragment>
        ) : (
          <Suspense key={language} fallback={null}>
            <Embedded view={embed} />
            <CommandEditor />
          </Suspense>
        )}
      </ErrorBoundary>
      <CrashAlert />
    </>
  );
}

function CurrentScreen() {
  const screen = useUi((state) => state.screen);
  const { hasDocument, hasLesson, isFramed } = useUi((state) => ({
    hasDocument: state.history !== null,
    hasLesson: state.lesson !== null,
    isFramed: lessonIfOpen(state) !== null,
  }));
  const hasCrashed = useUi((state) => crashOf(state) !== null);
  // After a crash, unmount the screens that have their own workers, so that the workers start again at the next mount.
  if (hasCrashed && screenHidesRun(screen)) return <HeaderBar title="" hasLink={false} />;
  const withErrorBoundary = (content: ReactNode, fallback: ReactNode) => (
    <ErrorBoundary name={say.errors.part.screen} shows={screen}>
      <Suspense
        fallback={
          <>
            {fallback}
            {/* The Playwright driver waits until this marker element is gone. */}
            <span hidden data-screen-loading="" />
          </>
        }
      >
        {content}
      </Suspense>
    </ErrorBoundary>
  );
  if (screen.kind === 'hunt') return withErrorBoundary(<HuntScreen request={screen.request} />, null);
  if (screen.kind === 'course') return <CourseScreen />;
  if (screen.kind === 'claims')
    return withErrorBoundary(<Path screen={screen} />, <HeaderBar title="" hasLink={false} />);
  if (screen.kind === 'layouts') {
    const loadingHeader = <HeaderBar title={say.header.layouts} hasLink={false} />;
    return screen.request === 'address'
      ? loadingHeader
      : withErrorBoundary(<LayoutsScreen request={screen.request} />, loadingHeader);
  }
  if (screen.kind === 'builder')
    return screen.from === 'address' || !hasDocument ? (
      <BuilderOutline />
    ) : (
      withErrorBoundary(<BuilderScreen from={screen.from} />, <BuilderOutline />)
    );
  const rule = brokenRuleOf(screen);
  if (screen.kind === 'break')
    return withErrorBoundary(<BreakScreen key={screen.rule} rule={screen.rule} />, <HeaderBar />);
  return (
    <>
      {screen.kind === 'path' && withErrorBoundary(<Path screen={screen} />, <HeaderBar />)}
      {screen.kind === 'run' && <HeaderBar />}
      {screen.kind === 'run' && withErrorBoundary(hasLesson ? <LessonView /> : <RunView />, null)}
      {rule === null && !isFramed && (
        <ErrorBoundary name={say.dock.title} shows={screen}>
          <Dock />
        </ErrorBoundary>
      )}
    </>
  );
}

/** The screen that lists the lessons and stories. Closing the list without a choice shows the open run. */
function CourseScreen() {
  const { store } = usePage();
  useEffect(() => {
    store.setState({ dialog: 'stories' });
    const unsubscribe = store.subscribe(({ dialog, screen }) => {
      if (dialog === null && screen.kind === 'course') store.setState({ screen: RUN_SCREEN });
    });
    return unsubscribe;
  }, [store]);
  return <HeaderBar title={say.stories.title} hasLink={false} />;
}

/** A skeleton of the scenario builder, shown while its scenario and its code load. */
function BuilderOutline() {
  return (
    <>
      <HeaderBar title={say.header.builder} hasLink={false} />
      <main className="builder-outline" aria-label={say.header.builder} aria-busy="true">
        <p className="chart-voice">{say.app.loading}</p>
        <i />
        <i />
        <i />
        <i />
      </main>
    </>
  );
}

function CommandEditor() {
  const isEditing = useUi((state) => state.editing !== null);
  const formRequest = useUi((state) => state.asking);
  return (
    <ErrorBoundary name={say.errors.part.dialog} shows={formRequest ?? isEditing} floats>
      <Suspense fallback={null}>
        {isEditing && <EditCommand />}
        {formRequest !== null && <NewAction key={JSON.stringify(formRequest)} question={formRequest} />}
      </Suspense>
    </ErrorBoundary>
  );
}

/** The overlay that shows, while a file is dragged over the page, that it can be dropped. */
function DropHint() {
  const isDroppingFile = useUi((state) => state.dropping);
  if (!isDroppingFile) return null;
  return (
    <div className="pointer-events-none fixed inset-3 z-50 flex items-center justify-center rounded-2xl border-2 border-dashed border-accent bg-panel/85">
      <p className="chart-voice text-[22px]">{say.share.dropHere}</p>
    </div>
  );
}

function Dialogs() {
  // Prefetching must not compete with the download of the engine, or with a long seek.
  const isBusy = useUi((state) => state.frame === null || state.pendingSeek !== null);
  useEffect(() => {
    const stop = isBusy ? undefined : prefetchWhenIdle();
    return stop;
  }, [isBusy]);
  const { dialog, paletteOpen } = useUiFields('dialog', 'paletteOpen');
  const Dialog = dialog === null ? null : DIALOGS[dialog];
  return (
    <ErrorBoundary name={say.errors.part.dialog} shows={dialog ?? paletteOpen} floats>
      <Suspense fallback={null}>
        {paletteOpen && <Palette />}
        {Dialog !== null && <Dialog />}
      </Suspense>
    </ErrorBoundary>
  );
}
