import { useLayoutEffect, useRef } from 'react';
import type { ReactNode } from 'react';
import { firstTrueKey } from '../base/first-true.ts';
import { parseMarkup, stripMarkup } from '../narration/markup.ts';
import { widthInLetters } from '../strings/format.ts';

/** The factor by which the headline may be taller than its box before its font shrinks. Line spacing may stick out without harm. */
const OVERFLOW_FACTOR = 1.06;
const FONT_MIN_PX = 11;

/**
 * The sentence at the top of a screen. A long one gets a smaller font, so that it stays within its box. `children` replace its plain
 * rendering.
 */
export function HeadlineSentence({ words, children }: { words: string; children?: ReactNode }) {
  const letters = widthInLetters(stripMarkup(words));
  const length = firstTrueKey(
    { longest: letters > 210, long: letters > 108, middling: letters > 84 },
    'short',
  );
  const box = useRef<HTMLParagraphElement>(null);
  useLayoutEffect(() => {
    const stop = box.current === null ? undefined : keepFitted(box.current);
    return stop;
  }, [words]);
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
          parseMarkup(words).map((piece, index) =>
            piece.marked ? <mark key={index}>{piece.words}</mark> : piece.words,
          )}
      </span>
    </p>
  );
}

/**
 * Keeps the sentence's font size fitted to its box, and returns a function that stops. The number of letters only suggests a size,
 * because buttons beside the sentence take from its width.
 */
function keepFitted(box: HTMLElement): () => void {
  const refit = () => shrinkToFit(box);
  // No initial call of `refit` is needed: a ResizeObserver calls back once before the next paint.
  const observer = new ResizeObserver(refit);
  observer.observe(box);
  document.fonts.addEventListener('loadingdone', refit);
  return () => {
    observer.disconnect();
    document.fonts.removeEventListener('loadingdone', refit);
  };
}

function shrinkToFit(box: HTMLElement): void {
  const text = box.firstElementChild;
  if (!(text instanceof HTMLElement)) return;
  text.style.fontSize = '';
  const { fontSize, overflowY } = getComputedStyle(box);
  // Text in a box that scrolls cannot cover anything, so it need not shrink.
  if (overflowY !== 'visible') return;
  const maxHeightPx = OVERFLOW_FACTOR * box.clientHeight;
  for (
    let fontPx = Number.parseFloat(fontSize) - 1;
    fontPx >= FONT_MIN_PX && text.offsetHeight > maxHeightPx;
    fontPx--
  )
    text.style.fontSize = `${fontPx}px`;
}
