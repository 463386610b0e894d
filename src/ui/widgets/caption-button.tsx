import { Captions } from 'lucide-react';
import type { CaptionPicture } from '../../model/picture.ts';
import { usePage } from '../state/context.ts';
import { captionPicture } from '../state/picture-in-view.ts';
import { say } from '../strings/index.ts';

/** A button that opens Script to write a caption for a picture that is shown elsewhere. */
export function CaptionButton({
  picture,
  className = 'btn',
}: {
  picture: CaptionPicture;
  className?: string;
}) {
  const { controller } = usePage();
  return (
    <button
      type="button"
      className={className}
      data-caption-this=""
      aria-label={say.author.captionThis}
      title={say.author.captionThis}
      onClick={() => captionPicture(controller, picture)}
    >
      <Captions size={15} aria-hidden="true" />
      <span className="max-tablet-lg:hidden">{say.author.captionThis}</span>
    </button>
  );
}
