import { Info, TriangleAlert, X } from 'lucide-react';
import { useEffect, useState } from 'react';
import { formatTimeToMs } from '../../model/time.ts';
import { copyText } from '../base/clipboard.ts';
import { usePage, useUi } from '../state/context.ts';
import { crashOf } from '../state/store.ts';
import { say } from '../strings/index.ts';
import { Button } from '../widgets/controls.tsx';
import { LessonPathLink } from '../widgets/path-link.tsx';

/** The toasts, shown over the header. Anywhere lower, they would hide the result of the click that they answer. */
export function Toasts() {
  const { controller } = usePage();
  const toasts = useUi((state) => state.toasts);
  return (
    <output
      aria-live="polite"
      className="pointer-events-none fixed inset-x-[20vw] top-1 z-50 flex flex-col items-center gap-1 max-laptop:inset-x-1"
    >
      {toasts.map((toast) => (
        <div
          key={toast.id}
          data-toast={toast.id}
          className={`pointer-events-auto flex max-w-full items-center gap-2 rounded-xl border bg-raised py-1.5 pr-2 pl-3 text-xs shadow-float max-laptop:gap-1.5 max-laptop:px-2 max-laptop:py-0.5 ${toast.tone === 'problem' ? 'border-bad' : 'border-line'}`}
        >
          {toast.tone === 'problem' ? (
            <TriangleAlert size={14} className="shrink-0 text-bad" aria-hidden="true" />
          ) : (
            <Info size={14} className="shrink-0 text-ink-3" aria-hidden="true" />
          )}
          <span className="min-w-0 break-words">{toast.text}</span>
          {toast.tone === 'side-effect' && (
            <Button className="shrink-0" onClick={() => void controller.undo()}>
              {say.timeline.undo}
            </Button>
          )}
          {toast.leadsTo !== undefined && <LessonPathLink design={toast.leadsTo} className="btn shrink-0" />}
          <Button
            look="ghost"
            className="min-h-[22px] px-1"
            aria-label={say.errors.close}
            onClick={() => controller.dismiss(toast.id)}
          >
            <X size={13} />
          </Button>
        </div>
      ))}
    </output>
  );
}

/** The alert that says why the page cannot go on, with a button to restart. For a bug in Raftide it also has a link to the same moment. */
export function CrashAlert() {
  const page = usePage();
  const crash = useUi(crashOf);
  const keyframeAt = useUi((state) => (crash?.kind === 'bug' ? state.keyframeAt : 0));
  const [link, setLink] = useState('');
  // Fall back to the address bar if no link can be made: the crash came before the run was read, or the link's encoder cannot be fetched.
  useEffect(() => {
    if (crash?.kind !== 'bug') return;
    void page.link().then(
      (made) => setLink(made.ok ? made.value : location.href),
      () => setLink(location.href),
    );
  }, [page, crash]);
  if (crash === null) return null;
  const { title, text } = say.errors.troubles[crash.kind];
  const restartLabel =
    keyframeAt > 0 ? say.errors.crashRestartAt(formatTimeToMs(keyframeAt)) : say.errors.crashRestart;
  const copy = async () => {
    if (await copyText(link)) page.controller.toast('info', say.header.copied);
    else page.controller.toast('problem', `${say.errors.clipboard} ${link}`);
  };
  return (
    <div
      role="alertdialog"
      aria-label={title}
      className="fixed inset-x-0 top-[60px] z-50 mx-auto w-[min(620px,calc(100vw-24px))] rounded-2xl border border-bad bg-panel p-5 shadow-float"
    >
      <h2 className="chart-voice text-[22px] leading-[26px] text-bad">{title}</h2>
      <p className="mt-1 text-xs text-ink-2">{text}</p>
      <pre className="num mt-3 max-h-[120px] overflow-auto rounded-md bg-shade p-2 text-2xs whitespace-pre-wrap">
        {crash.error}
      </pre>
      {crash.kind === 'bug' && <p className="num mt-2 text-2xs break-all text-ink-3 select-all">{link}</p>}
      <div className="mt-4 flex gap-2">
        <Button look="ink" onClick={() => page.restart()}>
          {crash.kind === 'unfetched' ? say.errors.crashReload : restartLabel}
        </Button>
        {crash.kind === 'bug' && <Button onClick={() => void copy()}>{say.errors.crashCopy}</Button>}
      </div>
    </div>
  );
}
