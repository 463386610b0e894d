import { choose, expect, openAt, seek, test, thing, until, upstream } from './helpers.ts';
import { say } from './strings.ts';

/** Stores come and go with a click, as operators do it with `pd-ctl` and `tiup`. */
test('a new store takes the place of one that is taken out of service', async ({ page }) => {
  await openAt(page, 'ycsb-a', '1s', 'servers');
  await choose(page, thing(page, /^AZ 2/), say.offers.addStore('AZ 2'));
  await until(page, 'a fourth store', (frame) => frame.stores.some(({ id }) => id === 4));
  await seek(page, '2s');
  await choose(page, thing(page, /^store 2$/), say.offers.deleteStore(2));
  const frame = await until(page, 'an empty store 2', (now) =>
    now.stores.some(({ id, service }) => id === 2 && service === 'Tombstone'),
  );
  expect(upstream(frame).every(({ stores }) => stores.includes(4) && !stores.includes(2))).toBe(true);
});
