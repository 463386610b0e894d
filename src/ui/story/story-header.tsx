import { Maximize } from 'lucide-react';
import type { ReactNode } from 'react';
import { toggleFullScreen } from '../base/full-screen.ts';
import { say } from '../strings/index.ts';
import { PasteButton } from '../widgets/paste-button.tsx';
import { HeaderBar } from '../widgets/header-bar.tsx';
import { LookSwitch } from '../widgets/look-switch.tsx';

/** As little as a talk or a first visit needs. */
export function StoryHeader({ title, children }: { title?: string; children?: ReactNode }) {
  return (
    <HeaderBar title={title} className="story-header">
      {children}
      <LookSwitch />
      <PasteButton />
      <button type="button" className="btn max-md:hidden" title="F" onClick={() => void toggleFullScreen()}>
        <Maximize size={13} aria-hidden="true" />
        {say.story.fullScreen}
      </button>
    </HeaderBar>
  );
}
