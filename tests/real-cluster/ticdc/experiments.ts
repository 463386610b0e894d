/** The experiments with TiDB and TiCDC. Their steps are actions, in which `<role>` stands for the process that has that role at moment 0. */

/** The experiments' tables, each of one Region, with its initial leader's store and its initial capture. */
export const TABLES = [
  { name: 'ta', store: 1, capture: 'owner' },
  { name: 'tb', store: 2, capture: 'worker' },
  { name: 'tc', store: 3, capture: 'owner' },
  { name: 'td', store: 1, capture: 'worker' },
  { name: 'te', store: 2, capture: 'owner' },
  { name: 'tf', store: 3, capture: 'worker' },
] as const;

/** Returns a key of a table. The tables of a document get the ids from 3 on. */
export const keyOf = (table: string, row = 0): string =>
  `t${3 + TABLES.findIndex(({ name }) => name === table)}_r${row}`;

type Step = readonly [at: number, action: string];

export interface TicdcExperiment {
  readonly id: string;
  readonly steps: readonly Step[];
  /** The second from which the recovery is counted. Default 0. */
  readonly from?: number;
  readonly end: number;
  /** True if the load ends when the experiment starts. */
  readonly isIdle?: true;
  /** True if the table `tf` begins as two Regions. */
  readonly hasHalves?: true;
  /** The seconds between which the figure `flowing` lists the tables that reach the database. */
  readonly window?: readonly [number, number];
}

const PD = ['<pd-leader>', '<pd-follower>', '<pd-third>'];
const TF = keyOf('tf');

function cut(these: readonly string[], those: readonly string[]): Step[] {
  const links = these.flatMap((from) => those.map((to) => `from=${from} to=${to}`));
  return links.map((link, i) => [0, `fault id=cut-${i} fault=cut-link ${link}`]);
}

const atOnce = (action: string): Step[] => [[0, action]];
const hangDisk = (io: string) => atOnce(`fault id=disk fault=stall-disk process=store-3 io=${io}`);
const PAUSE = 'pauseChangefeed changefeed=cf-1';
const RESUME = 'resumeChangefeed changefeed=cf-1';

/** The steps of each remedy, timed from the moment at which it is applied. */
const REMEDIES = {
  nothing: [],
  drain: atOnce('drainCapture process=<worker>'),
  evict: atOnce('evictLeader store=3'),
  resign: atOnce('resignOwner'),
  'kill-worker': atOnce('kill process=<worker>'),
  'term-worker': atOnce('terminate process=<worker>'),
  'restart-worker': [...atOnce('kill process=<worker>'), [3, 'restart process=<worker>']],
  'kill-owner': atOnce('kill process=<owner>'),
  'kill-store': atOnce('kill process=store-3'),
  'evict-kill': [...atOnce('evictLeader store=3'), [2, 'kill process=store-3']],
  'pause-resume': [...atOnce(PAUSE), [2, RESUME]],
} satisfies Record<string, Step[]>;

/** Returns one experiment for each remedy of an incident. `ends` has the second until which each was observed on the real cluster. */
function remediesOf(
  id: string,
  fault: readonly Step[],
  from: number,
  ends: Partial<Record<keyof typeof REMEDIES, number>>,
): TicdcExperiment[] {
  return Object.entries(ends).map(([remedy, end]) => {
    const steps: readonly Step[] = REMEDIES[remedy as keyof typeof REMEDIES];
    const later = steps.map(([at, action]): Step => [from + at, action]);
    return { id: `${id}+${remedy}`, steps: [...fault, ...later], from, end, window: [4, 9] };
  });
}

