import type { CaptionSpec, ScenarioDoc } from '../document/document.ts';
import { timersInUseOf } from '../document/timers.ts';
import { withTimers } from '../document/with-timers.ts';
import { libraryDoc } from '../library/index.ts';
import { checksum } from './checksum.ts';

/**
 * The checksums of the titles, descriptions and captions that stories had in earlier releases. Old links contain these texts if anything in
 * them differed from the story's, even just a caption's time. When you reword one, add its old checksum here.
 */
export const FORMER_TEXT_CHECKSUMS: Readonly<Record<string, readonly string[]>> = {
  'first-light': ['a01a739b', '70f4947f'],
  'a-store-dies': ['34eed001'],
  'resolved-ts': ['41110b23', '8e3837bf'],
  'rawkv-case-1': ['3ef2dfef'],
  'ycsb-a': ['08e0a99e', '717e4ca1', '9a02d709', '082855c6', '6e582dbb'],
  'capture-joins': ['a0c9903e', '8afd26c2'],
  'owner-switch': ['21142b06'],
  'lost-lease': ['48eb3604'],
  'both-directions': ['9ca619af'],
  'full-hands': ['80e72b73', 'bedb9a05'],
  'zombie-writer': ['3994f96a', '39018552'],
  'ddl-no-way-back': ['b799b1c6'],
  'collected-too-early': ['89066e1a'],
  'one-batch-twice': ['73d2e186'],
  'nemesis-tikv': ['bfcbe340', '8bb4209f', 'c24fd5e3'],
  'fr-three-az-learners': ['53d9fd9b', 'a7365cdd', '145a8253', 'd536f774'],
  'fr-2-2-1': ['40e4c647', 'ea615961'],
  'fr-agent-crash': ['e652aaac'],
  'fr-agent-partition': ['7951edff', '12e28211'],
  'fr-async-fetch': ['a676954f'],
  'fr-zone-change': ['f8473cf5', '48fe9dc0'],
  'fr-vs-leader': ['1e9050e9'],
  'fr-own-ack': ['4f160279'],
  'fr-trouble': ['dfddeac3', '3932ba41'],
  'dr-nothing': ['100e930c'],
  'dr-syncpoint': ['100e930c'],
  'dr-undo': ['100e930c'],
  'dr-redo': ['07a93bac', '100e930c'],
  'dr-store-outage': ['8ce98120', '100e930c'],
  'dr-syncpoint-race': ['100e930c'],
  'dr-flashback': ['2b33083e', '100e930c'],
  'dr-gc-too-short': ['854aed11', '100e930c'],
  'dr-switchover': ['100e930c', '1b2cd112'],
  'br-restore-then-follow': ['55bc7c9a', '4cc3509d', '14e597f3'],
  'txn-fair-queue': ['07f44d0f', '293951a1'],
  'txn-large-sink': ['cb6fe7c3', '1f7717fb'],
  'ckpt-backfill': ['5e5a2a98'],
  'ckpt-view-fails': ['df8ed179'],
  'ckpt-barrier-rpc': ['0c952712'],
  'rawkv-case-2-between': ['f2f16afe', '74a290e3'],
  'rawkv-case-3-1-split': ['baa43899'],
  'store-replaced': ['a9d84c2d'],
  balance: ['57319b22', '36273f91'],
  'merge-rollback-minority': ['6f0bd516'],
  'merge-crash-in-snapshot': ['4363ae4a', 'c9d16b09'],
  'lease-in-merge': ['70dd369e', 'a699b8e5', '14d1780e'],
  'h3-flush-too-early': ['a5fb9d98'],
  'h4a-stamped-before-elected': ['a1401664', 'b557e67c'],
  'h4b-stamped-then-deposed': ['e491b393', '03c6c550'],
  'h5-merge-without-flush': ['ff923f2d'],
  'hlc-merge': ['bb316de2', 'b2feec11'],
  'h7-snapshot-without-max-ts': ['da200ed4'],
  'hlc-unapplied': ['059f3398'],
  'hlc-resolved-ts': ['4ee6213d', 'ea65c052'],
  'h10-failed-flush': ['96a763b9', '9b669dee'],
  'h11-pd-falls-back': ['9206f744'],
  'h12-clear-after-insert': ['8c5a9475'],
  'pd-failover-and-back': ['ddd2f3fa'],
  'pd-leader-paused': ['97de0452'],
  'address-reused': ['c2124ffc'],
  'scan-meets-split': ['758d7961'],
  'three-streams': ['26c96a5d'],
  'ddl-truncated-twice': ['3bf5aa8e'],
  'split-behind-leader': ['87979674', '2656addc', 'c89e1ea2', '56c2312b'],
  'stale-leader': ['241d2e4a'],
  'former-owner': ['ee1daab6', '0b841090'],
  'late-status': ['94af8471'],
  'one-write': ['56b5b12f'],
  'ack-before-disk': ['3ac6608d'],
  'old-term-entry': ['d10be9aa'],
  'incomplete-log': ['43c17d67', 'b087ae56'],
  'vote-before-disk': ['dfd1fd9f', '59382ed9'],
  'deposed-reader': ['83f6dbdc'],
  'ckpt-two-databases': ['52c66fdf'],
  'nemesis-streaming': ['e3de57a0'],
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
export function captionTimingChecksum(beats: readonly CaptionSpec[]): string {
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
  const former = FORMER_TEXT_CHECKSUMS[story.id] ?? [];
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
