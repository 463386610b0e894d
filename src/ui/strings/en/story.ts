const NUMBERS = ['No', 'One', 'Two', 'Three', 'Four', 'Five', 'Six', 'Seven', 'Eight', 'Nine'];

const number = (count: number): string => NUMBERS[count] ?? String(count);
const small = (count: number): string => number(count).toLowerCase();

const store = (id: number, words = `Store ${id}`): string => `[[store:${id}|${words}]]`;

/** `Regions 3 and 6`, each of which can be pointed at. */
function regions(ids: readonly number[]): string {
  const refs = ids.map((id) => `region:${id}`).join(' ');
  const names =
    ids.length > 4 ? `${small(ids.length)} Regions` : `Region${ids.length === 1 ? '' : 's'} ${list(ids)}`;
  return `[[${refs}|${names}]]`;
}

const list = (ids: readonly number[]): string =>
  ids.length === 1 ? String(ids[0]) : `${ids.slice(0, -1).join(', ')} and ${ids.at(-1)}`;

const their = (ids: readonly number[]): string => (ids.length === 1 ? 'its' : 'their');

const capital = (words: string): string => words.slice(0, 1).toUpperCase() + words.slice(1);

const tenths = (us: number): string => `${(us / 1e6).toFixed(1)} s`;

/** The story view. In captions, `[[store:3|Store 3]]` marks what is lit up in the map. */
export const story = {
  story: {
    opening: (zones: number) =>
      zones === 1
        ? 'One data centre, one database.'
        : `${number(zones)} data centres, one database. Each of them holds a copy of everything.`,
    regions: (count: number) =>
      `The data is cut into ${small(count)} Region${count === 1 ? '' : 's'}. The filled copy of each leads: it takes the writes.`,
    died: (id: number, led: readonly number[], healed: boolean, mine: boolean) => {
      const what = mine ? `You killed ${store(id, `store ${id}`)}.` : `${store(id)} has died.`;
      if (led.length === 0) return `${what} It led nothing, so every write goes on.`;
      return `${what} It led ${regions(led)}: ${their(led)} writes ${healed ? 'had to wait' : 'have to wait'}.`;
    },
    /** `stuck` of `all` Regions have lost most of their copies. */
    stuck: (id: number, stuck: number, all: number, mine: boolean) =>
      `${mine ? `You killed ${store(id, `store ${id}`)}.` : `${store(id)} has died.`} ${stuck === all ? 'Every Region has lost most of its' : `${number(stuck)} Region${stuck === 1 ? ' has lost most of its' : 's have lost most of their'}`} copies: no write${stuck === all ? '' : ' there'} is answered until one of them is back.`,
    vote: (id: number, region: number, needed: number, voters: number, has: boolean) =>
      `${store(id)} wants to lead ${regions([region])}. It needs ${small(needed)} votes of ${small(voters)}.${has ? ' It has them.' : ''}`,
    recovered: (us: number, waited: number, doubtful: number) => {
      const leaders = `New leaders after ${tenths(us)}.`;
      if (waited === 0) return `${leaders} No write had to wait.`;
      const writes = `${number(waited)} write${waited === 1 ? '' : 's'} waited for them`;
      if (doubtful === 0) return `${leaders} ${writes}, and none was lost.`;
      return `${leaders} ${writes}; ${small(doubtful)} got no answer and may or may not have happened.`;
    },
    caughtUp: (us: number) => `The second cluster, far away, fell ${tenths(us)} behind and has caught up.`,
    back: (id: number, level: boolean) =>
      `${store(id)} is back. ${level ? 'The others have sent it what it missed.' : 'The others send it what it missed.'}`,
    youRestarted: (id: number, level: boolean) =>
      `You started ${store(id, `store ${id}`)} again. ${level ? 'It has every write that it had missed.' : 'The others send it what it missed.'}`,
    cutOff: (zone: string, name: string, lost: readonly number[], healed: boolean) => {
      const what = `[[az:${zone}|${name}]] is cut off.`;
      if (lost.length === 0) return `${what} The others go on without it.`;
      return `${what} ${regions(lost)} ${healed ? 'found new leaders elsewhere' : 'need new leaders elsewhere'}.`;
    },
    reconnected: (zone: string, name: string) => `[[az:${zone}|${name}]] is connected again.`,
    faultBegan: (what: string, lost: readonly number[]) =>
      `${capital(what)}. ${lost.length === 0 ? 'Every Region keeps its leader.' : `${regions(lost)} changed leaders.`}`,
    faultOver: (what: string) => `This is over: ${what}.`,
    pdMoved: (us: number) =>
      `PD, which hands out timestamps, had its leader there. Another member took over after ${tenths(us)}.`,
    pdGone: (running: number, members: number, served: boolean) => {
      const what =
        members === 1
          ? 'PD is down: nobody hands out timestamps.'
          : `PD has no majority: ${small(running)} of its ${small(members)} members ${running === 1 ? 'runs' : 'run'}.`;
      return `${what} ${served ? 'Reads go on, and writes until the stores have used up their timestamps.' : 'No Region has one either, so nothing is answered.'}`;
    },
    pdBack: (members: number) => (members === 1 ? 'PD is back.' : 'PD has a majority again.'),
    broken: (what: string) => `[[|A promise is broken.]] ${what}.`,
    latest: (what: string) => `Last action: ${what}.`,
    yourTurn: 'Your turn. Kill a store, cut off a data centre, and see what it survives.',
    leads: 'leads',
    owner: 'owner',
    serverDown: 'down',
    serverPaused: 'frozen',
    rate: (perSecond: number) => `${perSecond}/s`,
    noLeader: 'no leader',
    staleLeader: 'stale leader',
    stale: 'stale',
    votes: (granted: number, needed: number) => `${granted} of ${needed} votes`,
    isDown: (id: number) => `Store ${id} is down`,
    isPaused: (id: number) => `Store ${id} is frozen`,
    cut: 'cut off',
    chart: 'Copied to the second cluster, far away',
    chartBack: 'Copied back to the first cluster',
    upstream: 'Upstream',
    chartTo: (targets: string) => `Written to ${targets}`,
    notDrawn: 'earlier writes are not drawn',
    spans: (count: number) => `${count} span${count === 1 ? '' : 's'}`,
    learner: 'learner',
    chartBare: 'Writes',
    now: 'now',
    atOnce: 'a write, answered at once',
    thatWaits: 'one that waits',
    behind: 'behind',
    wait: (count: number) => `${count} write${count === 1 ? ' waits' : 's wait'}`,
    slower: (times: number) =>
      times === 1
        ? 'as fast as it happens'
        : times > 1
          ? `${times} times slower than it happens`
          : `${Math.round(1 / times)} times faster`,
    down: (name: string) => `${name} dies`,
    comesBack: (name: string) => `${name} is back`,
    look: 'Look of the page',
    looks: { story: 'Story', instruments: 'Instruments' },
    showLook: { story: 'Show the story view', instruments: 'Show all instruments' },
    view: 'Story',
    fullScreen: 'Full screen',
    captions: 'Captions',
    caption: (index: number, words: string) => `Caption ${index}: ${words}`,
    previous: 'Previous caption',
    next: 'Next caption',
    kill: (id: number) => `Kill store ${id}`,
    restart: (id: number) => `Start store ${id} again`,
    compareWays: 'Compare the ways to recover',
    cutZone: (name: string) => `Cut off ${name}`,
    reconnect: (name: string) => `Reconnect ${name}`,
    map: (title: string) => `Stores and Regions of ${title}`,
  },
} as const;
