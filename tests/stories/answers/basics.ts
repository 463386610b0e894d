import type { Oracle } from './oracle.ts';

const STORES = [1, 2, 3];

export const disks: Oracle = {
  plays: ['Stall disk 1 0.1, Write 0.1, Stall disk 2 0.1, Write 0.2, Free disk 1 0.2'],
  claims(trace, { stalled, value }) {
    const faults = trace.all('fault.began').length - trace.all('fault.healed').length;
    const own = trace.all('client.invoked').findLast(({ op }) => op === 'put');
    const end = trace
      .all('client.acked', 'client.failed', 'client.unknown')
      .find(({ client, request }) => client === own?.client && request === own.request);
    // A client that times out sends its write again, and then waits for that attempt.
    const attempts = trace
      .all('raft.appended')
      .filter(({ seq, kinds }) => seq > (own?.seq ?? 0) && kinds.includes('write'));
    const newest = Math.max(...attempts.map(({ from, kinds }) => from + kinds.lastIndexOf('write')));
    const saved = new Set(
      trace
        .all('raft.persisted')
        .flatMap(({ store, index }) => (attempts.length > 0 && index >= newest ? store : [])),
    );
    const isOwn = own?.value === String(value);
    return {
      waits: [isOwn, faults === stalled, saved.size < 2, end === undefined],
      stalled: [faults === stalled, end !== undefined],
      writing: [isOwn, end === undefined],
      answered: [isOwn, saved.size >= 2, end?.kind === 'client.acked'],
    };
  },
};

export const election: Oracle = {
  plays: ['Kill store 3 3, Kill store 1 1, Kill store 2 1, Restart store 3 3, Restart store 1 3'],
  claims(trace, { store, term, running }) {
    const up = STORES.filter((each) => trace.isUp(`store-${each}`));
    const won = trace.all('raft.role-changed').findLast(({ role }) => role === 'leader');
    const isMajority = up.length === running && up.length >= 2;
    return {
      dark: [up.length === 0],
      alone: [up.join() === String(store)],
      electing: [isMajority, trace.leaderOf(1) === undefined],
      led: [isMajority, trace.leaderOf(1) === store, won?.term === term],
    };
  },
};

export const regions: Oracle = {
  plays: [
    'Split 1, Merge 1, Split 1, Split 1, Transfer leader 1, Transfer leader 1',
    'Split 1, Transfer leader 1',
  ],
  claims(trace, figures) {
    const merged = trace.all('region.merge-committed').map(({ source }) => source);
    const leaders = [...new Set(trace.all('region.updated').map(({ region }) => region))]
      .filter((region) => !merged.includes(region))
      .map((region) => trace.leaderOf(region));
    const isCounted = leaders.length === figures['regions'] && !leaders.includes(undefined);
    const idle = STORES.filter((store) => !leaders.includes(store));
    const leadsAll = leaders.every((store) => store === figures['store']);
    return {
      one: [leaders.length === 1, leadsAll],
      together: [isCounted, leadsAll],
      few: [isCounted, leaders.length === 2, idle.join() === String(figures['store'])],
      idle: [isCounted, leaders.length > 2, idle.join() === String(figures['store'])],
      spread: [isCounted, idle.length === 0],
    };
  },
};
