import type { ChangefeedRow, Frame } from '../../../model/frame.ts';
import { formatMoment } from '../../../model/time.ts';
import { age } from '../../strings/format.ts';
import type { Rect } from '../../base/geometry.ts';
import { deliveryOf, lagUsOf } from '../../base/lookup.ts';
import { zoneNameIn } from '../../base/zone-name.ts';
import { usePage, useUi } from '../../state/context.ts';
import { commandBehind, rootOf, stepsOf } from '../../narration/lag-cause.ts';
import type { LagRoot, LagStep } from '../../narration/lag-cause.ts';
import { isNotIn } from '../../narration/script.ts';
import { ddlHolding } from '../../narration/situation.ts';
import { say, tell } from '../../strings/index.ts';
import { place } from './card.tsx';

/**
 * Something always comes last, also in a healthy changefeed. It is to blame only when the lag is more
 * than the second between two resolved ts, the scan before and the way downstream take.
 */
const USUAL_LAG_US = 2_000_000;

/** Why the changefeed lags, in a sentence. Below it, each step leads to its thing, and the last to the action behind it all. */
export function Blame({
  frame,
  box,
  changefeed,
}: {
  frame: Frame;
  box: Rect;
  changefeed: ChangefeedRow | undefined;
}) {
  const { controller, store } = usePage();
  const { commands, original } = useUi((state) => ({ commands: state.commands, original: state.original }));
  if (frame.captures.length === 0) return null;
  const chain = changefeed === undefined ? [] : stepsOf(frame, changefeed);
  const root = changefeed === undefined ? null : rootOf(frame, chain);
  // A process of the chain that is down or hindered is named at any lag.
  const isUsual = root === null && (lagUsOf(frame, changefeed?.id) ?? Infinity) < USUAL_LAG_US;
  const steps = isUsual ? [] : chain;
  const cause =
    root === null
      ? undefined
      : commandBehind(
          root,
          commands.filter(({ at }) => at <= frame.at),
        );
  const isMine = isNotIn(original?.commands ?? []);
  const sentence = root === null ? sentenceOf(frame, changefeed, steps) : rootSentence(frame, root);
  return (
    <div data-blame="" className="absolute flex flex-col justify-center overflow-hidden" style={place(box)}>
      <p
        className="chart-voice truncate text-[15px] leading-[20px] text-ink max-[599px]:line-clamp-2 max-[599px]:whitespace-normal"
        title={sentence}
      >
        {sentence}
      </p>
      <p className="flex h-6 items-center gap-1 text-2xs text-ink-2">
        {steps.map(({ says, ref }, index) => (
          <Step
            key={`${index}/${says[0]}`}
            words={tell(says)}
            onClick={() => {
              controller.select(ref);
              store.setState({ panel: 'inspector' });
            }}
          />
        ))}
        {cause !== undefined && (
          <Step
            words={say.lane[isMine(cause) ? 'byYou' : 'byStory'](formatMoment(cause.at))}
            onClick={() => {
              controller.pause();
              void controller.seek(cause.at);
            }}
          />
        )}
      </p>
    </div>
  );
}

function Step({ words, onClick }: { words: string; onClick: () => void }) {
  return (
    <>
      <span aria-hidden="true">→</span>
      <button
        type="button"
        title={words}
        className="h-6 min-w-6 truncate underline decoration-dotted hover:text-ink"
        onClick={onClick}
      >
        {words}
      </button>
    </>
  );
}

function rootSentence({ azs: zones, captures }: Frame, { process, fault }: LagRoot): string {
  const isOwner = captures.some((capture) => capture.owner && capture.process === process.id);
  const who = isOwner ? say.lane.ownerCapture : process.id;
  if (fault === null) return say.lane[process.health === 'down' ? 'waitsForDown' : 'waitsForPaused'](who);
  if (fault.says[0] !== 'fault.zone-cut-off') return say.lane.holds(tell(fault.says));
  return say.lane.inCutZone(zoneNameIn({ azs: zones }, process.az), who);
}

function sentenceOf(frame: Frame, changefeed: ChangefeedRow | undefined, steps: readonly LagStep[]): string {
  if (changefeed === undefined) return say.lane.noCapture;
  const ddl = steps.length === 0 ? null : ddlHolding(frame, changefeed);
  if (ddl !== null) return say.lane.holds(ddl);
  const cause = steps.at(-1)?.says;
  if (cause !== undefined) return say.lane[steps.length === 1 ? 'alone' : 'holds'](tell(cause));
  const { lagMs = null, starting = true } = deliveryOf(frame, changefeed.id) ?? {};
  return lagMs === null || starting ? say.lane.noCheckpoint : say.lane.calm(age(lagMs));
}
