import { Trash2 } from 'lucide-react';
import { fail, ok } from '../../base/result.ts';
import { formatMoment, parseDuration } from '../../model/time.ts';
import { momentOf } from '../../scenario/document/captions.ts';
import type { Beat } from '../../scenario/document/document.ts';
import { LIMITS } from '../../scenario/document/limits.ts';
import { asLine } from '../base/server-name.ts';
import { withEditedCaption, type Telling } from '../state/authoring.ts';
import { buttonWords } from '../state/command-words.ts';
import { usePage, useUi } from '../state/context.ts';
import { say } from '../strings/index.ts';
import { useRealIds } from '../widgets/use-ids.ts';
import { PointsField } from './points-field.tsx';
import { retell } from './retell.ts';
import { TextField } from './text-field.tsx';

interface Props {
  readonly beat: Beat;
  /** The caption that its button leads to. */
  readonly next: Beat | undefined;
  readonly number: number;
  readonly remove: () => void;
}

/** Edits one caption. */
export function CaptionLine({ beat, next, number, remove }: Props) {
  const page = usePage();
  const { id, on } = beat;
  const untilUs = useUi((state) => state.untilUs);
  const editMoment = (telling: Telling, text: string) => {
    const at = parseDuration(text.replace(/\s/g, ''));
    if (at === null || at > untilUs) return fail(say.author.badMoment(text, formatMoment(untilUs)));
    return ok(withEditedCaption(telling, id, { on: { at } }));
  };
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
          <TextField
            name={`${id}/moment`}
            value={formatMoment(on.at).replace(/\s/g, '')}
            edit={editMoment}
            aria-label={say.author.at(number)}
            className="field num w-[110px] text-2xs"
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
        <TextField
          name={`${id}/caption`}
          value={beat.caption}
          rows={2}
          aria-label={say.author.caption(number)}
          edit={(telling, caption) =>
            caption === '' ? fail(say.author.emptyCaption) : ok(withEditedCaption(telling, id, { caption }))
          }
          className="field h-auto field-sizing-content min-h-[48px] w-full resize-y py-[6px] text-xs leading-[17px]"
        />
        <PointsField
          points={beat.points}
          onChange={(points = '') =>
            void retell(page, (telling) => ok(withEditedCaption(telling, id, { points })))
          }
        />
        <label className="flex flex-1 basis-[200px] items-center gap-2 text-2xs whitespace-nowrap text-ink-2">
          {say.author.button}
          <TextField
            name={`${id}/button`}
            aria-label={say.author.button}
            value={beat.button ?? ''}
            placeholder={next === undefined ? say.lesson.again : toNext}
            maxLength={LIMITS.nameChars}
            edit={(telling, button) => ok(withEditedCaption(telling, id, { button }))}
            className="field w-0 flex-1 text-2xs"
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
