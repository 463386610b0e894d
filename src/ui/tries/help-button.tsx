import { useMemo, useState } from 'react';
import { currentWaitsOf, waitNeedsUserAction } from '../../model/cause.ts';
import type { Frame } from '../../model/frame.ts';
import type { Outcome } from '../../model/outcome.ts';
import { US_PER_MS } from '../../model/time.ts';
import { isBetweenFlaps, isFaultOrRepair } from '../../scenario/actions/inverse.ts';
import { isWhatIf } from '../base/tool-keys.ts';
import { usePage, useUi } from '../state/context.ts';
import { showWhatIf } from '../state/tools.ts';
import { isTradeOffPlotAvailable } from '../state/trade-off.ts';
import { say } from '../strings/index.ts';
import { Button } from '../widgets/controls.tsx';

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

/** True if a fault, a stopped process or a raised load is in force. Any of them can degrade a run even while nothing visibly waits. */
function hasFault({ faults, processes, load }: Frame): boolean {
  const isStopped = processes.some(({ health, kind }) => health !== 'up' && kind !== 'recovery-tool');
  return faults.length > 0 || isStopped || load.times > 1;
}

/** True while `condition` holds, and for `LINGER_MS` of simulated time afterwards. */
function useLingering(condition: boolean, atMs: number): boolean {
  const [heldAtMs, setHeldAtMs] = useState(-Infinity);
  if (condition && heldAtMs !== atMs) setHeldAtMs(atMs);
  return atMs >= heldAtMs && atMs <= heldAtMs + LINGER_MS;
}

/**
 * The main view's button for the What if? tab. While something waits or is broken, it reads "What would help?", and searches for remedies
 * at once. It is highlighted only while something waits. It is hidden in a lesson, and while it would only open the tab that is already open.
 */
export function WhatIfButton() {
  const page = usePage();
  const { atMs, waits, isWaiting, isOffered, isOpen, canHelp } = useUi((state) => {
    const { shown, lesson, embed, tradeOff, tool, history, pendingSeek } = state;
    return {
      atMs: shown?.outcome.atMs ?? -1,
      waits: shown !== null && (hasFault(shown) || hasWait(shown.outcome)),
      isWaiting: shown !== null && hasWait(shown.outcome),
      isOffered: lesson?.isOpen !== true && (embed === null || isTradeOffPlotAvailable(state)),
      isOpen: isWhatIf(tool),
      canHelp:
        pendingSeek === null && embed === null && tradeOff === null && !(tool === 'tries' && history?.tries),
    };
  });
  const lingers = useLingering(waits, atMs);
  const isUrgent = useLingering(isWaiting, atMs);
  const commands = useUi((state) => state.commands);
  const flaps = useMemo(() => commands.filter(isFaultOrRepair), [commands]);
  const isWrong = canHelp && (lingers || isBetweenFlaps(flaps, atMs * US_PER_MS));
  if (!isOffered || (isOpen && !isWrong)) return null;
  const ask = async () => {
    // Start a spare engine and return it to the pool at once, so that its worker boots while the search for remedies is being prepared.
    page.startSpareEngine(new AbortController().signal).close();
    await (await import('./help.ts')).askWhatWouldHelp(page);
  };
  return (
    <Button
      className="story-help"
      data-wrong={isWrong || undefined}
      data-urgent={(isWrong && isUrgent) || undefined}
      onClick={() => (isWrong ? void ask() : showWhatIf(page.controller))}
    >
      {isWrong ? say.timeline.help : say.dock.whatIf}
    </Button>
  );
}
