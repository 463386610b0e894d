import { libraryDoc } from 'raftide';
import { openDemo } from 'raftide/playwright';

// A rehearsal has no slow motion, few frames, and hardly any time to read.
const isRehearsal = process.argv.includes('--rehearse');
const haste = isRehearsal ? { pace: 0.1, rate: 2 } : {};

// The cluster and the load of a story, without its script.
const talk = {
  ...libraryDoc('first-light'),
  title: 'What does a change cost?',
  commands: [],
  beats: [],
  rate: 0.5,
};

const demo = await openDemo(talk, { at: '3s', theme: 'dark', size: { width: 1280, height: 720 }, ...haste });
try {
  await demo.record('talk.mp4', { fps: isRehearsal ? 5 : 30 });
  await demo.caption('Three availability zones, six Regions, and two captures that replicate every write.');
  await demo.play('1s');

  await demo.caption('A Region that has grown is [[region:2|split in two]].');
  console.log(await demo.split({ region: 2 }));

  await demo.caption('Two [[region:4 region:5|small neighbors]] are merged.');
  console.log(await demo.merge({ region: 4 }));

  await demo.caption('A leader is transferred to the client’s zone.');
  console.log(await demo.moveLeader({ region: 3, store: 1 }));

  await demo.caption('And when [[process:capture-b|a capture]] crashes?');
  console.log(await demo.killCapture({ capture: 'capture-b' }));
  await demo.picture('talk.png');

  const report = await demo.raftide.report();
  console.log(report.ok ? 'All checks passed.' : 'The run did not pass.');
} finally {
  await demo.close();
}
