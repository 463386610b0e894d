import type { ChangefeedRow, Frame } from '../../model/frame.ts';
import { withStageNames } from '../../model/log.ts';
import { formatMoment } from '../../model/time.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { spanWaitsAfterUs } from '../base/timestamps.ts';
import { stepWords } from '../state/command-words.ts';
import { age } from '../strings/format.ts';
import { deliveryOf, lagUsOf } from '../base/lookup.ts';
import { zoneNameIn } from '../base/zone-name.ts';
import { usePage, useUi } from '../state/context.ts';
import { commandBehind, rootOf, stepsOf } from '../narration/lag-cause.ts';
import type { LagRoot, LagStep } from '../narration/lag-cause.ts';
import { isNotIn } from '../narration/script.ts';
import { ddlHolding } from '../narration/situation.ts';
import { say, tell } from '../strings/index.ts';

/** Why the changefeed lags, in a sentence. Below it, each step leads to its thing, and the last to the action behind it all. */
export function Blame({ frame, changefeed }: { frame: Frame; changefeed: ChangefeedRow }) {
  const { controller } = usePage();
  const { commands, original, usualUs } = useUi((state) => ({
    commands: state.commands,
    original: state.original,
    usualUs: state.scenario === null ? 0 : usualLagUs(state.scenario),
  }));
  const chain = stepsOf(frame, changefeed);
  const root = rootOf(frame, chain);
  // Something always comes last, also in a healthy changefeed. A process of the chain that is down or hindered is named at any lag.
  const isUsual = root === null && (lagUsOf(frame, changefeed.id) ?? Infinity) < usualUs;
  const steps = isUsual ? [] : chain;
  const cause =
    root === null
      ? undefined
      : commandBehind(
          root,
          commands.filter(({ at }) => at <= frame.at),
        );
  const isMine = isNotIn(original?.commands ?? []);
  const last = steps.at(-1)?.says;
  // A Region without a leader waits for an election, not for the store that it lost.
  const isElecting = last?.[0] === 'held.region-without-leader';
  const sentence =
    root === null || isElecting ? sentenceOf(frame, changefeed, steps) : rootSentence(frame, root);
  return (
    <section data-blame="" aria-label={say.inspector.cause}>
      <p className="chart-voice text-[17px] leading-[21px]">{withStageNames(sentence)}</p>
      <p className="mt-1 grid grid-cols-[auto_1fr] items-baseline gap-x-2 text-xs text-ink-2">
        {steps.map(({ says, ref }, index) => (
          <Step
            key={`${index}/${says[0]}`}
            words={withStageNames(tell(says))}
            onClick={() => controller.select(ref)}
          />
        ))}
        {cause !== undefined && (
          <Step
            words={`${say.lane[isMine(cause) ? 'byYou' : 'byStory'](formatMoment(cause.at))}: ${withStageNames(stepWords(cause, commands))}`}
            onClick={() => {
              controller.pause();
              void controller.seek(cause.at);
            }}
          />
        )}
      </p>
    </section>
  );
}

/** A span may be almost waiting, and the owner hears of it up to two turns later. */
function usualLagUs(scenario: ScenarioDoc): number {
  return spanWaitsAfterUs(scenario) + 2 * scenario.config.cdc.minTsIntervalUs;
}

function Step({ words, onClick }: { words: string; onClick: () => void }) {
  return (
    <>
      <span aria-hidden="true">→</span>
      <button
        type="button"
        className="min-h-6 text-left underline decoration-dotted hover:text-ink"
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

function sentenceOf(frame: Frame, changefeed: ChangefeedRow, steps: readonly LagStep[]): string {
  const ddl = steps.length === 0 ? null : ddlHolding(frame, changefeed);
  if (ddl !== null) return say.lane.holds(ddl);
  const cause = steps.at(-1)?.says;
  if (cause !== undefined) return say.lane[steps.length === 1 ? 'alone' : 'holds'](tell(cause));
  const { lagMs = null, starting = true } = deliveryOf(frame, changefeed.id) ?? {};
  return lagMs === null || starting ? say.lane.noCheckpoint : say.lane.calm(age(lagMs));
}
