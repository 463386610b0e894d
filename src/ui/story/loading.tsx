import type { SimTime } from '../../model/time.ts';
import { formatTimeToMs } from '../../model/time.ts';
import { usePage, useUi } from '../state/context.ts';
import { secondsWithTenths } from '../strings/format.ts';
import { say, translateStory } from '../strings/index.ts';
import { Progress, useLasting } from '../widgets/progress.tsx';

/** A loading message that replaces the story's sentence: a run is being opened, or a seek or an edit takes long. */
export interface LoadingState {
  readonly kind: 'opening' | 'seeking';
  readonly words: string;
  /** The simulated time to reach; null if there is no progress to show. */
  readonly to: SimTime | null;
}

export function useLoadingState(): LoadingState | null {
  const { scenario, isOpening, seekTo, working } = useUi((state) => ({
    scenario: state.scenario,
    isOpening: state.shown === null,
    seekTo: state.pendingSeek?.to ?? null,
    // Show no busy indicator during "Run until", which displays its own progress.
    working: state.working && state.waiting === null,
  }));
  const isSlowSeek = useLasting(seekTo !== null);
  if (scenario === null) return { kind: 'opening', words: say.app.loading, to: null };
  if (isOpening) {
    const to = seekTo ?? 0;
    // A title is user text, so its `]` must not close the markup that the title is put into.
    const title = translateStory(scenario.id, scenario.title).replaceAll(']', '］');
    return to === 0
      ? { kind: 'opening', words: say.waiting.starting(title), to: null }
      : { kind: 'opening', words: say.waiting.opening(title, secondsWithTenths(to)), to };
  }
  if (isSlowSeek && seekTo !== null)
    return { kind: 'seeking', words: say.waiting.seeking(secondsWithTenths(seekTo)), to: seekTo };
  return working ? { kind: 'seeking', words: say.app.working, to: null } : null;
}

/** The progress bar shown while a run is opened or a seek is computed. It replaces the steps under the sentence, so it covers nothing. */
export function LoadingProgressBar({ wait: { kind, to } }: { wait: LoadingState }) {
  const { controller } = usePage();
  const at = useUi((state) => state.pendingSeek?.at ?? 0);
  const words = say.waiting;
  if (to === null)
    return <div className="story-progress" data-working={kind === 'seeking' ? '' : undefined} />;
  return (
    <div className="story-progress">
      <Progress
        done={at}
        total={to}
        label={words.progress(formatTimeToMs(to))}
        cancelLabel={kind === 'opening' ? words.fromStart : words.stop}
        onCancel={() => (kind === 'opening' ? void controller.playFrom(0) : controller.stop())}
      >
        <b>{secondsWithTenths(at)}</b> {words.of(secondsWithTenths(to))}
      </Progress>
    </div>
  );
}
