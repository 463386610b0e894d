import type { StoreRow } from '../../model/frame.ts';
import { physicalMs, TS_ZERO, type Ts } from '../../model/ts.ts';
import type { Rect } from '../base/geometry.ts';
import { regionsById } from '../base/lookup.ts';
import { refTo } from '../base/refs.ts';
import { firstTextThatFits, labelFont, textWidth } from '../base/text-width.ts';
import { lessonIfOpen } from '../state/lesson.ts';
import { briefDuration, formatCount } from '../strings/format.ts';
import { say } from '../strings/index.ts';
import { InlineRepairButton } from './inline-repair-button.tsx';
import { rectStyle } from './stage-button.tsx';
import type { StageRowProps } from './stage-button.tsx';
import { tooltipProps } from './stage-tooltip.tsx';
import { fittingTsForm } from './timestamp-form.ts';

/** The most batches of cached timestamps that are drawn. */
const BATCHES_MAX = 3;
/** The width of the drawn batches with the gap after them, in em. `stage.css` draws them. */
const BATCHES_EM = 1.55;

type ClockProps = StageRowProps & { readonly row: StoreRow; readonly box: Rect };

/**
 * Shows the timestamp that a store would issue next and, in `kindBox`, where it comes from. A stopped store shows its state instead, with a
 * button to bring it back.
 */
export function StoreClock({ kindBox, ...props }: ClockProps & { kindBox: Rect | null }) {
  const { row, box, layout, scenario, narrative, isMarked } = props;
  if (row.health !== 'up') return <StoppedState {...props} />;
  if (row.isOutOfTimestamps === true) return <StateLabel box={box} text={say.story.stage.noTimestamps} />;
  if (row.clockTs === TS_ZERO) return <span className="stage-clock" style={rectStyle(box)} />;
  const { generation } = scenario.config.causalTs;
  const words = say.story.clocks;
  const tooltip = tooltipProps(words.of[generation](say.map.storeName(row.id)), words.explained[generation]);
  const isNewLeader = isMarked && narrative.highlights.transfer?.to === row.id;
  const Kind = generation === 'hlc' ? HybridClockLabel : TimestampCache;
  return (
    <>
      {kindBox !== null && (
        <span className="stage-clock-kind" style={rectStyle(kindBox)} {...tooltip}>
          <Kind {...props} box={kindBox} />
        </span>
      )}
      <span className="stage-clock" data-lit={isNewLeader || undefined} style={rectStyle(box)} {...tooltip}>
        {readingOf(row.clockTs, generation === 'hlc' ? 10 : 100, box.w, layout)}
      </span>
    </>
  );
}

/** Formats a clock's value as fully as `width` allows. Without room for the short form, only the milliseconds are shown. */
function readingOf(ts: Ts, usualLogical: number, width: number, layout: StageRowProps['layout']): string {
  const font = labelFont(layout.isCrowded || layout.isCompact ? 12 : 14, layout.unit, 500);
  return fittingTsForm(ts, usualLogical, width, font)?.(ts) ?? formatCount(physicalMs(ts));
}

/** Labels a hybrid logical clock, with the jump that led to its present value, or the fact that a new leader has passed its Region's max ts. */
function HybridClockLabel({ row, box, frame, layout, narrative, isMarked }: ClockProps) {
  const words = say.story.clocks;
  const fits = (text: string) => textWidth(text, labelFont(12, layout.unit, 600)) <= box.w + 2;
  if (!fits(words.short.hlc)) return null;
  const { transfer } = narrative.highlights;
  const region =
    isMarked && transfer?.to === row.id ? regionsById(frame.regions).get(transfer.region) : undefined;
  if (region?.leader === row.id && row.clockTs > region.maxTs && fits(words.pastMaxTs))
    return <b data-lit="">{words.pastMaxTs}</b>;
  const { lifted, clockTs } = row;
  if (lifted === undefined || lifted.from === TS_ZERO || physicalMs(lifted.to) !== physicalMs(clockTs))
    return <b>{words.short.hlc}</b>;
  const jump = `↑${briefDuration((physicalMs(lifted.to) - physicalMs(lifted.from)) * 1_000)}`;
  return (
    <>
      <b>{words.short.hlc}</b>
      {fits(`${words.short.hlc} ${jump}`) && <mark key={lifted.to}>{jump}</mark>}
    </>
  );
}

/** Draws a store's cached timestamps as a row of batches. They are hollow while a new leader waits for the flush. */
function TimestampCache({ row, box, frame, layout, scenario, state, narrative, isMarked }: ClockProps) {
  const words = say.story.clocks;
  const { cache, batchMin } = scenario.config.causalTs;
  const font = labelFont(12, layout.unit);
  const textW = box.w - BATCHES_EM * font.px;
  if (!cache || textW < 0) return null;
  const isFlushing = frame.peers.some(({ store, note }) => store === row.id && note === 'syncing-ts');
  const hasFlushed =
    isMarked &&
    narrative.highlights.transfer?.to === row.id &&
    narrative.steps.some(
      (step) => step.words === say.story.steps.freshTimestamps && step.at !== null && step.at <= state.cursor,
    );
  const batches = isFlushing ? 0 : Math.ceil(row.tsCached / batchMin);
  const flush = (isFlushing && words.flushing) || (hasFlushed && words.flushed);
  return (
    <>
      <span className="stage-batches" data-lit={flush === false ? undefined : ''}>
        {Array.from({ length: BATCHES_MAX }, (_, index) => (
          <i key={index} data-full={index < batches || undefined} />
        ))}
      </span>
      {flush === false ? (
        firstTextThatFits([words.cached(row.tsCached), String(row.tsCached)], font, textW)
      ) : (
        <b data-lit="">{firstTextThatFits([flush], font, textW)}</b>
      )}
    </>
  );
}

function StateLabel({ box, text }: { box: Rect; text: string }) {
  return (
    <span className="stage-clock" data-lit="" data-words="" style={rectStyle(box)}>
      {text}
    </span>
  );
}

function StoppedState({ row, box, frame, layout, state }: ClockProps) {
  const words = say.story.stage;
  const isDown = row.health === 'down';
  const health = isDown ? words.health.down : words.health.paused;
  const isGone = row.diskLost || row.service === 'Tombstone' || frame.recovery !== null;
  // A store that is permanently lost, or is drawn in a lesson, gets no restart button.
  if (isGone || lessonIfOpen(state) !== null)
    return <StateLabel box={box} text={isGone ? words.gone : health} />;
  const verb = isDown ? words.restart : words.resume;
  const font = labelFont(12.5, layout.unit, 600);
  return (
    <InlineRepairButton
      target={refTo.store(row.id)}
      frame={frame}
      words={firstTextThatFits([`✕ ${health} · ${verb}`], font, box.w - 1.6 * font.px) ?? verb}
      name={say.story.mend(verb, say.map.storeName(row.id))}
      action={{ do: isDown ? 'restart' : 'resume', process: row.process }}
      box={box}
    />
  );
}
