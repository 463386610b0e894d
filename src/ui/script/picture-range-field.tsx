import { useState } from 'react';
import type { CaptionPicture } from '../../model/picture.ts';
import { parseDuration } from '../../model/time.ts';
import { formatSeconds } from '../../scenario/actions/index.ts';
import { useUi } from '../state/context.ts';
import { say } from '../strings/index.ts';
import { CodeInput } from '../widgets/controls.tsx';

interface Props {
  readonly picture: CaptionPicture;
  readonly onChange: (picture: CaptionPicture) => void;
}

/** The two fields for the range of the Timeline. A range applies when the user leaves a field or presses Enter, if it is valid by then. */
export function PictureRangeField({ picture, onChange }: Props) {
  const untilUs = useUi((state) => state.untilUs);
  const saved = { from: formatSeconds(picture.from ?? 0), to: formatSeconds(picture.to ?? 0) };
  const savedText = `${saved.from} ${saved.to}`;
  // What was typed holds until the picture's range changes.
  const [draft, setDraft] = useState<(typeof saved & { over: string }) | null>(null);
  const texts = draft?.over === savedText ? draft : saved;
  const [from = null, to = null] = [texts.from, texts.to].map((text) =>
    parseDuration(text.replace(/\s/g, '')),
  );
  const isValid = from !== null && to !== null && from < to && (to <= untilUs || to === picture.to);
  const apply = () => {
    if (isValid && (from !== picture.from || to !== picture.to)) onChange({ ...picture, from, to });
  };
  return (
    <>
      {(['from', 'to'] as const).map((end) => (
        <label key={end} className="flex items-center gap-2 text-2xs text-ink-2">
          {say.sharing[end]}
          <CodeInput
            className="field num w-[84px] text-2xs"
            value={texts[end]}
            aria-invalid={!isValid}
            onChange={(text) => setDraft({ ...texts, [end]: text, over: savedText })}
            onBlur={apply}
            onKeyDown={({ key }) => key === 'Enter' && apply()}
          />
        </label>
      ))}
      {!isValid && <output className="order-last w-full text-2xs text-warn">{say.sharing.filmRange}</output>}
    </>
  );
}
