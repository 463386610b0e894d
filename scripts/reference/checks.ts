import { checkList } from '../../src/headless/lists.ts';
import { code, facts, page, prose } from './markdown.ts';

export function checksPage(): string {
  return page(
    'Checks',
    'A check watches a run and reports the first event that breaks its guarantee. All are on unless `--checks` names some.',
    [
      '_A client can notice_ says whether a client, or the reader of a target, can see a violation; if not, only an internal invariant has broken. ' +
        '_Only with_ says what a run must have for the check to judge anything. [The outcome of a run](outcome.md) explains how results ' +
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
