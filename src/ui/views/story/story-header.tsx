import { ChevronDown, Link2, Maximize, Share2 } from 'lucide-react';
import { usePage, useUi } from '../../state/context.ts';
import { say, tellStory } from '../../strings/index.ts';
import { toggleFullScreen } from '../../full-screen.ts';
import { InspectButton } from '../inspect/inspect-button.tsx';
import { Logo } from '../shell/logo.tsx';
import { LookSwitch } from '../shell/look-switch.tsx';

/** As little as a talk or a first visit needs: which story, the whole screen, everything else, and the link. */
export function StoryHeader({ title: given }: { title?: string }) {
  const page = usePage();
  const { title, ready } = useUi((state) => ({
    title: given ?? tellStory(state.doc?.id, state.title),
    ready: state.phase === 'ready',
  }));
  return (
    <header className="story-header flex h-[48px] shrink-0 items-center gap-2 border-b border-line bg-panel px-[14px] max-sm:gap-0 max-sm:px-2">
      <Logo />
      <span className="text-[16px] font-semibold tracking-tight max-sm:hidden">{say.app.name}</span>
      <h1 className="min-w-0">
        <button
          type="button"
          className="btn btn-ghost max-w-full px-2"
          onClick={() => page.store.setState({ dialog: 'stories' })}
          aria-haspopup="dialog"
        >
          <span className="truncate text-sm font-semibold">{title}</span>
          <ChevronDown size={14} className="shrink-0 text-ink-3" aria-hidden="true" />
        </button>
      </h1>
      <div className="ml-auto flex items-center gap-2 max-sm:gap-1">
        <LookSwitch />
        <InspectButton />
        <button type="button" className="btn max-md:hidden" title="F" onClick={() => void toggleFullScreen()}>
          <Maximize size={13} aria-hidden="true" />
          {say.story.fullScreen}
        </button>
        <button
          type="button"
          className="btn px-2 max-sm:hidden"
          aria-label={say.share.open}
          title={say.share.open}
          disabled={!ready}
          onClick={() => page.store.setState({ dialog: 'share' })}
        >
          <Share2 size={13} aria-hidden="true" />
        </button>
        <button type="button" className="btn btn-ink" disabled={!ready} onClick={() => void page.copyLink()}>
          <Link2 size={13} aria-hidden="true" />
          <span className="max-sm:sr-only">{say.header.copyLink}</span>
        </button>
      </div>
    </header>
  );
}
