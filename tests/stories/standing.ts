import type { Engine } from '../../src/engine/index.ts';
import { plainOf } from '../../src/ui/narration/markup.ts';
import { writtenCaptions } from '../../src/ui/narration/narrate.ts';
import { playOn } from '../../src/ui/narration/pace.ts';
import { progressOf, quietStretchOf, readingPaceOf } from '../../src/ui/narration/reading.ts';
import { speak } from '../../src/ui/strings/index.ts';

/** A slow machine's frame, in which a playhead could jump over a caption. */
const FRAME_S = 0.2;

/** Plays a finished run at the page's pace, in both languages. Returns the captions that go before they can be read. */
export async function hurriedCaptions(engine: Engine): Promise<string[]> {
  await speak('zh');
  const chinese = hurried(engine);
  await speak('en');
  return [...hurried(engine), ...chinese];
}

function hurried(engine: Engine): string[] {
  const { doc } = engine;
  const marks = engine.marks();
  const captions = writtenCaptions(doc, marks, engine.at, Infinity);
  const times = { at: captions.map(({ at }) => at), reached: Infinity };
  const frames: number[] = [];
  for (let now = 0; now < (captions.at(-1)?.at ?? 0);) {
    frames.push(captions.findLastIndex(({ at }) => at <= now));
    const pace = [
      ...readingPaceOf(doc, marks, times, now, doc.rate),
      ...quietStretchOf(doc, progressOf(doc, marks, now)),
    ];
    now = playOn(pace, now, FRAME_S * 1e6, doc.rate);
  }
  return captions.slice(0, -1).flatMap(({ words }, index) => {
    const stands = frames.filter((shown) => shown === index).length * FRAME_S;
    // Twenty letters or ten Chinese characters a second.
    const needs = Math.max(3, plainOf(words).replaceAll(/\p{Script=Han}/gu, '..').length / 20);
    return stands + 1e-6 < needs ? `${stands} s of ${needs}: ${words}` : [];
  });
}
