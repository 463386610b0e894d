import { PencilLine } from 'lucide-react';
import { memo, Suspense } from 'react';
import { formatMoment } from '../../model/time.ts';
import type { SimTime } from '../../model/time.ts';
import { isImported } from '../../scenario/document/imported.ts';
import { splitTerms } from '../glossary/split.ts';
import { usePage, useUi } from '../state/context.ts';
import type { UiState } from '../state/store.ts';
import { plainOf } from '../narration/markup.ts';
import type { Narrative } from '../narration/narrate.ts';
import { holdsUntil } from '../narration/script.ts';
import { say, tellStory } from '../strings/index.ts';
import { late } from '../widgets/late.ts';
import { PaceBadge } from './pace-badge.tsx';
import { useNarrative, useShown } from './use-narrative.ts';
import { Said } from '../glossary/term.tsx';

// Reading an action takes its schema, which the first picture does without.
const TryNext = late(async () => (await import('./try-next.tsx')).TryNext);

/**
 * One sentence about what just happened, and one thing to try. Once the run is no longer the one that the story's captions were
 * written for, the trace tells it.
 */
export function Caption() {
  const narrative = useNarrative(useShown());
  const told = useUi((now) => toldIn(now, narrative));
  return <Told {...told} />;
}

/** Rendered only when its words change, and not with every frame that is shown. */
const Told = memo(function Told({ caption, tryNext, at }: ReturnType<typeof toldIn>) {
  const { store } = usePage();
  const { scenario, run, playing, loading, working } = useUi((state) => ({
    scenario: state.scenario,
    run: state.shown?.run ?? 'running',
    playing: state.playing,
    loading: state.phase === 'loading',
    working: state.working,
  }));
  const words = loading
    ? say.app.loading
    : caption !== ''
      ? caption
      : tellStory(scenario?.id, scenario?.shows ?? '');
  return (
    <div className="flex min-h-[44px] items-center gap-x-4 gap-y-1 px-[14px] pt-[7px] pb-[3px] max-sm:flex-wrap max-sm:gap-x-1 sm:min-h-[50px]">
      <p
        aria-live="polite"
        data-caption=""
        className="chart-voice max-w-[1080px] flex-1 text-[16px] leading-[20px] text-pretty text-ink max-sm:basis-full sm:line-clamp-2"
      >
        {at !== null && caption !== '' && (
          <span className="num mr-2 text-2xs text-ink-3 not-italic">{formatMoment(at)}</span>
        )}
        <Said pieces={splitTerms(words)} />
        {!playing && run === 'ended' && <span className="text-ink-3"> {say.timeline.ended}</span>}
        {run === 'violated' && <span className="text-bad"> {say.timeline.violated}</span>}
      </p>
      {scenario !== null && !loading && (
        <div className="flex shrink-0 items-center gap-1">
          {/* Where the past is changed, seconds of a large run may have to be judged again. */}
          <span aria-live="polite" data-working="" className="text-2xs text-ink-3 not-empty:mr-1">
            {working && say.app.working}
          </span>
          <PaceBadge config={scenario.config} />
          <button
            type="button"
            className="btn btn-ghost h-6 px-[5px] text-ink-3"
            aria-label={say.timeline.tell}
            title={`${say.timeline.tell} (E)`}
            aria-haspopup="dialog"
            onClick={() => store.setState({ dialog: 'author' })}
          >
            <PencilLine size={13} />
          </button>
        </div>
      )}
      {tryNext !== '' && (
        <Suspense fallback={null}>
          <TryNext text={tryNext} />
        </Suspense>
      )}
    </div>
  );
});

/** The story's own caption as long as it holds, else the newest that the trace gives. */
function toldIn(
  { caption, tryNext, marks, scenario, original, commands, shownAt, ownCaption }: UiState,
  narrative: Narrative,
): { caption: string; tryNext: string; at: SimTime | null } {
  if (ownCaption !== null) return { caption: plainOf(ownCaption), tryNext: '', at: null };
  if (isImported(scenario)) return { caption: plainOf(narrative.words), tryNext: '', at: null };
  const until = scenario === null || original === null ? Infinity : holdsUntil(original, scenario, commands);
  const at = marks.findLast((mark) => mark.kind === 'caption' && mark.says === caption)?.at ?? null;
  if (shownAt < until || (at === 0 && until === 0))
    return { caption: tellStory(scenario?.id, caption), tryNext, at };
  return { caption: plainOf(narrative.words), tryNext: '', at: narrative.at };
}
