import { ChevronDown, Link2, PencilRuler, Share2 } from 'lucide-react';
import type { ReactNode } from 'react';
import { openBuilder } from '../state/navigate.ts';
import { usePage, useUi } from '../state/context.ts';
import { say, tellStory } from '../strings/index.ts';
import { HuntButton } from './hunt-button.tsx';
import { Logo } from './logo.tsx';

/** What the headers of both looks share: the way to the gallery on the left, and after `children`, the ways to pass a run on. */
export function HeaderBar({
  title: given,
  className = '',
  hasLink = true,
  children,
}: {
  title?: string | undefined;
  className?: string;
  /** False where the pane shows something other than the open run. */
  hasLink?: boolean;
  children: ReactNode;
}) {
  const page = usePage();
  const { title, ready } = useUi((state) => ({
    title: given ?? tellStory(state.scenario?.id, state.title),
    ready: state.phase === 'ready',
  }));
  const openGallery = () => page.store.setState({ dialog: 'stories' });
  return (
    <header
      className={`${className} flex h-[48px] shrink-0 items-center gap-2 border-b border-line bg-panel px-[14px] max-sm:gap-0 max-sm:px-2`}
    >
      <a
        href="#/"
        className="flex shrink-0 items-center gap-2 rounded-md font-semibold"
        aria-label={say.app.home}
        onClick={(event) => {
          event.preventDefault();
          openGallery();
        }}
      >
        <Logo />
        <span className="text-[16px] tracking-tight max-sm:hidden">{say.app.name}</span>
      </a>
      <h1 className="min-w-0">
        <button
          type="button"
          className="btn btn-ghost max-w-full px-2"
          onClick={openGallery}
          aria-haspopup="dialog"
        >
          <span className="truncate text-sm font-semibold">{title}</span>
          <ChevronDown size={14} className="shrink-0 text-ink-3" aria-hidden="true" />
        </button>
      </h1>
      <div className="ml-auto flex items-center gap-2 max-sm:gap-1">
        {children}
        {hasLink && (
          <>
            <button
              type="button"
              className="btn btn-ghost px-[6px] max-md:hidden"
              aria-label={say.header.editScenario}
              title={say.header.editScenario}
              disabled={!ready}
              onClick={() => openBuilder(page.store, 'open-run')}
            >
              <PencilRuler size={16} />
            </button>
            <HuntButton />
            <button
              type="button"
              className="btn btn-ghost px-[6px] max-sm:hidden"
              aria-label={say.share.open}
              title={say.share.open}
              aria-haspopup="dialog"
              disabled={!ready}
              onClick={() => page.store.setState({ dialog: 'share' })}
            >
              <Share2 size={16} />
            </button>
            <button
              type="button"
              className="btn btn-ink"
              disabled={!ready}
              onClick={() => void page.copyLink()}
            >
              <Link2 size={14} aria-hidden="true" />
              <span className="max-sm:sr-only">{say.header.copyLink}</span>
            </button>
          </>
        )}
      </div>
    </header>
  );
}
