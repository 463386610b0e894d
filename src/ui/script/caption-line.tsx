import { Trash2 } from 'lucide-react';
import { useRef, useState } from 'react';
import { fail, ok } from '../../base/result.ts';
import { formatTimeToMs, parseDuration } from '../../model/time.ts';
import { captionTimeOf } from '../../scenario/document/captions.ts';
import type { CaptionPicture } from '../../model/picture.ts';
import type { CaptionSpec, ScenarioDoc } from '../../scenario/document/document.ts';
import { LIMITS } from '../../scenario/document/limits.ts';
import { processName, asLine } from '../base/server-name.ts';
import { useNames } from '../state/use-names.ts';
import { withEditedCaption, withCaptionTriggerChanged, type ScenarioTexts } from './authoring.ts';
import { playButtonLabel } from '../narration/command-labels.ts';
import { usePage, useUi } from '../state/context.ts';
import { say, translateStory } from '../strings/index.ts';
import { Button } from '../widgets/controls.tsx';
import { CaptionPictureFields, PreviewButton } from './caption-picture-fields.tsx';
import { editStoryText } from './edit-story-text.ts';
import { PictureWarning } from './picture-warning.tsx';
import { TextField } from './text-field.tsx';
import type { CaptionTriggerOptions, CaptionTriggerOption } from './use-caption-triggers.ts';

interface Props {
  readonly run: ScenarioDoc;
  readonly beat: CaptionSpec;
  /** The picture that a lesson shows for this caption; null for the scenario's own view. */
  readonly shown: CaptionPicture | null;
  /** The following caption, to which this caption's button leads; undefined for the last caption. */
  readonly next: CaptionSpec | undefined;
  readonly number: number;
  /** True if the caption's event does not happen in this run. */
  readonly isMissed: boolean;
  readonly bindings: CaptionTriggerOptions;
  readonly remove: () => void;
}

/** The form row that edits one caption: its moment, its text, its picture, what it points at, and its button's label. */
export function CaptionLine({ run, beat, shown, next, number, isMissed, bindings, remove }: Props) {
  const names = useNames();
  const { id, on } = beat;
  const untilUs = useUi((state) => state.untilUs);
  const marks = useUi((state) => state.marks);
  const story = useUi((state) => state.scenario?.id);
  const editMoment = (texts: ScenarioTexts, text: string) => {
    const at = parseDuration(text.replace(/\s/g, ''));
    if (at === null || at > untilUs) return fail(say.author.badMoment(text, formatTimeToMs(untilUs)));
    return ok(withCaptionTriggerChanged(texts, id, { on: { at }, at }, marks));
  };
  const commands = useUi((state) => state.commands);
  const captionAt = captionTimeOf(beat, marks);
  const unreachedLabel = isMissed ? say.author.never : say.author.notYet;
  const nextAt = next === undefined ? null : captionTimeOf(next, marks);
  const toNext =
    captionAt === null || nextAt === null ? '' : asLine(playButtonLabel(commands, captionAt, nextAt, names));
  return (
    <li className="flex items-start gap-3 border-t border-hairline py-2 max-tablet-sm:flex-wrap max-tablet-sm:justify-between max-tablet-sm:gap-1">
      <div className="flex w-[168px] shrink-0 flex-col gap-1 max-tablet-sm:w-[240px]">
        {'at' in on ? (
          <TextField
            name={`${id}/moment`}
            value={formatTimeToMs(on.at).replace(/\s/g, '')}
            edit={editMoment}
            aria-label={say.author.at(number)}
            className="field num w-[110px] text-2xs"
          />
        ) : (
          <>
            <span className="num text-2xs leading-[15px] break-words">
              {say.author.bound(
                on.role === 'leader' ? say.author.election : eventName(on.kind),
                on.nth,
                `${on.region === undefined ? '' : say.author.ofRegion(on.region)}${on.process === undefined ? '' : say.author.ofProcess(processName(on.process))}`,
              )}
            </span>
            <span className={`num text-2xs ${isMissed ? 'text-warn' : 'text-ink-3'}`}>
              {captionAt === null ? unreachedLabel : formatTimeToMs(captionAt)}
            </span>
          </>
        )}
        <PreviewButton number={number} shown={shown} at={captionAt} />
      </div>
      <div className="flex min-w-0 flex-1 flex-wrap gap-x-4 gap-y-1 max-tablet-sm:order-last max-tablet-sm:w-full max-tablet-sm:flex-none">
        <TextField
          name={`${id}/caption`}
          value={translateStory(story, beat.caption)}
          rows={2}
          aria-label={say.author.caption(number)}
          edit={(texts, caption) =>
            caption === '' ? fail(say.author.emptyCaption) : ok(withEditedCaption(texts, id, { caption }))
          }
          className="field h-auto field-sizing-content min-h-[48px] w-full resize-y py-[6px] text-xs leading-[17px]"
        />
        <CaptionPictureFields run={run} beat={beat} shown={shown} at={captionAt} />
        <label className="flex flex-1 basis-[200px] items-center gap-2 text-2xs whitespace-nowrap text-ink-2">
          {say.author.button}
          <TextField
            name={`${id}/button`}
            aria-label={say.author.button}
            value={beat.button ?? ''}
            placeholder={next === undefined ? say.lesson.again : toNext}
            maxLength={LIMITS.nameChars}
            edit={(texts, button) => ok(withEditedCaption(texts, id, { button }))}
            className="field w-0 flex-1 text-2xs"
          />
        </label>
        <Rebind id={id} number={number} bindings={bindings} />
        <PictureWarning run={run} caption={beat} shown={shown} at={captionAt} />
      </div>
      <Button
        look="ghost"
        className="px-[6px] text-ink-3"
        aria-label={say.author.remove(number)}
        title={say.author.remove(number)}
        onClick={remove}
      >
        <Trash2 size={14} />
      </Button>
    </li>
  );
}

