import { englishSentences } from '../../../dump/words/index.ts';
import type { Sentence, SentenceCatalogue } from '../../../dump/words/index.ts';
import { useUi } from '../../state/context.ts';
import { importedZh } from '../../strings/zh/dump/index.ts';
import { splitIntoProseAndCode } from './split-at-code.ts';

export const useImportStrings = (): SentenceCatalogue =>
  useUi((state) => state.language) === 'zh' ? importedZh : englishSentences;

/** Renders sentences about an imported cluster in the page's language, with text in backquotes set as code. */
export function LocalizedSentences({ of, between }: { of: readonly Sentence[]; between?: string }) {
  const words = useImportStrings();
  return splitIntoProseAndCode(of, words, between ?? (words === importedZh ? '' : ' ')).map((piece, i) =>
    i % 2 === 0 ? (
      piece
    ) : (
      <code key={i} className="num rounded bg-shade px-1 text-[0.92em] text-ink">
        {piece}
      </code>
    ),
  );
}
