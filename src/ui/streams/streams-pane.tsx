import { say } from '../strings/index.ts';
import { StageTabs } from '../widgets/stage-tabs.tsx';
import { StreamsBoard } from './streams-board.tsx';

export function StreamsPane() {
  return (
    <section
      aria-label={say.panes.streams}
      className="flex min-h-0 min-w-0 flex-1 flex-col px-[14px] pb-2 text-xs"
      data-view="streams"
    >
      <header className="flex min-h-2 shrink-0 items-center min-[1000px]:min-h-[38px]">
        <StageTabs />
      </header>
      <StreamsBoard />
    </section>
  );
}
