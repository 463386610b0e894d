import { LifeBuoy } from 'lucide-react';
import { useState } from 'react';
import { currentWaitsOf, waitNeedsUserAction } from '../../model/cause.ts';
import type { Outcome } from '../../model/outcome.ts';
import { usePage, useUi } from '../state/context.ts';
import { say } from '../strings/index.ts';

/** A wait that ends by itself is not worth asking about before it has lasted this long. */
const WAIT_MIN_MS = 300;
/** Causes come and go, so the button stays for this long after the last one. */
const LINGER_MS = 1_000;

function hasWait(outcome: Outcome): boolean {
  return currentWaitsOf(outcome).some(
    ({ what, cause }) =>
      what[0] !== 'waiter.command' &&
      (waitNeedsUserAction(cause) || outcome.atMs - cause.sinceMs >= WAIT_MIN_MS),
  );
}

/** What would help?, while something waits. It is not offered in a lesson or an embed, nor for a moment whose tries are shown. */
export function HelpButton() {
  const page = usePage();
  const { atMs, waits, isWanted } = useUi(
    ({ shown, lesson, embed, tradeOff, tool, history, pendingSeek }) => ({
      atMs: shown?.outcome.atMs ?? -1,
      waits: shown !== null && hasWait(shown.outcome),
      isWanted:
        pendingSeek === null &&
        lesson?.isOpen !== true &&
        embed === null &&
        tradeOff === null &&
        !(tool === 'tries' && history?.tries),
    }),
  );
  const [waitedAtMs, setWaitedAtMs] = useState(-Infinity);
  if (waits && waitedAtMs !== atMs) setWaitedAtMs(atMs);
  if (!isWanted || atMs < waitedAtMs || atMs > waitedAtMs + LINGER_MS) return null;
  const ask = async () => {
    // A returned engine rests in the pool, so its worker starts while the page prepares the tries.
    page.startSpareEngine(new AbortController().signal).close();
    await (await import('./help.ts')).askWhatWouldHelp(page);
  };
  return (
    <button
      type="button"
      className="btn story-help max-[700px]:px-[5px]"
      aria-label={say.timeline.help}
      onClick={() => void ask()}
    >
      <LifeBuoy size={13} aria-hidden="true" className="min-[701px]:hidden" />
      <span className="max-[700px]:hidden">{say.timeline.help}</span>
    </button>
  );
}
