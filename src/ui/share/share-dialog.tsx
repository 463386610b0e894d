import { useEffect, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { isDeepEqual } from '../../base/deep-equal.ts';
import { RELEASE_NAME } from '../../model/release.ts';
import { usePage, useUi } from '../state/context.ts';
import { PAUSED } from '../state/playback.ts';
import { screenHidesRun } from '../state/screen.ts';
import { shownOf } from '../state/shown.ts';
import type { Shown } from '../state/shown.ts';
import { say } from '../strings/index.ts';
import { SaveReportButtons } from '../tries/save-report-buttons.tsx';
import { ModalDialog } from '../widgets/dialog.tsx';
import { DemoScriptSection } from './demo-script-section.tsx';
import { DocumentSection } from './document-section.tsx';
import { ImageSection } from './image-section.tsx';
import { EmbedSection, ShareAsLessonToggle, LinkSection, SingleFileSection } from './link-sections.tsx';
import { needsLesson } from './lesson-address.ts';
import { ShareSection } from './share-section.tsx';
import { TraceExportSection } from './trace-section.tsx';
import { useLink } from './use-link.ts';
import { canRecordVideo, VideoSection } from './video-section.tsx';

/** The dialog for sharing what the screen shows: as a link, and a run also as an embed, an incident report, a document, a trace, a Playwright script, an image or a video. */
export function ShareDialog() {
  const { store } = usePage();
  // Pause, so that all exports are of the same moment. A seek that is under way goes on.
  useEffect(() => {
    store.setState(PAUSED);
  }, [store]);
  const shown = useShown();
  const run = shown?.run ?? null;
  const hasPicture = useUi(({ screen }) => !screenHidesRun(screen));
  const hasFilm = useUi(canRecordVideo);
  const [isLesson, setLesson] = useState(() => needsLesson(store.getState()));
  const link = useLink(isLesson, shown);
  return (
    <ModalDialog title={say.sharing.title} intro={say.sharing.intro(RELEASE_NAME)}>
      <ShareAsLessonToggle link={link} onChange={setLesson} />
      <div className="gap-x-8 tablet-lg:columns-2">
        <LinkSection link={link} />
        <SingleFileSection link={link} name={run?.document.id ?? shown?.address.kind ?? 'run'} />
        {run !== null && <EmbedSection link={link} title={run.document.title} />}
        {run !== null && (
          <ShareSection title={say.sharing.report} words={say.sharing.reportWords}>
            <SaveReportButtons />
          </ShareSection>
        )}
        <DocumentSection run={run} />
        {run !== null && <TraceExportSection run={run} />}
        {run !== null && <DemoScriptSection run={run} isLesson={isLesson} />}
        {hasPicture && <ImageSection />}
        {hasPicture && hasFilm && <VideoSection isLesson={isLesson} />}
      </div>
    </ModalDialog>
  );
}

/** Returns what the screen shows, as the same object until that changes. Recording a video does not count as a change. */
function useShown(): Shown | null {
  const last = useRef<Shown | null>(null);
  return useStore(usePage().store, (state) => {
    const shown = state.filmedFrom === null ? shownOf(state) : last.current;
    if (!isDeepEqual(shown, last.current)) last.current = shown;
    return last.current;
  });
}
