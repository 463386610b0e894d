import { checkList } from '../../src/headless/lists.ts';
import { code, facts, page, prose } from './markdown.ts';

export function checksPage(): string {
  return page(
    'Checks',
    'A check monitors a run and reports the first event that violates its invariant. All checks are enabled unless `--checks` selects some.',
    [
      '_A client can notice_ says whether a client, or a downstream consumer, can see a violation; if not, only an internal invariant was violated. ' +
        '_Only with_ says what a run must have for the check to apply. [The outcome of a run](outcome.md) explains how results ' +
        'are reported, and [Sources](../protocols/README.md#sources) the short names of repositories and papers.',
      ...checkList().flatMap(({ id, title, words, noticeable, only = '', source }) => [
        `## ${code(id)}`,
        `**${prose(title)}.** ${prose(words)}`,
        facts({
          'A client can notice': noticeable ? 'yes' : 'no',
          'Only with': prose(only),
          Source: prose(source),
        }),
      ]),
    ],
  );
}
