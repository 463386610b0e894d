/**
 * What a test action is known to disrupt, by construction (model-labelled): `nothing`, as with the placebo `reroll`, which only changes the
 * random draws; `delivery` but not writes; or `writes`, with no claim about delivery.
 */
export type KnownActionImpact = 'nothing' | 'delivery' | 'writes';

/** The actions that `bench blame` tests, by their known cost and by story, written as for `--do`. */
export type TestActionsByImpact = Readonly<
  Record<KnownActionImpact, Readonly<Record<string, readonly string[]>>>
>;

/**
 * Test actions that `bench blame` evaluates as the page evaluates a user's click: it compares the runs with and without the action until
 * they have settled, for at most 8 s. The actions occur in calm periods, during elections, and during lock conflicts.
 */
export const SHORT_WINDOW_TEST_ACTIONS: TestActionsByImpact = {
  nothing: {
    'first-light': [
      'at=5s get key=g',
      'at=5s pdConfig name=max-store-down-time value=31m',
      'at=5s reroll salt=1',
      'at=26.5s get key=g',
      'at=26.5s pdConfig name=max-store-down-time value=31m',
      'at=26.5s reroll salt=1',
      'at=55.7s get key=g',
      'at=55.7s pdConfig name=max-store-down-time value=31m',
      'at=55.7s reroll salt=1',
      'at=56.4s get key=g',
      'at=56.4s pdConfig name=max-store-down-time value=31m',
      'at=56.4s reroll salt=1',
      'at=7.9s put key=zz value=1',
      'at=15.9s put key=zz value=1',
      'at=47.9s put key=zz value=1',
      'at=55.9s reroll salt=2',
      'at=55.95s put key=zz value=1',
      'at=56.1s reroll salt=3',
      'at=47.9s reroll salt=2',
      'at=25.9s reroll salt=2',
    ],
    'a-store-dies': [
      'at=3.5s get key=g',
      'at=3.5s pdConfig name=max-store-down-time value=31m',
      'at=3.5s reroll salt=1',
      'at=4.2s get key=g',
      'at=4.2s pdConfig name=max-store-down-time value=31m',
      'at=4.2s reroll salt=1',
      'at=4.2s fault id=z fault=cut-link from=client-1 to=store-3',
      'at=3.7s reroll salt=2',
      'at=3.2s reroll salt=3',
      'at=3.9s put key=zz value=1',
      'at=3.6s scan limit=5',
    ],
    'hot-region': [
      'at=2s get key=g',
      'at=2s pdConfig name=max-store-down-time value=31m',
      'at=2s reroll salt=1',
    ],
    'fr-2-2-1': [
      'at=3.6s get key=g',
      'at=3.6s pdConfig name=max-store-down-time value=31m',
      'at=3.6s reroll salt=1',
    ],
    'ycsb-a': ['at=3s get key=g', 'at=3s pdConfig name=max-store-down-time value=31m', 'at=3s reroll salt=1'],
    'txn-bank': [
      'at=1.2s pdConfig name=max-store-down-time value=31m',
      'at=1.2s reroll salt=1',
      'at=2.7s pdConfig name=max-store-down-time value=31m',
      'at=2.7s reroll salt=1',
      'at=2.9s reroll salt=2',
      'at=3.9s reroll salt=3',
      'at=1.9s fault id=z fault=slow-link from=capture-a to=etcd-1 addUs=100',
    ],
    'mq-consumer': [
      'at=1.2s pdConfig name=max-store-down-time value=31m',
      'at=1.2s reroll salt=1',
      'at=3.8s pdConfig name=max-store-down-time value=31m',
      'at=3.8s reroll salt=1',
      'at=2s reroll salt=2',
    ],
    'sql-sink': ['at=1.3s pdConfig name=max-store-down-time value=31m', 'at=1.3s reroll salt=1'],
    'dr-redo': [
      'at=2s pdConfig name=max-store-down-time value=31m',
      'at=2s reroll salt=1',
      'at=3s reroll salt=2',
    ],
    'ckpt-whole-way': ['at=3s pdConfig name=max-store-down-time value=31m', 'at=3s reroll salt=1'],
    balance: ['at=2.9s reroll salt=2', 'at=1.1s put key=zz value=1'],
  },
  delivery: {
    'first-light': [
      'at=5s kill process=capture-b',
      'at=12s pauseChangefeed changefeed=cf-1',
      'at=55.7s kill process=capture-b',
      'at=20s kill process=r-store-101',
      'at=20s fault id=z fault=slow-link from=capture-a to=r-store-101 addUs=400ms',
    ],
    'a-store-dies': ['at=3.5s pauseChangefeed changefeed=cf-1', 'at=3.7s kill process=capture-a'],
    'txn-bank': [
      'at=1.2s kill process=capture-a',
      'at=2.7s pauseChangefeed changefeed=cf-1',
      'at=3.9s kill process=r-store-101',
    ],
    'mq-consumer': ['at=1.2s kill process=kafka-1', 'at=2s kill process=capture-a'],
    'sql-sink': ['at=1.3s kill process=mysql-1'],
    'dr-redo': ['at=2s kill process=capture-b'],
    'ycsb-a': ['at=3s pauseChangefeed changefeed=cf-1'],
    'ckpt-whole-way': ['at=3s kill process=mv-compute-1', 'at=3s kill process=kafka-1'],
  },
  writes: {
    'first-light': [
      'at=5s kill process=store-1',
      'at=12s pause process=store-3',
      'at=20s killAz az=az-3',
      'at=56.4s kill process=store-3',
      'at=5s fault id=z fault=slow-link from=client-1 to=store-2 addUs=10ms',
      'at=12s fault id=z fault=slow-link from=az:az-1 to=az:az-3 addUs=5ms',
      'at=20s fault id=z fault=stall-lane process=store-1 lane=apply',
      'at=55.7s fault id=z fault=slow-link from=client-1 to=store-1 addUs=20ms',
      'at=31s fault id=z fault=stall-disk process=store-2',
    ],
    'hot-region': ['at=2s fault id=z fault=slow-link from=client-1 to=store-2 addUs=2ms'],
    'fr-2-2-1': [
      'at=2s kill process=store-1',
      'at=2s fault id=z fault=slow-link from=client-1 to=store-1 addUs=1ms',
    ],
    'txn-bank': [
      'at=1.2s kill process=store-2',
      'at=1.2s fault id=z fault=slow-link from=client-1 to=pd-1 addUs=10ms',
    ],
    'mq-consumer': ['at=1.2s pause process=pd-1'],
    'dr-redo': ['at=2s kill process=store-2', 'at=1.5s pause process=pd-1'],
    'ycsb-a': [
      'at=3s kill process=store-3',
      'at=3s fault id=z fault=slow-link from=az:az-1 to=az:az-2 addUs=3ms',
    ],
    'a-store-dies': [
      'at=3.7s kill process=store-1',
      'at=2s fault id=z fault=cut-link from=client-1 to=store-2',
    ],
    balance: ['at=5s fault id=z fault=slow-link from=client-1 to=az:az-2 addUs=3ms'],
  },
};

