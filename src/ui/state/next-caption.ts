import type { SimTime } from '../../model/time.ts';
import type { Controller } from './controller.ts';
import { narrate } from '../narration/narrate.ts';

/** No sentence is meant to stand for less than this much of the viewer's time, in µs, so a search in such strides finds each. */
const STRIDE_US = 1_700_000;
/** So many strides are tried before the page gives up: a minute of most stories. */
const STRIDES_MAX = 80;

/** Goes on until something new is told, and waits there; or back to what was told before. */
export async function goToCaption(controller: Controller, by: 1 | -1): Promise<void> {
  const { store } = controller;
  const since = (): SimTime => narrate(store.getState(), store.getState().frame, store.getState().cursor).at;
  const go = async (at: SimTime): Promise<void> => {
    await controller.seek(at);
    await controller.idle();
  };
  controller.pause();
  await controller.idle();
  const known = since();
  if (by < 0) {
    await go(known - 1);
    await go(since());
    return;
  }
  const stride = STRIDE_US * (store.getState().scenario?.rate ?? 1);
  for (let i = 0; i < STRIDES_MAX && !controller.atEnd(); i++) {
    const at = store.getState().cursor + stride;
    await go(at);
    // The visitor has gone elsewhere meanwhile.
    if (Math.abs(store.getState().cursor - at) > stride && !controller.atEnd()) return;
    if (since() <= known) continue;
    // A stride may have passed more than one sentence.
    let next = since();
    for (await go(next - 1); since() > known && since() < next; await go(next - 1)) next = since();
    await go(next);
    return;
  }
}
