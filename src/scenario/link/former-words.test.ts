import { expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import type { ScenarioDoc } from '../document/document.ts';
import { withTimers } from '../document/with-timers.ts';
import { libraryDoc } from '../library/index.ts';
import { originalScenarioOf } from '../library/original.ts';
import { decodeLink, encodeLink } from './codec.ts';
import {
  FORMER_CAPTION_TIMING_CHECKSUMS,
  FORMER_TEXT_CHECKSUMS,
  withCurrentWording,
} from './former-words.ts';

test('a link with a story’s former caption opens with today’s, and keeps what its sender wrote', async () => {
  const story = must(libraryDoc('ycsb-a'), 'the story');
  const withCaptions = (captions: Readonly<Record<string, string>>) => ({
    ...story,
    beats: story.beats.map((beat) => ({ ...beat, caption: captions[beat.id] ?? beat.caption })),
  });
  const link = await encodeLink(
    withCaptions({
      load: 'Mine.',
      drained: 'Both clusters hold the same records. The report has the figures.',
    }),
  );
  const opened = await decodeLink(link.ok ? link.value : '');
  expect(opened.ok && opened.value.doc.beats).toEqual(withCaptions({ load: 'Mine.' }).beats);
});

const today = (id: string) => must(libraryDoc(id), id);

/** Release 0.11.0 made this link after the first caption was edited, so it contains that release's title, summary and other captions. */
const LINK_OF_0_11 =
  '#/run/v2.hVZNbxw3DP0rAs-y4V17g2QuhWMnbVG7DWwXPhQ-cDXcGWW10lTS7MYO9r8HlOYzNlpf1iNSFPn4RL3vENodFLBa4ft3i-USJGwaKAAklE5B8R32UCwl6BIKOHhnqxNPOyqfQULU0RAU8FCTcOu9dm0Q2Sh0ELEmkTYIZwkkhNodAhTwlyWhsImt519rXRSeUNXsJkJ0nqRAWwpPjdEKo3aWl5twKu4oRPRR20rEGuMQxlnzLNZe2yoIHcUa1VZElzIIuCOxwdbEU3Hr9nkrCUNYkg_CbTbpuyY0sX7O5wuyZc5fW6VLsvGU8ycqobiQ0Nqozd8BiuVZ_pPA-T3WZK89astu0bckwWMkKM5OLyQo04ZIngHFlwDFP98zpPhysgAJFneM5DVGFIps9CQWcJSj0_Jtp-XM6fxtp_PRqfSjy2f0Ag_4DMcnCaExOv5Bz5wacLs0SNiBhH9BQgtPEpqSk3exJn-ZKujTSgc_HSVQVCUUtjVGQteaXCm-9JVyIv3XMh3sSbk9-WcOntAPUCx4OXU_f6QdpYejBFWjrWhDVE5AVJsEYmjQBigujpyMcnajK47qcRP5N2q15bYtuqZlDtwQBuLlD_2yq35VD53vebfo6Sup-ODRhg35qaXWa_I2NXqDJtBR5jL4xB35iq5qUts-3rLb1RD5-4gmW8esziTg2jq_Q3OT0rvVIWhbjSeeSdjht1fGxcBF47C8524-alu6w7RiT5V29jdCH9eEkU3vJhT2NDN1IY9962NwOeRtZ3wF4VADM6EveTUufTKk-D5P8XMNeYzOP-gdufannFRNZWvIJ7p9ddrGkxAx0oli2MgnXmL0zkzLTKXc6J2OXxgj23JzFqvecq2DctaSilROrrGEYNzhnj3uOk6OtMioJ-O1O9ihrrSNwb7lVv9uI_k9TocDMxHbgOYhpLtvjFOXNWE5YsAuZRq1O20fwusgzHpS29zzCU6rfnvUXYDxdnxEtXWbzawro_WT987fx7aj3vtxkFEI2tk7ChTn2GTDQzQzKgbczKruuxqcj-Q_mzbUEw4EbYeb0DdrjQatmgUZ-u8pOLOnG6e2N1jN8pmYfr5bE9M06khnZTTZNBJ8oyZ4DkCtM3hX2Ezjdqt36a4vOJClFGVL1KDRe5rGGno7ecfY-cVZuqONp4zMmJUnLDNHyj0jMmfCqh8czsyYUak_XdRqev0SI76lwzaoPeOgbdWNJ-axxYrKrpMDoMap7SPqOO1Nv_aKc2fHo4SD81seNmkOb7XlSbzT36iETi6E2jUsE-qutMVSwjY9MR_eSSBbXubThn7HWtvUyouhlVh-Ia9Su5YrCSUZijQsrSTs0bT08Tmmd2P5np8U5XY7tN0DgXFSZOmggKQG-hxVy__mpfR1YrTdgoSDjnWC0DvWR917drLmgjhKGiUn53BMT1qczIN0yFYbAxIa7xSFMAswbDifbvBZ2_zPnsW8FNprFfNcgOHdOWcMeIhPXsg-duYgR8qTqcm0hFtt6XSUCRmV0Xk6zPotV534-iiMC8TCKwjGjpVXllHnp-IqXbUgbCIp_9TaVlKs25gEVhpsDQ_2XuM9srA7uNaUoibT_DImNSI0JrZ6IzGWo4Fn26APOzXaa9TQhoZUlCJkjdg_QaI7gWuZgIEVajs79cPqv-DQISlQyf9Uek9WJGEiUpysbUPUxszV7wAZp2-wEjxVgqi8O2hbTdJJPZ-ls3irPZdD9en2CeZxL3tPxf1PlaegCaVd9uzSkYJ1sWurOivuvKxDL5gnebWhRTPP6-INnPrydBBpRw8L37cszZlDHUAt9-HpePwB?r=0.11.0';

test('a link saved by 0.11.0 opens with today’s wording, and keeps the edited caption', async () => {
  const story = today('wrong-remedy');
  const opened = await decodeLink(LINK_OF_0_11);
  expect(opened.ok && opened.value.doc).toEqual({
    ...story,
    beats: story.beats.map((beat, i) => (i === 0 ? { ...beat, caption: 'Mine.' } : beat)),
  });
});

/** Two stories as release 0.3.0 saved them. Since then, one has had a caption moved and reworded, and the other has gained a caption. */
const SAVED: readonly ScenarioDoc[] = [
  {
    ...today('late-status'),
    beats: [
      ...today('late-status').beats.slice(0, -1),
      { id: 'late', on: { at: 9_000_000 }, caption: 'The last checkpoint of the former owner reaches etcd.' },
    ],
  },
  { ...today('hlc-split'), beats: today('hlc-split').beats.slice(0, -1) },
];

test.each(SAVED)('$id with its former captions opens as the story, on either timers', async (saved) => {
  for (const timers of ['watchable', 'real'] as const) {
    const scenario = withTimers(saved, timers);
    const link = await encodeLink(scenario);
    const opened = await decodeLink(link.ok ? link.value : '');
    expect(opened.ok && opened.value.doc).toEqual(withTimers(today(saved.id), timers));
    expect(originalScenarioOf(scenario).beats).toEqual(today(saved.id).beats);
  }
});

test.each(SAVED)('$id keeps the moments of its captions once one was edited', (saved) => {
  for (const edit of [{ caption: 'Mine.' }, { on: { at: 1 } }]) {
    const beats = saved.beats.map((beat, i) => (i === 0 ? { ...beat, ...edit } : beat));
    expect(withCurrentWording({ ...saved, beats }).beats.map(({ on }) => on)).toEqual(
      beats.map(({ on }) => on),
    );
  }
});

test('former words belong to stories of the library', () => {
  expect(
    Object.keys({ ...FORMER_TEXT_CHECKSUMS, ...FORMER_CAPTION_TIMING_CHECKSUMS }).filter(
      (id) => libraryDoc(id) === null,
    ),
  ).toEqual([]);
});
