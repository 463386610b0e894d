import type { CaptureRow, Frame } from '../../model/frame.ts';
import { say } from '../strings/index.ts';

/**
 * Returns why a running capture has no span of the changefeed, the longest text first. The owner moves spans only from a capture that has
 * more than its share, rounded up. Empty where something else on the stage says why.
 */
export function idleCaptureLabels(frame: Frame, capture: CaptureRow, changefeed: string | null): string[] {
  const words = say.idleCapture;
  const isWorking = ({ health, drained, capture: id }: CaptureRow) =>
    health === 'up' && !drained && id !== '';
  if (!isWorking(capture) || frame.recovery !== null) return [];
  if (capture.spans.length > 0) return [words.elsewhere];
  const row = frame.changefeeds.find(({ id }) => id === changefeed);
  if (row === undefined || row.spans.length === 0) {
    const isRunning = frame.outcome.delivery.some(
      ({ kind, state }) => kind === 'changefeed' && (state === 'following' || state === 'behind'),
    );
    return isRunning || frame.outcome.delivery.length === 0 ? [] : [words.noSpans];
  }
  const { spans } = row;
  const workingCaptures = frame.captures.filter(isWorking);
  const spansPerCapture = Math.ceil(spans.length / workingCaptures.length);
  const counts = workingCaptures.map(
    (each) => spans.filter(({ primary }) => primary === each.capture).length,
  );
  const isBalanced =
    counts.reduce((sum, count) => sum + count) === spans.length &&
    counts.every((count) => count <= spansPerCapture) &&
    spans.every(({ state }) => state === 'Replicating');
  return isBalanced ? [words.balanced(spans.length, spansPerCapture), words.brief] : [words.due];
}
