import { useEffect, useRef, useState } from 'react';
import { messageOf } from '../../base/result.ts';
import { WRITE_UP_FORMATS, type WriteUpFormat } from '../../scenario/write-up/source.ts';
import { usePage } from '../state/context.ts';
import { say } from '../strings/index.ts';
import { Button } from '../widgets/controls.tsx';
import { Progress } from '../widgets/progress.tsx';

/** The buttons that save the open run's incident report. A progress bar shows while the run is being replayed for it. */
export function SaveReportButtons({ label }: { readonly label?: string }) {
  const page = usePage();
  const [done, setDone] = useState<number | null>(null);
  const [problem, setProblem] = useState('');
  const job = useRef<AbortController | null>(null);
  useEffect(() => () => job.current?.abort(), []);
  const save = async (format: WriteUpFormat) => {
    job.current?.abort();
    job.current = new AbortController();
    const { signal } = job.current;
    setDone(0);
    setProblem('');
    const error = await import('./save-write-up.ts')
      .then(({ saveWriteUp }) => saveWriteUp(page, format, signal, setDone))
      .catch((thrown: unknown) => say.sharing.failed(messageOf(thrown)));
    if (signal.aborted) return;
    setProblem(error ?? '');
    setDone(null);
  };
  const cancel = () => {
    job.current?.abort();
    setDone(null);
  };
  return (
    <div className="flex flex-wrap items-center gap-2" data-report>
      {label}
      {WRITE_UP_FORMATS.map((format) => (
        <Button key={format} onClick={() => void save(format)}>
          {say.sharing.reportFormats[format]}
        </Button>
      ))}
      {done !== null && (
        <div className="w-full text-xs">
          <Progress done={done} total={1} label={say.sharing.reportWorking} onCancel={cancel} />
        </div>
      )}
      {problem !== '' && (
        <p className="w-full text-2xs text-warn" role="alert">
          {problem}
        </p>
      )}
    </div>
  );
}
