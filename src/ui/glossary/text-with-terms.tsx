import { NoBreakText } from '../widgets/no-break-text.tsx';
import { splitTerms } from './split.ts';
import type { TermId } from '../strings/terms.ts';
import type { MarkupPiece } from '../narration/markup.ts';
import { TextPiecesWithTerms } from './term.tsx';

/** Renders a sentence with highlights. Outside the highlights, the first occurrence of each technical term opens its glossary card. */
export function TextWithTerms({ pieces }: { pieces: readonly MarkupPiece[] }) {
  const seenTerms = new Set<TermId>();
  return pieces.map(({ words, marked }, index) =>
    marked ? (
      <mark key={`${index}/${words}`}>
        <NoBreakText words={words} />
      </mark>
    ) : (
      <TextPiecesWithTerms key={index} pieces={splitTerms(words, seenTerms)} />
    ),
  );
}
