/** A name with its number, or a figure with its unit. */
const TOGETHER =
  /(\b(?:[Ss]tore|Region|[Zz]one|term)s? \d+|\b[Cc]apture [A-Z]\b|\b[a-z]+-\d+\b|\b\d[\d.,]* (?:[mµ]?s|min)\b)/;

/** Words in which no line ends inside a name or a figure. The spaces stay plain ones, because programs search the sentence. */
export function Unbroken({ words }: { words: string }) {
  return words.split(TOGETHER).map((part, index) =>
    index % 2 === 0 ? (
      part
    ) : (
      <span key={`${index} ${part}`} className="whitespace-nowrap">
        {part}
      </span>
    ),
  );
}
