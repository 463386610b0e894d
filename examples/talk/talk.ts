import { readFileSync } from 'node:fs';
import { openDemo } from 'raftide/playwright';

// The talk is a lesson that was made in the page's Script tool. This only records it.
const link = readFileSync(new URL('link.txt', import.meta.url), 'utf8').trim();

// A rehearsal has few frames, and hardly any time to read.
const isRehearsal = process.argv.includes('--rehearse');

const demo = await openDemo(link, { size: { width: 1280, height: 720 }, pace: isRehearsal ? 0.1 : 1 });
try {
  await demo.record('talk.mp4', { fps: isRehearsal ? 2 : 30 });
  console.log(await demo.sentence());
  await demo.hold('6s');
  while (!(await demo.isAtLastStop())) console.log(await demo.next());
  await demo.picture('talk.png');
} finally {
  await demo.close();
}
