import type { CaptionSpec, ScenarioDoc } from '../document/document.ts';
import { timersInUseOf } from '../document/timers.ts';
import { withTimers } from '../document/with-timers.ts';
import { libraryDoc } from '../library/index.ts';
import { checksum } from './checksum.ts';

/**
 * The checksums of the titles, descriptions and captions that stories had in earlier releases, separated by spaces. Old links contain these
 * texts if anything in them differed from the story's, even just a caption's time. When you reword one, add its old checksum here.
 */
export const FORMER_TEXT_CHECKSUMS: Readonly<Record<string, string>> = {
  'first-light':
    'a01a739b 70f4947f 5f54969e b38135e8 34cae26b b2d61580 6f355299 5d87194c 6dd1a0b9 3a1aa9fc 53695747 a37fe99f 299cc2b0',
  'a-store-dies': '34eed001 5d6eb059 855113cf 2a33bbb7 7c3ed2ec',
  'resolved-ts':
    '41110b23 8e3837bf b242690d dc57a560 74b56fb1 8e5c1cf0 a2e794d5 18c7f1b8 b4a4ee33 ee502f15 69748600',
  'rawkv-case-1': '3ef2dfef 8de2cea4 a1031471 bdd43adb 2aff5913',
  'rawkv-case-2-between': 'f2f16afe 74a290e3 1878d83f 31f0e538 4c1ef94d',
  'rawkv-case-2-after': '2a9173fe 99cdab3d 0b6141cf 4c1ef94d',
  'rawkv-case-3-1-split': 'baa43899 3d541040 4c1ef94d',
  'rawkv-case-3-2-merge': '31f96d15 270a8de6 e472fb1e 4c1ef94d',
  'rawkv-case-3-3-transfer': '820b052f aedb30d1 75d7b610 71bf3ade 4c1ef94d',
  'store-lost': '70f1e312 d31fa207 912976e7',
  'store-replaced': 'a9d84c2d a5312356 37ccc705 df2a97ae 3ff26d21',
  'slow-disk-evicted': 'bc02a55f 02043913 02accff2 1af58b98 512b281f',
  'majority-lost': '0713a6d9 cbfc80a9 95c2eeb8 1c79faea 4a5cbc54',
  balance: '57319b22 36273f91 08857ff9 2713b45d 8288076e 7f1c10a2 1917d165 7a955f04',
  'hot-region': '2d06ec08 6683c53f',
  'az-move': 'f5ca35df 3e22d15e b407e203 7281905f',
  'merge-generations': '393482d2 31eebb7e',
  'merge-rollback-minority': '6f0bd516 77bbda34 84776bb4 afe72af7 53eb9fd5 8e6bdbac 2dab8af8 0d210376',
  'merge-restart': 'c88d4381',
  'merge-crash-in-snapshot': '4363ae4a c9d16b09 8ebb2789',
  'deaf-leader': '44dc48a2 59076109',
  'lease-in-merge': '70dd369e a699b8e5 14d1780e 8f150c86 ede50781 30c7f74c',
  'forgotten-lease': 'dc29fa3f 2185d0f1 1e35253d',
  'lonely-candidate': '97085c63 88e05c83 36646c20',
  'read-across-split': '466c2e18 d32e6456',
  'read-before-own-term': '66f21dda 2ebfff13 bd25ded8 2fcec33a 432cf0e4 5123111c',
  'late-heartbeat': '213ca673 59076109 92b5d499 441fbec4 03a04471',
  'cas-sent-twice': 'a491c95b 013776a6 cb382cab c5c87661 76d4e600 85c86a5f',
  'merge-meets-transfer': 'fbe7f841 44589af4 a8ac547f',
  'h1-transfer-without-flush': '17c5e681 e995ea5e 892f0101 dd74d0ba 0540c285',
  'h2-flush-too-late': 'd48b808f e995ea5e 892f0101 9a3b3699',
  'h3-flush-too-early': 'a5fb9d98 4aca496e 1f77c4fe 7fc74395 b780b049 7f4d9e26',
  'h4a-stamped-before-elected': 'a1401664 b557e67c 1d6adf45 a74da480 e995ea5e 892f0101 843c6bcd e6e07c80',
  'h4b-stamped-then-deposed': 'e491b393 03c6c550 89b591ea 5c772b17 564e0b11 a5c09c86 3f3d467b 61f3601e',
  'h5-merge-without-flush': 'ff923f2d 75715698 e995ea5e 892f0101 02f9169b 18e1a1cf',
  'h6-merge-on-one-store': 'ab725c6b ec7c3f3c e995ea5e 354ff876 a312921c ca42aa92',
  'hlc-transfer': 'f5957114 892f0101',
  'hlc-split': '995f11aa f5957114 892f0101 6527dea8',
  'hlc-merge': 'bb316de2 b2feec11 5275484b 892f0101 374a5235',
  'h7-snapshot-without-max-ts': 'da200ed4 96de6600 892f0101 746610a0 76c73046',
  'hlc-unapplied': '059f3398 0239a926 4a1b0d40 892f0101 76fcc7c7',
  'hlc-resolved-ts': '4ee6213d ea65c052 0e11100e d67edbef 72f12c5a d7004ecb 40a4bfc6',
  'h10-failed-flush': '96a763b9 9b669dee 60552da0 4fc7fdd5 9261ddc3 fbbe1a12 b51368a0',
  'h11-pd-falls-back': '9206f744 4530d83b 1928d89c 2177991a dc1e75d8 37431402 d0b73a2a 3fd9997f',
  'h12-clear-after-insert': '8c5a9475 e37cca62 e995ea5e 892f0101',
  'pd-failover-and-back': 'ddd2f3fa 837240a5 88aa5725 97dbc20e 0980a0c7',
  'pd-leader-paused': '97de0452 b19ff546 cddd314a 3d86aec8',
  'pd-late-save': '80785f5f be20ca01 869e0a51',
  'h8-lock-after-ts': '8c441187 93f4eb3a 6bf91f7a 39698661 43c70f51',
  'h9-cas-order': '6c5feac7 ae2d84ed',
  'ycsb-a': '08e0a99e 717e4ca1 9a02d709 082855c6 6e582dbb cf43168b c8261f27 b06b65b1 3cbbb23f',
  'busy-feed': '5ba7ed7f 353df0f0 39275a71 e8260d18',
  'late-feed': '626037da cd5d8ebc fc60aae6 33c4d344',
  'capture-joins':
    'a0c9903e 8afd26c2 802efdc1 b3d1fc1d c7de3935 4897ee4c 8ca5c988 8eb69ebe c0f50711 f100103a 4c422a1e',
  'owner-switch': '21142b06 92b867a4 bf7d8552 baa068f8 5efe0729 4ab948e0',
  'wrong-remedy': '7bfc6e1b a5656feb f746d34d b37bc293 818bd071 1841156a',
  'lost-lease': '48eb3604 8d8c5997 97e59201 96f6e02a',
  'address-reused': 'c2124ffc 98638d3b dedc2d87 63b58157 5f338a24',
  'both-directions': '9ca619af b2754f23 fa4b293e 8710a1c0 54386b17 cdba157f 2c77360c',
  'full-hands': '80e72b73 bedb9a05 2860dd73 d1d72a13 f730e50c 2eb45ad3 1f284576',
  'zombie-writer': '3994f96a 39018552 2401ab0b ea8fa9fb a6cc1d0f',
  'one-lock-holds-all': '3923f2ff 9db13c99 dd25ccff 30f4494c 7d50c9df f46e0ba2',
  'rts-lock-free': '61bd9c6f 4bc204b4 1df83559 cc9b14d1',
  'stuck-quorum': '5df667ee 76d67819 54bc359c 8e15a0cb f942bb92',
  'slow-capture': '845aff49 b32b59e9 0bfc068b 9b1d63bb',
  'merged-away': '1a68d805 04fab192 6bc2b1dd',
  'scan-meets-split': '758d7961 db356a7e',
  'silent-store': '010582e0 72deb5c9 941e9a16 58d48a2b e3d4f1c9',
  'mq-consumer': '169f871a b532fe59',
  'mq-order-lost': '76836d5a fda67835 32c40ded',
  'storage-sink': 'e3726a9f 589a0109 d7b24086',
  'sql-sink': '29dd82c2 ecda57a7 c3d5cdca 1a4d8af3',
  'three-streams': '26c96a5d 079c63e2 9ad49e41 e1715525',
  'target-says-no': '5c846fe2 85d8f05d f19646e6 fae41d1b e8c2a8af afb0a628 39806674 568d4fee',
  'ddl-every-kind': '0a078540 c4565670 fe58fc64 fbbd1d82 ac565d4e',
  'ddl-index-stops-checkpoint': '23482b3f 30db4387 c246049c b7b1c620 6f09f0d8 ed6a08d3 deb5dd17 fa30d942',
  'ddl-job-lock': '96402a67 ab519610 9b162fc9 adf5053f 5326db03 0a244520 d90c5a10',
  'ddl-lost-alter': '1fe357ec 0a2e6b0f 8621ceed 1d95e2b7 e49d827a',
  'ddl-paused-midway': '7442f6ca e2a1cf12 7c115bbe',
  'ddl-truncated-twice': '3bf5aa8e 647c6dda 0eecc758 5368463e 716f25bf',
  'ddl-column-first': '2e12336b f326cb38 def1c03c e02f4044 abaf145a a9b69228',
  'ddl-behind-index': 'c5ddaa67 058d87d4 04843045 614d4afd 2c9330d9 0682d236 b80747c9 3a52d22f',
  'ddl-by-name': 'a7232ecf 411e25c7 f8677dbf 639334d3 a2b6962c e5be638f',
  'ddl-no-way-back': 'b799b1c6 35f773c0 c179ae10 25eb3312 69e51862 c4681cbc 8f9c17ca',
  'many-changefeeds': '7cc43441 f52baa4f e1b49390 51321057',
  'slow-sink-backpressure': '98e3f000 209accf4 a04d816c',
  'span-hot-key': 'e4fcddea 1bc742e6 e773126e',
  'alerts-fire': '868f20af 8dca0c66 c300850a ac0d4fb4 0afbd59a f237efcb d0d5474b c1a7eebd',
  'merge-resolved-ts': 'b882719d b6f7dcea 29385b30 1a0738a0',
  'split-behind-leader': '87979674 2656addc c89e1ea2 56c2312b ff1a7946 d822acd3 343e4895',
  'stale-leader': '241d2e4a 50f0683a b6ded8ce a8e916d3 53b13a01',
  'merge-subscribed-twice': 'f3508b59',
  'former-owner': 'ee1daab6 0b841090',
  'late-status': '94af8471 1e103ca4 adfe7755',
  'collected-too-early': '89066e1a 653fe51b 733c6c2c 5b00f488',
  'rts-before-init': '02d85ba8 a8ade80f',
  'one-batch-twice': '73d2e186 d0beba2b',
  'nemesis-tikv': 'bfcbe340 8bb4209f c24fd5e3 6b973286 1df2ca63 4f81b0b2 c3a95dd5 e95b1425',
  'txn-bank': 'e0928b83 3f082043 cda45682 b445b253',
  'txn-follow': '4dcf7357 94cd80e3 fc24f5f3 977d65fa 426bd1d6 7d4ac139 09c32dff 9beb5f3c 31306ed3',
  'txn-long-or-large': '4a813b11 021ecc80 8e4c064e 225e5293 ba766a03 4eef8424',
  'txn-deadlock': '16ad282a 31e51120 cf6b9214 a54b1b8d',
  'txn-fair-queue':
    '07f44d0f 293951a1 65f24bf4 d563f71c 84c595ee e6d15287 ee7fbdbe 3cbc187b 5a223562 88ecb98b 7556e41f aae8885f',
  'txn-locks-move': '804ea62a b16e582b eb763652 388eeb01 2b6ac0ec 30a7bc78 92e589d4 2e89596c',
  'txn-lock-lost': 'f1a6db77 9ed57293 f194c602 aaceb66d',
  'txn-large-sink': 'cb6fe7c3 1f7717fb 350e4a73 6836c6c5 0b1660b3 4b351334 056dfb71 e70ab14e d76aeeaa',
  'half-committed': '38812744 1745b1d5 24546919',
  'late-lock': 'e937c8d5 6365da1a',
  'txn-lock-holds-resolved-ts': '9952c33e 5976c841 b21f324a 6fbf9918 c0aedb11 bd75185e',
  'stuck-lock': 'e4f82143 20ebaa1d 76e4a90f d81951a9 5fc5f28d',
  'async-commit': '49147c27 8e2051e8 d220aa9c',
  'locks-before-feed': '37fac274 d59411dd ed1d69f1',
  'old-observation': 'a1789c29 dcdc86b5 50d46d1a e2896c55 13e754ea ddb485e9',
  'one-write': '56b5b12f 455b50a2 e09c0f2d 23850fc3 99687a89 1f4234cf f1119520 ecf29b54 e03dd8de',
  'split-vote': '03d01581 dd62accd 0930dc6a a2360e76 9f80836f 670ce6d5 695a1c88',
  'ack-before-disk': '3ac6608d d90b024e 2f70aa77 21f0c9ca 5b86f9b8 8c317f44',
  'old-term-entry': 'd10be9aa 776b519b 2ebfff13 75a67262 04cd580d c4644933 331d1d95 b8b82e1c f8bc4734',
  'joint-halves': '43a3e2dc d3189279 eecadab5 60d5ab17',
  'incomplete-log': '43c17d67 b087ae56 7b89f8d6 2ebfff13 75a67262 89b1dd27 e027d877 5ff98365 08b261b9',
  'vote-before-disk': 'dfd1fd9f 59382ed9 f77f0ef1 2f70aa77 12af294c 02e87753',
  'deposed-reader': '83f6dbdc 6a428697 2185d0f1 51dc5421 03cbe10a',
  'write-without-pd': '68368bf5 d61d439c',
  'fr-three-az-learners': '53d9fd9b a7365cdd 145a8253 d536f774 ca86d3d3 bafe2e96 1e571789 65b7b9a8',
  'fr-2-2-1': '40e4c647 ea615961 d8811a96 a4e3f4c1 362fc595',
  'fr-agent-crash': 'e652aaac 67316b3c 36a20a36 a9533be1 5196e2c5',
  'fr-agent-partition': '7951edff 12e28211 bdb27433 b1d1bfae 36a20a36 f477aadb 28da084c',
  'fr-async-fetch': 'a676954f a39fde43 b9b3e0ed 572267a3',
  'fr-zone-change': 'f8473cf5 48fe9dc0 7ad16f6f a08d74a0 b93b3a75 b5bf8df5 7cd8955f',
  'fr-vs-leader': '1e9050e9 66ec4095 b013fa55 455f5379 d5d74334 a4d8ef2c',
  'fr-own-ack': '4f160279 cbd44a78 94649504',
  'fr-late-read': 'ef1935dd b9b3e0ed 208eb448 9f14a722',
  'fr-trouble': 'dfddeac3 3932ba41 42869f75 77278482 68f0bcba 7a40e5b1',
  'reads-three-ways': 'e6973210 76959f38 d4f28529 ffcc81b2 ad38287e',
  'reads-zone-cut': '27a843cb 1ad1e419 d46daaf3 5221313d eeed4dff 716b4876',
  'reads-lock-holds-safe-ts': '904e5bb7 a58b029a 527f31dd 4de31c31 7f599a5e 4f8bfada',
  'reads-too-old': '2e5d7670 ca6cf5d2 b2648042 603f334a 0e3be8fe',
  'reads-follower-waits': 'c5c18747 030441aa 68347dcf 9fc1b67c fed663c8 1c8f3864',
  'reads-through-merge': '8c5c293f 020d1af4 28f38b2e abb9f290 99622bcf 71a1aa07',
  'dr-nothing': '100e930c 38e603a4 bd4b3961 cd1655bf 8d9b56f6',
  'dr-syncpoint': '100e930c 779509da 91de18b9 f9533eae 5f773566',
  'dr-undo': '100e930c d3d48151 91de18b9 d7ba7000 5ec8ac5f',
  'dr-redo': '07a93bac 100e930c 0d8e0d1d dad4ee04 3301898e c45cd124',
  'dr-store-outage': '8ce98120 100e930c 1b615677 dad4ee04 76162bd2 9daf84d4 3c71ba8a',
  'dr-syncpoint-race': '100e930c e3feea64 91de18b9 9f1e4dd9',
  'dr-flashback': '2b33083e 100e930c 84e39786 91de18b9 f9533eae 604695db',
  'dr-gc-too-short': '854aed11 100e930c c88f4a48 91de18b9 427045df c75bfa5a',
  'dr-switchover': '100e930c 1b2cd112 ab80cb07 df199db8 98dac375 8146261c',
  'br-restore-then-follow': '55bc7c9a 4cc3509d 14e597f3 44404ee3 4a3f3af5 98b568ed 200dca6c e97aa94e',
  'ckpt-whole-way': '37242b52 bbb09486 559df27b',
  'ckpt-slow-view': 'e2b8e125 14f42906 ab98cf49',
  'ckpt-global-vs-partial': '6411659d 3e9bf0f4',
  'ckpt-view-fails': 'df8ed179 e31fc19c',
  'ckpt-two-databases': '52c66fdf 4050bb17 5075c611 dff53cb1 ac62633a',
  'ckpt-backfill': '5e5a2a98 1585741e 8b5f5af3',
  'ckpt-query-epoch': '15dbdc0c 0186fc6e ba8ecfe7 89007a9a 9fc41e94 75f124c2',
  'ckpt-retention': 'e0fa34e9 edb92f21 88b06153 9bf68b17 c359ad2e',
  'ckpt-barrier-rpc': '0c952712 bffc2029 c5388fff 93d8f32a 12d62d77 bf8a4537',
  'nemesis-streaming': 'e3de57a0 ff74ce91',
  large: '5b2b45b8 489af4bc 1ecc9f0c 25b4167e',
  huge: 'c8d83ca4 180c657b',
  'two-feeds': 'db07f34e',
};

