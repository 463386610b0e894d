import { memo } from 'react';
import type { ReactNode } from 'react';
import { NoBreakText } from '../widgets/no-break-text.tsx';
import type { TextOrTermPiece } from './split.ts';
import type { TermId } from '../strings/terms.ts';
import { PopoverButton } from '../widgets/popover-button.tsx';
import { lazyWithPrefetch } from '../widgets/lazy-with-prefetch.ts';

const TermCard = lazyWithPrefetch(async () => (await import('./term-card.tsx')).TermCard);

/** A technical term in a sentence, as a button that opens its glossary card. */
export const Term = memo(function Term({ id, children }: { id: TermId; children: ReactNode }) {
  return (
    <PopoverButton card={(place) => <TermCard {...place} first={id} />} className="term" data-term={id}>
      {children}
    </PopoverButton>
  );
});

/** Matches the suffix, number or punctuation after a term. It is kept on the term's line, since a line may break after a button. */
const TERM_SUFFIX_PATTERN = /^(?:’s| \d+\b)?[.,:;!?)，。；：）]*/;

/** Renders a sentence that is already split into pieces, with each glossary term as a button. */
export function TextPiecesWithTerms({ pieces }: { pieces: readonly TextOrTermPiece[] }) {
  const clingingAt = (index: number) =>
    (pieces[index - 1]?.term ?? null) !== null && pieces[index]?.term === null
      ? (TERM_SUFFIX_PATTERN.exec(pieces[index].text)?.[0] ?? '')
      : '';
  return pieces.map(({ term, text }, index) =>
    term === null ? (
      <NoBreakText key={`${index} ${text}`} words={text.slice(clingingAt(index).length)} />
    ) : (
      <span key={term} className="whitespace-nowrap">
        <Term id={term}>{text}</Term>
        {clingingAt(index + 1)}
      </span>
    ),
  );
}
