import type { ScenarioDoc } from '../document/document.ts';
import { checksum } from './checksum.ts';

/**
 * The checksums of titles, descriptions and captions that stories had in earlier releases. A link carries these texts once anything in
 * them differs from the story's, such as a caption's time on other timers. Whoever rewords one adds its old checksum here.
 */
export const FORMER_WORDS: Readonly<Record<string, readonly string[]>> = {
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
  'nemesis-tikv': ['bfcbe340', '8bb4209f'],
  'fr-three-az-learners': ['53d9fd9b', 'a7365cdd', '145a8253', 'd536f774'],
  'fr-2-2-1': ['40e4c647'],
  'fr-agent-crash': ['e652aaac'],
  'fr-agent-partition': ['7951edff'],
  'fr-async-fetch': ['a676954f'],
  'fr-zone-change': ['f8473cf5', '48fe9dc0'],
  'fr-vs-leader': ['1e9050e9'],
  'fr-own-ack': ['4f160279'],
  'fr-trouble': ['dfddeac3'],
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
  'txn-large-sink': ['cb6fe7c3'],
  'ckpt-backfill': ['5e5a2a98'],
  'ckpt-view-fails': ['df8ed179'],
  'ckpt-barrier-rpc': ['0c952712'],
};

/** With today's wording in place of the story's former one, so that the page knows the story and can translate it. Edited texts stay. */
export function reworded(scenario: ScenarioDoc, story: ScenarioDoc): ScenarioDoc {
  const former = FORMER_WORDS[story.id];
  if (former === undefined) return scenario;
  const current = (text: string, today = text) => (former.includes(checksum(text)) ? today : text);
  return {
    ...scenario,
    title: current(scenario.title, story.title),
    shows: current(scenario.shows, story.shows),
    beats: scenario.beats.map((beat) => ({
      ...beat,
      caption: current(beat.caption, story.beats.find(({ id }) => id === beat.id)?.caption),
    })),
  };
}
