import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { aStoreDiesStory } from '../library/a-store-dies.ts';
import { decodeLink, encodeLink } from './codec.ts';
import { fragmentOf } from './pasted.ts';

/** Returns a pasted link both as the command line gets it, and as a browser delivers it to the page. */
const formsOf = (text: string) => [text, new URL(text, 'https://example.org/').href];

const around = fc.constantFrom<(link: string) => string>(
  (link) => `(${link})`,
  (link) => `<${link}>,`,
  (link) => `"${link}"`,
  (link) => `**${link}**`,
  (link) => `see ${link}.`,
  (link) => `（见“${link}”）。`,
  (link) => `[${link.slice(0, 30)}…](${link})`,
  (link) => link.replaceAll('&', '&amp;'),
  (link) => link.replace('#', '%23'),
  (link) => link.replace('#/', '#'),
);
const gap = fc.constantFrom('', '\n', '\r\n  ', '\n> ', '\u200b', '\u00ad', '\u2060', '\ufeff');

test('a link opens whole however mail and chat have wrapped and decorated it', async () => {
  const viewpoint = { at: 2_500_000, selection: 'region:3' };
  const docs = fc.constantFrom(aStoreDiesStory, { ...aStoreDiesStory, untilUs: 9_000_000 });
  await fc.assert(
    fc.property(docs, around, gap, fc.nat(), async (scenario, decorate, between, place) => {
      const link = await encodeLink(scenario, viewpoint);
      const text = decorate(`/raftide/${link.ok ? link.value : ''}`);
      const at = place % text.length;
      for (const form of formsOf(text.slice(0, at) + between + text.slice(at)))
        expect(await decodeLink(form)).toMatchObject({
          value: { doc: scenario, view: viewpoint, ignored: [] },
        });
    }),
  );
});

test('a comparison keeps the punctuation that it ends with', async () => {
  await fc.assert(
    fc.property(fc.string(), fc.constantFrom('', ')', '.', "'", '"', '*'), async (text, end) => {
      const viewpoint = { at: null, selection: null, versus: text + end };
      const link = await encodeLink(aStoreDiesStory, viewpoint);
      for (const form of formsOf(`(${link.ok ? link.value : ''})`))
        expect(await decodeLink(form)).toMatchObject({
          value: { view: viewpoint },
        });
    }),
  );
});

test.each(['design/undo', 'first-light?t=1s&r=0.5.0', 'first-light?vs=--off%20R-SORT'])(
  'CJK and typographic marks after %s are dropped',
  (fragment) => {
    for (const end of '。 ， 、 ； ： ！ ？ ） 」 』 】 》 ” ’ “ \u00a0» …… —— \u3000 )。 ”. %e3%80%82'.split(
      ' ',
    ))
      for (const form of formsOf(`https://example.org/#/${fragment}${end}`))
        expect(fragmentOf(form)).toBe(fragment);
  },
);

test.each(['vs', 'vary', 'point'])('the text of %s is kept as it came', (name) => {
  for (const text of ['北京，上海', '“a”é', 'a%20%3E%20b', '%E3%80', '（北京）&r=0.5.0'])
    for (const form of formsOf(`https://example.org/#/first-light?${name}=${text}`))
      for (const end of ['', '。', '%E3%80%82'])
        expect(`https://example.org/#/${fragmentOf(form + end)}`).toBe(form);
});
