import { openDemo } from 'raftide/playwright';

// A rehearsal has few frames, and hardly any time to read.
const isRehearsal = process.argv.includes('--rehearse');

const demo = await openDemo('#/design/undo', {
  size: { width: 1280, height: 720 },
  pace: isRehearsal ? 0.1 : 1,
});
try {
  await demo.record('path.mp4', { fps: isRehearsal ? 2 : 30 });
  console.log(await demo.sentence());
  await demo.hold('6s');
  while (!(await demo.isAtLastStop())) console.log(await demo.next());
} finally {
  await demo.close();
}