/** Test actions that are judged as `compare` judges two variants, grouped by the length of the compared window in seconds. */
export const LONG_WINDOW_TEST_ACTIONS: readonly (readonly [seconds: number, cases: TestActionsByImpact])[] = [
  [
    20,
    {
      nothing: {
        'a-store-dies': ['at=1s reroll salt=5', 'at=3.5s get key=g'],
        'txn-bank': ['at=1.2s reroll salt=3', 'at=2s get key=g'],
        'mq-consumer': ['at=1s reroll salt=4'],
        'sql-sink': ['at=1s reroll salt=2'],
        'ckpt-whole-way': ['at=3s reroll salt=7'],
        'hot-region': ['at=2s reroll salt=9'],
        'owner-switch': ['at=1s reroll salt=3'],
        'store-lost': ['at=1s reroll salt=6'],
      },
      delivery: {
        'first-light': ['at=3s pause process=r-store-101'],
        'ckpt-whole-way': ['at=3s pause process=mv-meta'],
        'a-store-dies': ['at=6s fault id=z fault=cut-link from=capture-a to=r-store-101'],
      },
      writes: {
        'first-light': [
          'at=3s pause process=client-1',
          'at=3s fault id=z fault=stall-lane process=store-2 lane=storage',
        ],
        'txn-bank': ['at=1s kill process=pd-1'],
      },
    },
  ],
  [
    60,
    {
      nothing: {
        'first-light': [
          'at=2s reroll salt=11',
          'at=10s reroll salt=12',
          'at=30s reroll salt=13',
          'at=50s reroll salt=14',
          'at=55.9s reroll salt=2',
          'at=20s put key=zz value=1',
          'at=40s scan limit=5',
        ],
        'a-store-dies': ['at=2s reroll salt=8', 'at=3.2s pdConfig name=max-store-down-time value=31m'],
      },
      delivery: {
        'first-light': ['at=8s pauseChangefeed changefeed=cf-1', 'at=30s pause process=r-store-101'],
        'a-store-dies': ['at=10s fault id=z fault=stall-disk process=r-store-101'],
      },
      writes: {
        'first-light': [
          'at=10s fault id=z fault=cut-link from=client-1 to=store-1',
          'at=4s fault id=z fault=slow-link from=client-1 to=store-3 addUs=10ms',
        ],
        'a-store-dies': [
          'at=12s kill process=client-1',
          'at=8s fault id=z fault=slow-link from=client-1 to=store-1 addUs=5ms',
        ],
      },
    },
  ],
];