/**
 * The `captionTimingChecksum` values that built-in scenarios had in earlier releases, on fast and on production timers. When you move or
 * add a caption, add the old checksums here.
 */
export const FORMER_CAPTION_TIMING_CHECKSUMS: Readonly<Record<string, readonly string[]>> = {
  'rawkv-case-3-1-split': ['ab06211b'],
  balance: ['b7e1d4d6'],
  'hot-region': ['199b9709'],
  'merge-rollback-minority': ['accaa4ed'],
  'read-across-split': ['d1f19b65'],
  'h1-transfer-without-flush': ['b9a9e219'],
  'h2-flush-too-late': ['e8cd58da'],
  'h3-flush-too-early': ['cb98a204'],
  'h4a-stamped-before-elected': ['0484a7bd'],
  'h4b-stamped-then-deposed': ['6115a76f'],
  'h6-merge-on-one-store': ['938e26c3'],
  'hlc-split': ['052f41b9'],
  'h7-snapshot-without-max-ts': ['b0d88734'],
  'pd-late-save': ['5b7fe2bd'],
  'capture-joins': ['76b5cd2f', 'f2f5d5fe'],
  'ddl-no-way-back': ['cdccf14d', 'b3220469'],
  'late-status': ['0f7c1cbd', '559fbbcd'],
  'txn-follow': ['0abd422c', '6184f29b', '75409c1c', 'bdbee6de'],
  'txn-long-or-large': ['a7d8b22c', 'fb4554e5'],
  'txn-locks-move': ['4ff0b707', 'b9d79a59'],
  'txn-lock-lost': ['412f4953'],
  'txn-large-sink': ['9290eb8e', '6272f89f', 'be4b76ed'],
  'old-term-entry': ['e056137c'],
  'incomplete-log': ['e06d5e33'],
  'vote-before-disk': ['c88d4a27'],
  'fr-2-2-1': ['355e21ce', 'b7b0d167'],
};

