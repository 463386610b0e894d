/** Matches text that must not wrap: a name with its number, or a value with its unit. */
const NO_BREAK_PATTERN =
  /(\b(?:[Ss]tore|Region|[Zz]one|term)s? \d+|\b[Cc]apture [A-Z]\b|\b[a-z]+-\d+\b|\b\d[\d.,]* (?:[mµ]?s|min)\b)/;

/**
 * Renders text so that no line breaks inside a name or between a value and its unit. The spaces stay ordinary ones, because programs search
 * the sentence.
 */
export function NoBreakText({ words }: { words: string }) {
  return words.split(NO_BREAK_PATTERN).map((part, index) =>
    index % 2 === 0 ? (
      part
    ) : (
      <span key={`${index} ${part}`} className="whitespace-nowrap">
        {part}
      </span>
    ),
  );
}
