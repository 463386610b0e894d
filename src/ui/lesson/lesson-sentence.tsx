import { Termed } from '../glossary/termed.tsx';
import { piecesOf } from '../narration/markup.ts';
import { Sentence } from '../widgets/sentence.tsx';

export function LessonSentence({ words }: { words: string }) {
  return (
    <Sentence words={words}>
      <Termed pieces={piecesOf(words)} />
    </Sentence>
  );
}
