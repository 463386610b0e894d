import { useLayoutEffect, useRef } from 'react';
import type { ReactNode } from 'react';
import { firstTrue } from '../base/first-true.ts';
import { piecesOf, plainOf } from '../narration/markup.ts';
import { lettersOf } from '../strings/format.ts';

/** A line's leading may reach out of the box. */
const OVERHANG = 1.06;
const LEAST_PX = 11;

/** The sentence at the top of a screen. A long one is set smaller, so that it keeps its place. `children` replace its plain rendering. */
export function Sentence({ words, children }: { words: string; children?: ReactNode }) {
  const letters = lettersOf(plainOf(words));
  const length = firstTrue({ longest: letters > 210, long: letters > 108, middling: letters > 84 }, 'short');
  const box = useRef<HTMLParagraphElement>(null);
  useLayoutEffect(() => (box.current === null ? undefined : keepFitted(box.current)), [words]);
  return (
    <p
      ref={box}
      className="story-caption chart-voice"
      data-caption=""
      data-length={length}
      data-scrolls={letters > 400 || undefined}
      aria-live="polite"
    >
      <span>
        {children ??
          piecesOf(words).map((piece, index) =>
            piece.marked ? <mark key={index}>{piece.words}</mark> : piece.words,
          )}
      </span>
    </p>
  );
}

/** The number of letters only suggests a size, because buttons beside the sentence take from its width. Returns how to stop. */
function keepFitted(box: HTMLElement): () => void {
  const fit = () => shrinkToFit(box);
  // Its first call comes before the next paint.
  const observer = new ResizeObserver(fit);
  observer.observe(box);
  document.fonts.addEventListener('loadingdone', fit);
  return () => {
    observer.disconnect();
    document.fonts.removeEventListener('loadingdone', fit);
  };
}

function shrinkToFit(box: HTMLElement): void {
  const text = box.firstElementChild;
  if (!(text instanceof HTMLElement)) return;
  text.style.fontSize = '';
  const { fontSize, overflowY } = getComputedStyle(box);
  // A box that scrolls covers nothing.
  if (overflowY !== 'visible') return;
  const room = OVERHANG * box.clientHeight;
  for (let px = Number.parseFloat(fontSize) - 1; px >= LEAST_PX && text.offsetHeight > room; px--)
    text.style.fontSize = `${px}px`;
}
