import { useEffect, useRef, useState } from 'react';
import { messageOf } from '../../base/result.ts';
import { parseDuration } from '../../model/time.ts';
import { formatSeconds } from '../../scenario/actions/index.ts';
import { saveFile } from '../base/file.ts';
import { usePage, useUi } from '../state/context.ts';
import { isUserActingInLesson, lessonIfOpen } from '../state/lesson.ts';
import { brokenRuleOf } from '../state/screen.ts';
import type { UiState } from '../state/store.ts';
import { momentOf } from '../state/viewpoint.ts';
import { say } from '../strings/index.ts';
import { VIDEO_FRAMES_MAX, laterFrameTimes, rangeShots, renderVideo, type Shot } from './video.ts';
import { lessonOfOpenRun } from './lesson-address.ts';
import { lessonShots } from './lesson-video.ts';
import { Progress } from '../widgets/progress.tsx';
import { ShareSection } from './share-section.tsx';
import { Button } from '../widgets/controls.tsx';

/**
 * True if the current screen can be recorded as video. Recording seeks through the open run, which would animate neither a trade-off curve
 * nor the screen of a broken rule, and would undo what the user has done in a lesson's exercise.
 */
export function canRecordVideo(state: UiState): boolean {
  return brokenRuleOf(state.screen) === null && !isUserActingInLesson(state) && state.tradeOff === null;
}

/** The share dialog's section that records a video: of the lesson if one is open or being shared, and otherwise of a range of the run. */
export function VideoSection({ isLesson }: { isLesson: boolean }) {
  const page = usePage();
  const isOpen = useUi((state) => lessonIfOpen(state) !== null);
  if (!isLesson && !isOpen) return <RangeVideo />;
  const shots = async () =>
    lessonShots(page.controller, lessonIfOpen(page.store.getState()) ?? (await lessonOfOpenRun(page)));
  return (
    <ShareSection title={say.sharing.film} words={say.sharing.lessonFilmWords}>
      <RecordButton shots={shots} />
    </ShareSection>
  );
}

function RangeVideo() {
  const { store, controller } = usePage();
  const state = useUi((all) => ({ rate: all.rate, untilUs: all.untilUs }));
  const [shownAt] = useState(() => momentOf(store.getState()));
  const [from, setFrom] = useState(() => `${(Math.max(0, shownAt - 2_000_000) / 1e6).toFixed(1)}s`);
  const [to, setTo] = useState(() => formatSeconds(Math.min(state.untilUs, Math.max(2_000_000, shownAt))));
  const fromUs = parseDuration(from);
  const toUs = parseDuration(to);
  const plan =
    fromUs === null || toUs === null || toUs <= fromUs || toUs > state.untilUs
      ? null
      : { from: fromUs, to: toUs, rate: state.rate };
  const frames = plan === null ? 0 : 1 + laterFrameTimes(plan, []).length;
  const tooLong = frames > VIDEO_FRAMES_MAX ? say.sharing.filmLong(VIDEO_FRAMES_MAX) : '';
  const problem = plan === null ? say.sharing.filmRange : tooLong;
  const fieldClass = 'num h-[30px] w-[86px] rounded-md border border-line bg-paper px-2 text-xs';
  return (
    <ShareSection title={say.sharing.film} words={say.sharing.filmWords}>
      <div className="flex flex-wrap items-center gap-2 text-xs">
        <label className="flex items-center gap-1">
          {say.sharing.from}
          <input className={fieldClass} value={from} onChange={(event) => setFrom(event.target.value)} />
        </label>
        <label className="flex items-center gap-1">
          {say.sharing.to}
          <input className={fieldClass} value={to} onChange={(event) => setTo(event.target.value)} />
        </label>
        <RecordButton
          shots={plan === null || problem !== '' ? null : async () => rangeShots(controller, plan)}
        />
      </div>
      <p className="mt-1 text-2xs text-ink-3">{problem === '' ? say.sharing.filmFrames(frames) : problem}</p>
    </ShareSection>
  );
}

/** The button that records a video of `shots`, or the progress of that. It is disabled without any. */
function RecordButton({ shots }: { shots: (() => Promise<AsyncIterable<Shot>>) | null }) {
  const { store, controller } = usePage();
  const [share, setShare] = useState<number | null>(null);
  const abortRef = useRef<AbortController | null>(null);
  useEffect(() => () => abortRef.current?.abort(), []);
  const record = async () => {
    if (shots === null) return;
    const abort = new AbortController();
    abortRef.current = abort;
    const { store: runStore } = controller.run;
    const { signal } = runStore;
    signal.addEventListener('abort', () => abort.abort());
    const { cursor: previousCursor, isDockTall } = store.getState();
    controller.pause();
    runStore.setState({ filmedFrom: previousCursor });
    // The video shows the cluster diagram, which a full-height tool such as the Timeline covers.
    runStore.setState({ isDockTall: false });
    setShare(0);
    try {
      const videoBlob = await renderVideo(controller, await shots(), setShare, abort.signal);
      if (videoBlob !== null) saveFile('raftide-story.webm', videoBlob);
    } catch (error) {
      controller.toast('problem', say.sharing.failed(messageOf(error)));
    }
    setShare(null);
    if (!signal.aborted) await controller.seek(previousCursor);
    runStore.setState({ filmedFrom: null, isDockTall });
  };
  return share === null ? (
    <Button disabled={shots === null} onClick={() => void record()}>
      {say.sharing.record}
    </Button>
  ) : (
    <Progress done={share} total={1} label={say.sharing.film} onCancel={() => abortRef.current?.abort()} />
  );
}
