import { Unbroken } from '../widgets/unbroken.tsx';
import { splitTerms } from './split.ts';
import type { TermId } from '../strings/terms.ts';
import type { Piece } from '../narration/markup.ts';
import { Said } from './term.tsx';

/** Renders a sentence with highlights, in which the first occurrence of each technical term opens the glossary. */
export function Termed({ pieces }: { pieces: readonly Piece[] }) {
  const seen = new Set<TermId>();
  return pieces.map(({ words, marked }, index) =>
    marked ? (
      <mark key={`${index}/${words}`}>
        <Unbroken words={words} />
      </mark>
    ) : (
      <Said key={index} pieces={splitTerms(words, seen)} />
    ),
  );
}
