import { useEffect, useRef, useState } from 'react';
import type { Tracks, TracksQuery } from '../../model/tracks.ts';
import { usePage } from '../state/context.ts';
import { isRunReady } from '../state/store.ts';
import type { UiState } from '../state/store.ts';

/** While the run grows or the range moves, the tracks are fetched at most this often, and less often if that is slow. */
const REFRESH_MS = 100;
const PAUSE_PER_QUERY_MS = 4;
/** An answer can also be slow because the engine was busy with a seek, which is no reason to wait long. */
const PAUSE_MAX_MS = 400;

interface Answer {
  readonly query: TracksQuery;
  readonly tracks: Tracks;
}

/**
 * Fetches the tracks for a query, and again whenever the run grows or changes. The previous answer stays until the next arrives, so a zoom
 * can redraw it at once. `query` must keep its identity while it is unchanged.
 */
export function useTracks(query: TracksQuery | null): { tracks: Tracks | null; isCurrent: boolean } {
  const page = usePage();
  const [answer, setAnswer] = useState<Answer | null>(null);
  const fetcher = useRef<(query: TracksQuery | null) => void>(null);
  useEffect(() => {
    const { store, controller } = page;
    let wanted: TracksQuery | null = null;
    let status: 'idle' | 'asking' | 'ended' = 'idle';
    let isStale = false;
    let timer: ReturnType<typeof setTimeout> | undefined;
    let nextMs = 0;
    const fetchNow = async () => {
      clearTimeout(timer);
      timer = undefined;
      const [asked, { scenario }, startMs] = [wanted, store.getState(), performance.now()];
      isStale = true;
      if (status !== 'idle' || asked === null || !isRunReady(store.getState())) return;
      [status, isStale] = ['asking', false];
      const tracks = await controller
        .ask((engine) => engine.tracks(asked))
        .catch((error: unknown) => {
          // The engine may refuse a query because it has begun to open another run.
          if (isRunReady(store.getState()) && store.getState().scenario === scenario) page.crashed(error);
          return null;
        });
      if (status !== 'asking') return;
      status = 'idle';
      nextMs = startMs + Math.max(REFRESH_MS, (1 + PAUSE_PER_QUERY_MS) * (performance.now() - startMs));
      if (tracks !== null) setAnswer({ query: asked, tracks });
      if (isStale) fetchSoon();
    };
    const fetchSoon = () => {
      timer ??= setTimeout(() => void fetchNow(), Math.min(PAUSE_MAX_MS, nextMs - performance.now()));
    };
    fetcher.current = (next) => {
      wanted = next;
      fetchSoon();
    };
    const unsubscribe = store.subscribe((state, before) => {
      if (hasHistoryChanged(state, before)) fetchSoon();
    });
    return () => {
      status = 'ended';
      clearTimeout(timer);
      unsubscribe();
    };
  }, [page]);
  useEffect(() => {
    fetcher.current?.(query);
  }, [query]);
  return { tracks: answer?.tracks ?? null, isCurrent: answer !== null && answer.query === query };
}

function hasHistoryChanged(state: UiState, before: UiState): boolean {
  const inputs = ['newest', 'marks', 'commands', 'scenario'] as const;
  // An edit of the past can be computed up to the same time as before, so the end of any seek counts too.
  const hasArrived = state.pendingSeek === null && before.pendingSeek !== null;
  return (
    hasArrived || isRunReady(state) !== isRunReady(before) || inputs.some((key) => state[key] !== before[key])
  );
}
