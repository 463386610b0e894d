import { openDemo } from 'raftide/playwright';

// A rehearsal has no slow motion, few frames, and hardly any time to read.
const isRehearsal = process.argv.includes('--rehearse');
const pace = isRehearsal ? 0.1 : 1;

const SCENES = [
  { story: 'ycsb-a', at: '2s', caption: 'RawKV CDC replicates every write.', verbs: ['move'] },
  {
    story: 'capture-joins',
    at: '9s',
    caption: 'TiCDC distributes tables across captures.',
    verbs: ['kill-owner'],
  },
  {
    story: 'dr-undo',
    at: '4s',
    caption: 'Undo rolls back to a syncpoint.',
    verbs: ['disaster', 'roll-back'],
  },
  {
    story: 'ckpt-global-vs-partial',
    at: '2.5s',
    caption: 'What does one failed view cost?',
    verbs: ['fail-view'],
  },
  {
    story: 'fr-vs-leader',
    at: '2s',
    caption: 'An agent relays entries within its zone.',
    verbs: ['cut-agent'],
  },
];

const demo = await openDemo('ycsb-a', { size: { width: 1280, height: 720 }, pace });
try {
  await demo.record('designs.mp4', { fps: isRehearsal ? 5 : 30 });
  for (const { story, at, caption, verbs } of SCENES) {
    await demo.open(story);
    await demo.show({ rate: isRehearsal ? 4 : 1 });
    await demo.seek(at);
    await demo.caption(caption);
    for (const verb of verbs) console.log(await demo.verb(verb));
  }
} finally {
  await demo.close();
}
