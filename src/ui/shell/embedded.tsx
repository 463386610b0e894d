import { usePage, useUi } from '../state/context.ts';
import type { EmbedPane } from '../state/panes.ts';
import { say } from '../strings/index.ts';
import { Guard } from '../widgets/guard.tsx';
import { Logo } from '../widgets/logo.tsx';
import { Banner, Crash, LinkNote, Toasts } from './notices.tsx';
import { StoryView } from '../story/story-view.tsx';
import { TimelinePane } from '../transport/timeline-pane.tsx';
import { Pane } from '../instruments/pane.tsx';
import { RunBadge } from '../widgets/outcome-badge.tsx';

/** One pane and its timeline, inside another page. */
export function Embedded({ pane }: { pane: EmbedPane }) {
  const page = usePage();
  return (
    <>
      <div className="flex h-full min-h-0 flex-col">
        <EmbedHeader />
        <Banner />
        <LinkNote />
        <Guard page={page}>
          {pane === 'story' ? (
            <StoryView />
          ) : (
            <>
              <main className="flex min-h-0 flex-1 flex-col">
                <Pane id={pane} />
              </main>
              <TimelinePane />
            </>
          )}
        </Guard>
      </div>
      <Toasts />
      <Crash />
    </>
  );
}

function EmbedHeader() {
  const page = usePage();
  const title = useUi((state) => state.title);
  return (
    <header className="flex h-[36px] shrink-0 items-center gap-2 border-b border-line bg-panel px-[14px]">
      <Logo size={18} />
      <h1 className="mr-auto min-w-0 truncate text-sm font-semibold">{title}</h1>
      <RunBadge inHeader />
      <button
        type="button"
        className="btn btn-ghost h-7 text-2xs"
        onClick={() =>
          void page.link().then((link) => {
            if (link.ok) window.open(link.value, '_blank', 'noopener');
          })
        }
      >
        {say.share.openHere}
      </button>
    </header>
  );
}
