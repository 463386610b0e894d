import { splitTerms } from '../../glossary/split.ts';
import type { TermId } from '../../glossary/terms.ts';
import type { Piece } from '../../narration/markup.ts';
import { Said } from '../glossary/term.tsx';

/** A sentence in which each term of the field opens the glossary, once. */
export function Termed({ pieces }: { pieces: readonly Piece[] }) {
  const seen = new Set<TermId>();
  return pieces.map(({ words, marked }, index) =>
    marked ? (
      <mark key={`${index}/${words}`}>{words}</mark>
    ) : (
      <Said key={index} pieces={splitTerms(words, seen)} />
    ),
  );
}
