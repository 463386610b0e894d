import type { Action } from '../../model/command.ts';
import type { Frame } from '../../model/frame.ts';
import type { StoreId } from '../../model/ids.ts';
import type { SimTime } from '../../model/time.ts';
import { US_PER_MS } from '../../model/time.ts';
import type { StoryId } from './catalogue.ts';
import type { Pane, Panes, Spoiler } from './staging.ts';

export type ChapterId =
  'write' | 'leader' | 'split' | 'clock' | 'resolved' | 'capture' | 'sink' | 'disaster' | 'zones' | 'views';

/** Watch a story up to a question, predict, do something in the same story, and break a rule. */
export interface Chapter {
  readonly id: ChapterId;
  readonly story: StoryId;
  /** What it `conceals` appears after the reader's guess. */
  readonly panes?: Panes;
  /** What Watch and Predict hide as well. They have no chart, unless the answer is read from it. */
  readonly lessonHides?: readonly Pane[];
  readonly answerNeedsChart?: true;
  /** The story waits for the reader's guess here, and has shown the answer by `answeredAt`. */
  readonly askedAt: SimTime;
  readonly answeredAt: SimTime;
  /** The reader's task begins at this moment. A button does it for whoever does not find the way: it acts, or moves a command of the script. */
  readonly taskAt: SimTime;
  readonly task: { readonly act: readonly Action[] } | { readonly move: Action['do']; readonly to: SimTime };
  /** When the reader's own changes have done the task. Without it, any change has. */
  readonly isDone?: (frame: Frame) => boolean;
  readonly rule: string;
  /** Break takes this story in place of the rule's own. */
  readonly brokenIn?: StoryId;
  /** Stories about the other half of its subject, which its last part offers. */
  readonly leadsTo?: readonly StoryId[];
}

const ms = (count: number): SimTime => count * US_PER_MS;

/** A write that takes this long has waited: a healthy one takes under 4 ms. */
const WAITED_MS = 20;

export function stallDisk(store: StoreId): Action {
  return { do: 'fault', id: `disk-${store}`, fault: 'stall-disk', with: { process: `store-${store}` } };
}

export const CHAPTERS: readonly Chapter[] = [
  {
    id: 'write',
    story: 'one-write',
    panes: { hides: ['steps', 'verbs'] },
    ...{ askedAt: ms(2_050), answeredAt: ms(2_130), taskAt: ms(2_500) },
    task: { act: [stallDisk(2), stallDisk(3), { do: 'put', key: 'a', value: '4' }] },
    isDone: ({ outcome }) => (outcome.service.latency?.maxMs ?? 0) >= WAITED_MS,
    rule: 'R-ACK-AFTER-PERSIST',
    brokenIn: 'one-write',
  },
  {
    id: 'leader',
    story: 'a-store-dies',
    lessonHides: ['tide'],
    panes: { conceals: ['timestamps'] },
    answerNeedsChart: true,
    ...{ askedAt: ms(3_740), answeredAt: ms(5_600), taskAt: ms(5_600) },
    task: { act: [{ do: 'kill', process: 'store-2' }] },
    rule: 'R-VOTE-LOG-CHECK',
  },
  {
    id: 'split',
    story: 'hot-region',
    panes: { conceals: ['timestamps'] },
    ...{ askedAt: ms(2_000), answeredAt: ms(2_490), taskAt: ms(3_500) },
    task: { act: [{ do: 'splitRegion', region: 1 }] },
    rule: 'R-READ-EPOCH-RECHECK',
  },
  {
    id: 'clock',
    story: 'hlc-transfer',
    lessonHides: ['cluster', 'regions'],
    panes: { conceals: ['clock-switch', 'max-ts'] },
    ...{ askedAt: ms(3_040), answeredAt: ms(3_600), taskAt: ms(3_600) },
    task: { move: 'fault', to: ms(2_000) },
    rule: 'R-RMT-LEADER',
  },
  {
    id: 'resolved',
    story: 'resolved-ts',
    lessonHides: ['cluster'],
    panes: { conceals: ['timestamps'] },
    ...{ askedAt: ms(4_990), answeredAt: ms(7_200), taskAt: ms(7_200) },
    task: {
      act: [
        {
          do: 'fault',
          id: 'second',
          fault: 'stall-lane',
          with: { process: 'store-3', lane: 'apply', region: 3 },
        },
      ],
    },
    rule: 'R-LOCK-BEFORE-TS',
  },
  {
    id: 'capture',
    story: 'full-hands',
    lessonHides: ['cluster', 'regions', 'sink'],
    ...{ askedAt: ms(3_490), answeredAt: ms(7_400), taskAt: ms(1_900) },
    task: { act: [{ do: 'moveSpan', changefeed: 'cf-1', key: '', to: 'capture-b' }] },
    rule: 'R-REDISPATCH-FROM-CKPT',
  },
  {
    id: 'sink',
    story: 'sql-sink',
    lessonHides: ['cluster', 'regions'],
    panes: { conceals: ['repeats'] },
    ...{ askedAt: ms(6_490), answeredAt: ms(11_000), taskAt: ms(11_000) },
    task: { move: 'kill', to: ms(3_700) },
    rule: 'R-TXN-SINK-WHOLE',
  },
  {
    id: 'disaster',
    story: 'dr-undo',
    lessonHides: ['cluster', 'regions', 'sink'],
    panes: { conceals: ['histories'] },
    ...{ askedAt: ms(5_890), answeredAt: ms(7_000), taskAt: ms(7_000) },
    task: { move: 'disaster', to: ms(4_500) },
    rule: 'R-REDO-FIRST',
  },
  {
    id: 'zones',
    story: 'fr-vs-leader',
    lessonHides: ['cluster', 'regions'],
    answerNeedsChart: true,
    ...{ askedAt: ms(3_000), answeredAt: ms(3_500), taskAt: ms(3_500) },
    task: { act: [{ do: 'kill', process: 'store-2' }] },
    rule: 'R-RELAY-OWN-ACK',
    leadsTo: ['reads-three-ways', 'reads-zone-cut'],
  },
  {
    id: 'views',
    story: 'ckpt-global-vs-partial',
    panes: { conceals: ['commits', 'nodes'] },
    ...{ askedAt: ms(2_990), answeredAt: ms(9_000), taskAt: ms(9_000) },
    task: { act: [{ do: 'sql', text: 'ALTER SYSTEM SET scope = view', stream: 'global' }] },
    rule: 'R-STREAM-ALIGN',
  },
];

export const CHAPTER_PARTS = ['watch', 'predict', 'do', 'break'] as const;
export type ChapterPart = (typeof CHAPTER_PARTS)[number];

/** How far the reader has come. Predict is `guessing`, and then `guessed`. */
export type ChapterPhase = 'watching' | 'guessing' | 'guessed' | 'doing';

/** Until the reader's own turn no verb invites a click that would change the run. */
const PHASES: Readonly<Record<ChapterPhase, { hides: readonly Pane[]; conceals?: readonly Spoiler[] }>> = {
  watching: { hides: ['verbs'], conceals: ['table'] },
  guessing: { hides: ['verbs'], conceals: ['table', 'steps'] },
  guessed: { hides: ['verbs'] },
  doing: { hides: [] },
};

export function panesOfChapter(number: number, phase: ChapterPhase): Panes {
  const own = CHAPTERS[number - 1]?.panes ?? {};
  const { hides, conceals } = PHASES[phase];
  return {
    ...own,
    hides: hides.concat(own.hides ?? []),
    conceals: conceals?.concat(own.conceals ?? []) ?? [],
  };
}
