/**
 * What a page tells its reader to do: run a command and see an output, or save a file.
 *
 * @typedef {{ command: string, output: RegExp } | { file: string, text: string }} Step
 */

/**
 * The steps of a page, in order. A `console` block has commands after `$`, each followed by its output. A `json` block is saved under
 * the last file name before it.
 *
 * @param {string} markdown
 * @returns {Step[]}
 */
export function stepsOf(markdown) {
  return [...markdown.matchAll(/^```(console|json)\n(.*?)^```/gms)].flatMap(
    /** @returns {Step[]} */
    ({ 1: kind, 2: text = '', index }) => {
      if (kind === 'json')
        return [
          {
            file:
              markdown
                .slice(0, index)
                .match(/(?<=`)[\w-]+\.json(?=`)/g)
                ?.at(-1) ?? '',
            text,
          },
        ];
      return text
        .split(/^\$ /m)
        .slice(1)
        .map((part) => {
          const [command = '', ...lines] = part.trimEnd().split('\n');
          return { command, output: patternOf(lines) };
        });
    },
  );
}

/**
 * Matches a whole output. A line of `…` stands for any lines, and `…` within a line for any part of one.
 *
 * @param {readonly string[]} lines
 */
function patternOf(lines) {
  const parts = lines.map((line) =>
    line === '…' ? '(?:.*\\n)*' : `${RegExp.escape(line).replaceAll('…', '.*')}\\n`,
  );
  return new RegExp(`^${parts.join('')}$`);
}