/** Returns a checksum of the ids, triggers and suggested actions of a list of captions, but not of their texts. */
function captionTimingChecksum(beats: readonly CaptionSpec[]): string {
  const rows = beats.map(({ id, on, tryNext }) => [
    id,
    'at' in on ? on.at : [on.kind, on.nth, on.region, on.process],
    tryNext,
  ]);
  return checksum(JSON.stringify(rows));
}

/**
 * Replaces a story's former wording with the current one, so that the page recognises the story and can translate it. Texts that a user
 * edited stay. Captions are moved or added only if none was edited.
 */
export function withCurrentWording(scenario: ScenarioDoc): ScenarioDoc {
  const story = libraryDoc(scenario.id);
  if (story === null) return scenario;
  const former = FORMER_TEXT_CHECKSUMS[story.id]?.split(' ') ?? [];
  const updateWording = (text: string, today = text) => (former.includes(checksum(text)) ? today : text);
  const captionOf = (beat: CaptionSpec) => story.beats.find(({ id }) => id === beat.id)?.caption;
  const beats = scenario.beats.map((beat) => ({
    ...beat,
    caption: updateWording(beat.caption, captionOf(beat)),
  }));
  const hasFormerTiming =
    FORMER_CAPTION_TIMING_CHECKSUMS[story.id]?.includes(captionTimingChecksum(beats)) === true;
  const isOutdated = hasFormerTiming && beats.every((beat) => beat.caption === captionOf(beat));
  return {
    ...scenario,
    title: updateWording(scenario.title, story.title),
    shows: updateWording(scenario.shows, story.shows),
    beats: isOutdated ? withTimers(story, timersInUseOf(scenario).timers).beats : beats,
  };
}
