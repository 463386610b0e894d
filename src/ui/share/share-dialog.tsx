import { useState } from 'react';
import { RELEASE } from '../../model/release.ts';
import { usePage, useUi } from '../state/context.ts';
import { hidesRun } from '../state/screen.ts';
import { say } from '../strings/index.ts';
import { Sheet } from '../widgets/dialog.tsx';
import { DocumentPart, TracePart } from './data-parts.tsx';
import { DemoPart } from './demo-part.tsx';
import { canFilm, FilmPart } from './film-part.tsx';
import { EmbedPart, LessonChoice, LinkPart, OneFilePart } from './link-parts.tsx';
import { PicturePart } from './picture-part.tsx';
import { useLink } from './use-link.ts';

/** The dialog for sharing and exporting a run: as a link, an embed, a document, a trace, a Playwright script, an image or a video. */
export function ShareDialog() {
  const { store } = usePage();
  const hasPicture = useUi(({ screen }) => !hidesRun(screen));
  const hasFilm = useUi(canFilm);
  const [isLesson, setLesson] = useState(false);
  const link = useLink(isLesson);
  return (
    <Sheet
      title={say.sharing.title}
      intro={say.sharing.intro(RELEASE)}
      wide
      onClose={() => store.setState({ dialog: null })}
    >
      <LessonChoice link={link} onChange={setLesson} />
      <div className="gap-x-8 md:columns-2">
        <LinkPart link={link} />
        <OneFilePart link={link} />
        <EmbedPart link={link} />
        <DocumentPart />
        <TracePart />
        {hasPicture && <DemoPart />}
        {hasPicture && <PicturePart />}
        {hasPicture && hasFilm && <FilmPart />}
      </div>
    </Sheet>
  );
}
