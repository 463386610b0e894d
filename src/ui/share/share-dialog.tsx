import { useState } from 'react';
import { RELEASE_NAME } from '../../model/release.ts';
import { usePage, useUi } from '../state/context.ts';
import { screenHidesRun } from '../state/screen.ts';
import { say } from '../strings/index.ts';
import { ModalDialog } from '../widgets/dialog.tsx';
import { DocumentSection, TraceExportSection } from './data-sections.tsx';
import { DemoScriptSection } from './demo-script-section.tsx';
import { canRecordVideo, VideoSection } from './video-section.tsx';
import { EmbedSection, ShareAsLessonToggle, LinkSection, SingleFileSection } from './link-sections.tsx';
import { ImageSection } from './image-section.tsx';
import { useLink } from './use-link.ts';

/** The dialog for sharing and exporting a run: as a link, an embed, a document, a trace, a Playwright script, an image or a video. */
export function ShareDialog() {
  const { store } = usePage();
  const hasPicture = useUi(({ screen }) => !screenHidesRun(screen));
  const hasFilm = useUi(canRecordVideo);
  const [isLesson, setLesson] = useState(false);
  const link = useLink(isLesson);
  return (
    <ModalDialog
      title={say.sharing.title}
      intro={say.sharing.intro(RELEASE_NAME)}
      wide
      onClose={() => store.setState({ dialog: null })}
    >
      <ShareAsLessonToggle link={link} onChange={setLesson} />
      <div className="gap-x-8 md:columns-2">
        <LinkSection link={link} />
        <SingleFileSection link={link} />
        <EmbedSection link={link} />
        <DocumentSection />
        <TraceExportSection />
        {hasPicture && <DemoScriptSection />}
        {hasPicture && <ImageSection />}
        {hasPicture && hasFilm && <VideoSection />}
      </div>
    </ModalDialog>
  );
}