/**
 * Returns the display name of a kind of trace event. A kind that the editor does not offer has none, and is shown with spaces for its dots
 * and hyphens.
 */
function eventName(kind: string): string {
  const names: Readonly<Record<string, string>> = say.author.events;
  return names[kind] ?? kind.replaceAll(/[.-]/g, ' ');
}

/** A control that moves an existing caption to the playhead's time, or attaches it to an event. The caption's text stays. */
function Rebind({ id, number, bindings }: { id: string } & Pick<Props, 'number' | 'bindings'>) {
  const page = usePage();
  const toggle = useRef<HTMLButtonElement>(null);
  const [isOpen, setOpen] = useState(false);
  const { moment, events, whyNot } = bindings;
  const bindTrigger = async (offer: CaptionTriggerOption) => {
    setOpen(false);
    toggle.current?.focus();
    const { marks } = page.store.getState();
    const editResult = await editStoryText(page, (texts) =>
      ok(withCaptionTriggerChanged(texts, id, offer, marks)),
    );
    if (!editResult.ok) page.controller.toast('problem', editResult.error);
  };
  return (
    <>
      <Button
        ref={toggle}
        look="ghost"
        className="text-2xs"
        aria-label={say.author.rebindCaption(number)}
        aria-expanded={isOpen}
        onClick={() => setOpen(!isOpen)}
      >
        {say.author.rebind}
      </Button>
      {isOpen && (
        <fieldset aria-label={say.author.bind} className="flex w-full min-w-0 flex-wrap items-center gap-1">
          {[moment, ...events].map((offer) => (
            <Button
              key={offer.words}
              className="h-auto max-w-full py-1 text-left text-2xs whitespace-normal"
              onClick={() => void bindTrigger(offer)}
            >
              {offer.words}
            </Button>
          ))}
          {whyNot !== null && <p className="text-2xs text-ink-2">{say.author.noAnchor[whyNot]}</p>}
        </fieldset>
      )}
    </>
  );
}
