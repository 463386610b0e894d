import fc from 'fast-check';
import { expect, test } from 'vitest';
import { aStoreDies } from '../library/a-store-dies.ts';
import { decodeLink, encodeLink } from './codec.ts';

const around = fc.constantFrom<(link: string) => string>(
  (link) => `(${link})`,
  (link) => `<${link}>,`,
  (link) => `"${link}"`,
  (link) => `**${link}**`,
  (link) => `see ${link}.`,
  (link) => `[${link.slice(0, 30)}…](${link})`,
  (link) => link.replaceAll('&', '&amp;'),
  (link) => link.replace('#', '%23'),
  (link) => link.replace('#/', '#'),
);
const gap = fc.constantFrom('', '\n', '\r\n  ', '\n> ', '\u200b');

test('a link opens whole however mail and chat have wrapped and decorated it', async () => {
  const viewpoint = { at: 2_500_000, selection: 'region:3' };
  const docs = fc.constantFrom(aStoreDies, { ...aStoreDies, untilUs: 9_000_000 });
  await fc.assert(
    fc.asyncProperty(docs, around, gap, fc.nat(), async (scenario, decorate, between, place) => {
      const link = await encodeLink(scenario, viewpoint);
      const text = decorate(`https://example.org/${link.ok ? link.value : ''}`);
      const at = place % text.length;
      expect(await decodeLink(text.slice(0, at) + between + text.slice(at))).toMatchObject({
        value: { doc: scenario, view: viewpoint, ignored: [] },
      });
    }),
  );
});

test('a comparison keeps the punctuation that it ends with', async () => {
  await fc.assert(
    fc.asyncProperty(fc.string(), fc.constantFrom('', ')', '.', "'", '"', '*'), async (text, end) => {
      const viewpoint = { at: null, selection: null, versus: text + end };
      const link = await encodeLink(aStoreDies, viewpoint);
      expect(await decodeLink(`(${link.ok ? link.value : ''})`)).toMatchObject({
        value: { view: viewpoint },
      });
    }),
  );
});
