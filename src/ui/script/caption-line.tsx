import { Trash2 } from 'lucide-react';
import { formatMoment, parseDuration } from '../../model/time.ts';
import type { Beat } from '../../scenario/document/document.ts';
import { LIMITS } from '../../scenario/document/limits.ts';
import { asLine } from '../base/server-name.ts';
import { momentOf } from '../state/authoring.ts';
import { buttonWords } from '../state/command-words.ts';
import { useUi } from '../state/context.ts';
import { say } from '../strings/index.ts';
import { useRealIds } from '../widgets/use-ids.ts';
import { PointsField } from './points-field.tsx';

/** A caption being written: its moment is text until it is applied. */
export interface Line {
  readonly beat: Beat;
  readonly moment: string;
}

const compact = (us: number): string => formatMoment(us).replace(/\s/g, '');
export const lineOf = (beat: Beat): Line => ({ beat, moment: 'at' in beat.on ? compact(beat.on.at) : '' });

/** Edits one caption. `next` is the one that its button leads to. */
export function CaptionLine({
  line,
  next,
  number,
  change,
  remove,
}: {
  line: Line;
  next: Beat | undefined;
  number: number;
  change: (line: Line) => void;
  remove: () => void;
}) {
  const { beat, moment } = line;
  const { on } = beat;
  const { points, ...unpointed } = beat;
  const withIds = useRealIds();
  const commands = useUi((state) => state.commands);
  const marks = useUi((state) => state.marks);
  const known = momentOf(beat, marks);
  const nextAt = next === undefined ? null : momentOf(next, marks);
  const toNext =
    known === null || nextAt === null ? '' : asLine(withIds(buttonWords(commands, known, nextAt)));
  return (
    <li className="flex items-start gap-3 border-t border-hairline py-2 max-sm:flex-wrap max-sm:justify-between max-sm:gap-1">
      <div className="flex w-[168px] shrink-0 flex-col gap-1 max-sm:w-[240px]">
        {'at' in on ? (
          <input
            value={moment}
            aria-label={say.author.at(number)}
            onChange={(event) => change({ ...line, moment: event.target.value })}
            className="field num w-[110px] text-2xs"
            spellCheck={false}
            autoComplete="off"
          />
        ) : (
          <>
            <span className="num text-2xs leading-[15px] break-words">
              {say.author.bound(
                on.kind,
                on.nth,
                `${on.region === undefined ? '' : say.author.ofRegion(on.region)}${on.process === undefined ? '' : say.author.ofProcess(on.process)}`,
              )}
            </span>
            <span className="num text-2xs text-ink-3">
              {known === null ? say.author.notYet : formatMoment(known)}
            </span>
          </>
        )}
      </div>
      <div className="flex min-w-0 flex-1 flex-wrap gap-x-4 gap-y-1 max-sm:order-last max-sm:w-full max-sm:flex-none">
        <textarea
          value={beat.caption}
          rows={2}
          aria-label={say.author.caption(number)}
          onChange={(event) => change({ ...line, beat: { ...beat, caption: event.target.value } })}
          className="field h-auto field-sizing-content min-h-[48px] w-full resize-y py-[6px] text-xs leading-[17px]"
        />
        <PointsField
          points={points}
          onChange={(ref) =>
            change({ ...line, beat: ref === undefined ? unpointed : { ...beat, points: ref } })
          }
        />
        <label className="flex flex-1 basis-[200px] items-center gap-2 text-2xs whitespace-nowrap text-ink-2">
          {say.author.button}
          <input
            value={beat.button ?? ''}
            placeholder={next === undefined ? say.lesson.again : toNext}
            maxLength={LIMITS.nameChars}
            onChange={({ target }) => change({ ...line, beat: { ...beat, button: target.value } })}
            className="field w-0 flex-1 text-2xs"
            autoComplete="off"
          />
        </label>
      </div>
      <button
        type="button"
        className="btn btn-ghost px-[6px] text-ink-3"
        aria-label={say.author.remove(number)}
        title={say.author.remove(number)}
        onClick={remove}
      >
        <Trash2 size={14} />
      </button>
    </li>
  );
}

/** The captions as the document has them, or what is wrong in one line. */
export function beatsOf(lines: readonly Line[], untilUs: number): readonly Beat[] | string {
  const beats: Beat[] = [];
  for (const { beat, moment } of lines) {
    if (beat.caption.trim() === '') return say.author.emptyCaption;
    const { button = '', ...rest } = beat;
    const told = {
      ...rest,
      caption: beat.caption.trim(),
      ...(button.trim() !== '' && { button: button.trim() }),
    };
    // An unchanged moment keeps its microseconds, of which the field shows milliseconds.
    if (!('at' in beat.on) || moment === compact(beat.on.at)) {
      beats.push(told);
      continue;
    }
    const at = parseDuration(moment.replace(/\s/g, ''));
    if (at === null || at > untilUs) return say.author.badMoment(moment, formatMoment(untilUs));
    beats.push({ ...told, on: { at } });
  }
  // A changed moment moves its caption. Those that wait for an event keep their places.
  const timed = beats
    .filter(({ on }) => 'at' in on)
    .sort((a, b) => (momentOf(a, []) ?? 0) - (momentOf(b, []) ?? 0));
  return beats.map((beat) => ('at' in beat.on ? (timed.shift() ?? beat) : beat));
}
