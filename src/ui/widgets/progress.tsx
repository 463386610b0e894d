import { type ReactNode, useEffect, useRef, useState } from 'react';
import { say } from '../strings/index.ts';
import { Button } from './controls.tsx';
import { type ProgressSample, secondsLeft, withSample } from './time-left.ts';

/** A wait is told only after this long; a shorter wait is over before the message can be read. */
const MESSAGE_DELAY_MS = 300;

interface Props {
  /** Null while the share of the work that is done is unknown. */
  readonly done: number | null;
  readonly total: number;
  /** Says what is being done. It also names the bar for screen readers. */
  readonly label: string;
  /** Shown beside the bar in place of the label. */
  readonly children?: ReactNode;
  readonly cancelLabel?: string;
  /** Left out where the screen has its own button that ends the work. */
  readonly onCancel?: () => void;
}

/** The progress bar of any long computation, with the time left and the button that ends it. */
export function Progress({ done, total, label, children = label, cancelLabel, onCancel }: Props) {
  const left = useSecondsLeft(done === null ? null : done / Math.max(1, total));
  return (
    <div className="progress">
      <progress value={done ?? undefined} max={Math.max(1, total)} aria-label={label} />
      <span>
        {children}
        {left !== null && ` · ${say.waiting.left(left)}`}
      </span>
      {onCancel && <Button onClick={onCancel}>{cancelLabel ?? say.timeline.edit.cancel}</Button>}
    </div>
  );
}

function useSecondsLeft(share: number | null): number | null {
  const samples = useRef<ProgressSample[]>([]);
  const [left, setLeft] = useState<number | null>(null);
  useEffect(() => {
    samples.current = share === null ? [] : withSample(samples.current, { ms: performance.now(), share });
    setLeft(secondsLeft(samples.current));
  }, [share]);
  return left;
}

/** True once `holds` has been true for long enough to tell the user of the wait. */
export function useLasting(holds: boolean): boolean {
  const [hasLasted, setLasted] = useState(false);
  useEffect(() => {
    if (!holds) return undefined;
    const timer = setTimeout(() => setLasted(true), MESSAGE_DELAY_MS);
    return () => {
      clearTimeout(timer);
      setLasted(false);
    };
  }, [holds]);
  return holds && hasLasted;
}
