import type { ReactNode } from 'react';
import { firstTrue } from '../base/first-true.ts';
import { piecesOf, plainOf } from '../narration/markup.ts';
import { lettersOf } from '../strings/format.ts';

/** The sentence at the top of a screen. A long one is set smaller, so that it keeps its place. `children` replace its plain rendering. */
export function Sentence({ words, children }: { words: string; children?: ReactNode }) {
  const letters = lettersOf(plainOf(words));
  const length = firstTrue({ longest: letters > 210, long: letters > 108, middling: letters > 84 }, 'short');
  return (
    <p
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
