/** The marks that show why the cluster waits. */
export const causes = {
  causes: {
    refused: 'refused',
    asBefore: (region: number) => `old Region ${region}`,
    ahead: (region: number) => `new Region ${region}`,
    log: {
      of: (region: number, store: number) => `The log of Region ${region} on store ${store}`,
      entry: (index: number, name: string, state: string, isCommitted: boolean) =>
        `Entry ${index}, ${name}: ${state}${isCommitted ? ', committed' : ''}`,
      overwrote: (name: string) => `in place of ${name}`,
      states: { disk: 'on disk', memory: 'in memory', lost: 'lost', missing: 'missing' },
      committed: 'committed',
      term: (term: number) => `term ${term}`,
      termBegins: (term: number) => `term ${term} begins`,
      admin: 'admin',
      told: 'told OK',
      toldAt: (write: string, moment: string) => `The client was told OK for ${write} at ${moment}`,
      open: 'Open log',
      close: 'Close log',
    },
    count: {
      rounds: {
        'pre-vote': 'pre-vote',
        vote: 'candidate',
        commit: 'waits for disks',
        read: 'a read waits',
        'check-leader': 'asks who confirms it',
        rollback: 'asks to roll back',
      },
      short: { commit: 'disks', read: 'read', 'check-leader': 'confirm', rollback: 'rollback' },
      inTerm: (name: string, term: number) => `${name}, term ${term}`,
      tally: (yes: number, needs: number, voters: number) =>
        yes >= needs ? `${yes} of ${voters}` : `has ${yes}, needs ${needs} of ${voters}`,
      yes: (isVote: boolean, store: number) => `${isVote ? 'voted' : 'would vote'} for store ${store}`,
      yesShort: (store: number) => `for store ${store}`,
      notCounted: 'not received',
      olderTerm: ['entry of an older term', 'older term'],
      notEnough: (tally: string) => `${tally}, not committed`,
      refusals: {
        log: { long: (last: number) => `No: my log is newer, up to ${last}`, short: () => 'newer log' },
        voted: {
          long: (store: number) => `No: I voted for store ${store}`,
          short: (store: number) => `voted for ${store}`,
        },
        'hears-leader': { long: () => 'No: I hear a leader', short: () => 'has a leader' },
        'vote-ban': { long: () => 'No: a lease may be alive', short: () => 'no vote yet' },
        term: { long: (term: number) => `No: I am in term ${term}`, short: (term: number) => `term ${term}` },
        epoch: { long: () => 'No: my epoch differs', short: () => 'other epoch' },
        'no-replica': { long: () => 'No: I have no replica', short: () => 'no replica' },
      },
    },
    timers: {
      election: {
        long: (left: string) => `election in ${left}`,
        short: (left: string) => `election ${left}`,
      },
      lease: {
        long: (left: string) => `its lease ends in ${left}`,
        short: (left: string) => `lease ${left}`,
      },
      'vote-ban': {
        long: (left: string) => `gives no vote for ${left}`,
        short: (left: string) => `no vote: ${left}`,
      },
      lock: {
        long: (left: string, key: string) => `the lock of “${key}” expires in ${left}`,
        short: (left: string) => `lock: ${left}`,
      },
      session: {
        own: (left: string) => `lease ends in ${left}`,
        other: (left: string, holder: string) => `drops ${holder} in ${left}`,
      },
      storeDown: (left: string) => `PD declares it down in ${left}`,
    },
    drained: 'drained until it restarts',
    stores: {
      leaving: 'Offline: PD empties it',
      evicted: 'PD keeps leaders off it',
      slow: (score: number) => `slow score ${score} of 100`,
      quota: (percent: number) => `CDC quota ${percent} % used`,
    },
    line: {
      storeLock: 'waits for the oldest lock of its store',
      lock: 'lock',
      lockOf: (key: string) => `lock of “${key}”`,
      oldestOf: (locks: number) => `oldest of ${locks} locks`,
      heldFor: (time: string) => `held for ${time}`,
    },
    faults: {
      cut: 'link cut',
      lossy: 'lossy link',
      slowLink: (delay: string) => `slow link +${delay}`,
      slowDisk: (delay: string) => `slow disk +${delay}`,
      refuses: (error: string) => `error: ${error}`,
      diskLies: 'disk lies',
      diskStalls: 'disk stalls',
      clock: (offset: string) => `clock ${offset}`,
      drifts: 'clock drifts',
      stalls: (lane: string) => `${lane} stalls`,
    },
  },
} as const;