const EXPERIMENTS: readonly TicdcExperiment[] = [
  { id: 'rest', steps: [], end: 15 },
  { id: 'idle', steps: [], isIdle: true, end: 12 },
  { id: 'short-rounds', steps: atOnce('storeConfig name=cdc.min-ts-interval value=200ms'), from: 3, end: 13 },
  { id: 'split', steps: atOnce(`splitRegion region=<tf> key=${keyOf('tf', 5)}`), end: 8 },
  { id: 'merge', steps: atOnce('mergeRegion region=<tf> target=<tf-half>'), hasHalves: true, end: 10 },
  { id: 'transfer', steps: atOnce('transferLeader region=<tf> store=1'), end: 8 },
  { id: 'move-table', steps: atOnce(`moveSpan changefeed=cf-1 key=${TF} to=<owner>`), end: 10 },
  { id: 'add-column', steps: atOnce('ddl op=addColumn table=tf column=fee default=0'), end: 10 },
  { id: 'pause', steps: [...atOnce(PAUSE), [8, RESUME]], from: 8, end: 22 },
  { id: 'drain', steps: REMEDIES.drain, end: 10 },
  { id: 'resign', steps: REMEDIES.resign, end: 12 },
  { id: 'worker-term', steps: REMEDIES['term-worker'], end: 18 },
  { id: 'owner-term', steps: atOnce('terminate process=<owner>'), end: 18 },
  { id: 'store-term', steps: atOnce('terminate process=store-3'), end: 24 },
  { id: 'pd-term', steps: atOnce('terminate process=<pd-leader>'), end: 20 },
  { id: 'worker-kill', steps: REMEDIES['kill-worker'], window: [2, 6], end: 28 },
  { id: 'owner-kill', steps: REMEDIES['kill-owner'], window: [2, 6], end: 28 },
  {
    id: 'worker-frozen',
    steps: [...atOnce('pause process=<worker>'), [22, 'resume process=<worker>']],
    end: 34,
  },
  { id: 'store-kill', steps: REMEDIES['kill-store'], window: [3, 8], end: 32 },
  { id: 'log-hangs', steps: hangDisk('log'), window: [3, 8], end: 30 },
  { id: 'pd-resign', steps: atOnce('resignPd'), end: 14 },
  { id: 'pd-kill', steps: atOnce('kill process=<pd-leader>'), end: 32 },
  { id: 'worker-from-pd', steps: cut(['<worker>'], PD), window: [2, 6], end: 30 },
  {
    id: 'zone-cut',
    steps: cut(
      ['store-3', '<pd-third>'],
      ['store-1', 'store-2', '<pd-leader>', '<pd-follower>', '<owner>', '<worker>', 'client-1', 'mysql-1'],
    ),
    window: [3, 8],
    end: 40,
  },
  {
    id: 'mysql-down',
    steps: [...atOnce('kill process=mysql-1'), [15, 'restart process=mysql-1']],
    from: 15,
    end: 55,
  },
  { id: 'long-cut-from-mysql', steps: cut(['<worker>'], ['mysql-1']), end: 135 },
  ...remediesOf('worker-from-store', cut(['<worker>'], ['store-3']), 10, {
    nothing: 40,
    drain: 40,
    evict: 40,
    'kill-worker': 40,
    'restart-worker': 40,
    'term-worker': 32,
  }),
  ...remediesOf('owner-from-worker', cut(['<owner>'], ['<worker>']), 10, {
    nothing: 40,
    resign: 40,
    drain: 40,
    'kill-owner': 40,
    'kill-worker': 40,
    'restart-worker': 40,
    'term-worker': 32,
  }),
  ...remediesOf('worker-from-mysql', cut(['<worker>'], ['mysql-1']), 10, {
    nothing: 40,
    drain: 40,
    'kill-worker': 40,
    'term-worker': 45,
  }),
  ...remediesOf('store-frozen', atOnce('pause process=store-3'), 5, {
    nothing: 40,
    evict: 40,
    'kill-store': 40,
  }),
  ...remediesOf('disk-hangs', hangDisk('all'), 10, {
    nothing: 40,
    evict: 40,
    'kill-store': 40,
    'evict-kill': 28,
  }),
  ...remediesOf(
    'read-only',
    [...atOnce('fault id=ro fault=target-error process=mysql-1 error=read-only'), [35, 'heal id=ro']],
    36,
    { nothing: 80, drain: 80, 'pause-resume': 80 },
  ),
];

/** The prefix keeps these ids apart from those of the experiments with TiKV-CDC. */
export const TICDC_EXPERIMENTS = EXPERIMENTS.map((each) => ({ ...each, id: `ticdc-${each.id}` }));
