import { defineFeedback } from './answer.ts';
import { triggerAtSeconds, type LearningPathStep } from './step.ts';
import { killRestartButton } from './switches.ts';

/**
 * The workload of the follower replication lessons. Few writes keep a lesson quick to open, and large ones keep the drawn bands of traffic
 * wide.
 */
const LIGHT_LOAD = { threads: 1, thinkUs: 50_000, valueBytes: 20_000 };

const AGENT_FEEDBACK = defineFeedback(
  {
    'no-majority':
      'With **{down} of 5 stores** down, writes cannot reach a majority. Agents only relay copies, so they cannot help.',
    electing:
      'No store is relaying: the leader chooses the agents, so **the running stores** must first elect one.',
    direct:
      'No store is relaying: no other zone has two running stores. So the leader, **store {leader}**, sends every copy itself.',
    agent:
      'Store {leader} is the leader, and **store {first}** is relaying. The leader chooses an agent in each remote zone with two running stores.',
    agents:
      'The leader, store {leader}, has chosen **stores {first} and {second}** as agents: both other zones have two running stores.',
  },
  ({ stores, peers, regions: [region] }) => {
    const runningStores = stores.filter(({ health }) => health === 'up');
    const downStoreCount = stores.length - runningStores.length;
    if (downStoreCount > runningStores.length)
      return { kind: 'no-majority', figures: { down: downStoreCount }, points: 'relay:down' };
    const leader = runningStores.find(({ id }) => id === region?.leader);
    // The election takes about a second, and its sentence takes five to read.
    if (leader === undefined) return { kind: 'electing', points: 'relay:up', rate: 0.18 };
    const storesWithZonePeer = runningStores.filter(
      ({ id, az }) => az !== leader.az && runningStores.some((other) => other.az === az && other.id !== id),
    );
    if (storesWithZonePeer.length === 0)
      return { kind: 'direct', figures: { leader: leader.id }, points: 'role:leader' };
    const agents = storesWithZonePeer.filter(({ id }) =>
      peers.some(({ store, note }) => store === id && note === 'relaying'),
    );
    const [first, second] = agents;
    // No feedback is shown while a zone is still changing its relay agent.
    if (first === undefined || first.az === second?.az || 2 * agents.length !== storesWithZonePeer.length)
      return null;
    const figures = { leader: leader.id, first: first.id };
    return second === undefined
      ? { kind: 'agent', figures, points: `relay:${first.id}` }
      : { kind: 'agents', figures: { ...figures, second: second.id }, points: 'role:relay' };
  },
);

export const FOLLOWER_REPLICATION_LESSONS: readonly LearningPathStep[] = [
  {
    story: 'fr-three-az-learners',
    load: LIGHT_LOAD,
    stops: [
      {
        id: 'leader',
        on: triggerAtSeconds(1.5),
        caption:
          'TiKV keeps copies of its data on several servers, called stores. **The leader** receives each write, and sends it to all the others.',
        points: 'role:leader',
        picture: { show: 'relay', ribbons: 'direct' },
      },
      {
        id: 'roles',
        on: triggerAtSeconds(1.7),
        caption:
          'In the Raft protocol, a write commits once the leader and one of its two followers have it. **Learners** only keep a copy.',
        points: 'role:learner',
      },
      {
        id: 'zones',
        on: triggerAtSeconds(1.9),
        caption:
          'The stores are in three data centers, or availability zones (AZs). Cross-AZ traffic costs money, and **each write enters each remote zone twice**.',
        points: 'ribbons:paid',
        button: 'Relay within each zone',
      },
      {
        id: 'agents',
        on: triggerAtSeconds(2.2),
        caption:
          'Follower replication sends it only once. A follower, **the agent**, relays it for free. This was proposed for TiKV, but never shipped.',
        points: 'role:relay',
        picture: { show: 'relay', ribbons: 'both' },
      },
    ],
  },
  {
    story: 'fr-async-fetch',
    load: LIGHT_LOAD,
    stops: [
      {
        id: 'table',
        on: triggerAtSeconds(1.8362),
        caption:
          'The leader keeps **a table** of each store’s zone. From it, the leader chooses one agent in each other zone.',
        points: 'relay:card',
        picture: { show: 'relay', ribbons: 'zones' },
        button: 'Send a write',
      },
      {
        id: 'broadcast',
        on: triggerAtSeconds(1.8367),
        caption:
          'Each write becomes a log entry. **One message** carries the entry, and lists which entries each other store in the agent’s zone needs.',
        points: 'relay:card',
        picture: { show: 'relay', ribbons: 'messages' },
        button: 'Relay it',
      },
      {
        id: 'append',
        on: triggerAtSeconds(1.8373),
        caption: 'The agent adds entry 32 to its own log, and **forwards it** to store 5.',
        points: 'relay:card',
        button: 'Restart store 5',
      },
      {
        id: 'behind',
        on: triggerAtSeconds(4.1517),
        caption:
          'Store 5 has missed two seconds of entries. The leader sends only **their numbers**, because the agent already has them.',
        points: 'relay:card',
      },
      {
        id: 'disk',
        on: triggerAtSeconds(4.153),
        caption:
          'These old entries are no longer in the agent’s memory. It **reads them from disk** in the background, so new writes are not blocked.',
        points: 'relay:card',
      },
      {
        id: 'caught-up',
        on: triggerAtSeconds(4.1549),
        caption: 'Then it sends them all, over **the free link** within its zone.',
        points: 'ribbon:2-5',
      },
    ],
  },
  {
    story: 'fr-agent-crash',
    load: { ...LIGHT_LOAD, endAtUs: 0 },
    stops: [
      {
        id: 'five',
        on: triggerAtSeconds(2.99),
        caption:
          'This cluster has five stores and no learners, so a write needs three of them. Store 4 depends on its agent, **store 3**.',
        points: 'relay:3',
        picture: { show: 'relay', ribbons: 'own' },
        button: 'Kill the agent',
      },
      {
        id: 'direct',
        on: triggerAtSeconds(4.2),
        caption:
          'The leader still tracks what every store has. So it **sends to store 4 itself**, until the zone has an agent again.',
        points: 'ribbon:1-4',
        button: 'Restart store 3',
      },
      {
        id: 'relayed-again',
        on: triggerAtSeconds(7),
        caption: 'Store 3 has caught up, and **is relaying again**. One cross-AZ copy serves its whole zone.',
        points: 'ribbon:3-4',
      },
      {
        id: 'your-turn',
        on: triggerAtSeconds(7),
        caption: 'Your turn: kill and restart any stores. Who relays when **the leader** is down?',
        points: 'role:leader',
        answers: AGENT_FEEDBACK,
        switches: [1, 2, 3, 4, 5].map((store) => killRestartButton(`store ${store}`, `store-${store}`)),
      },
    ],
  },
  {
    rule: 'R-RELAY-OWN-ACK',
    stops: [
      {
        id: 'logs',
        on: triggerAtSeconds(2.19),
        caption:
          'A write needs three of these five logs. But the leader cannot reach two followers, and **store 3** cannot relay to store 4.',
        points: 'log:3',
        picture: { show: 'log', conceals: ['terms'] },
        button: 'Write a new value',
      },
      {
        id: 'two-copies',
        on: triggerAtSeconds(2.24),
        caption:
          'We disable a safety rule: the agent also acknowledges for store 4. The client gets an OK, although **only two** logs have the write.',
        points: 'entry:new',
        button: 'Cut their power',
      },
      {
        id: 'new-leader',
        on: triggerAtSeconds(4.99),
        caption:
          '**The only copies** are unavailable. The other three stores elect a leader, which starts its term without that write.',
        points: 'entry:new',
        button: 'Read key a',
      },
      {
        id: 'lost',
        on: triggerAtSeconds(5.1),
        caption:
          '**An acknowledged write is lost.** With the rule, each store acknowledges only for itself, so the client does not get an OK, and retries.',
        points: 'run:receipt',
        picture: { show: 'rule', rule: 'R-RELAY-OWN-ACK', conceals: ['terms'] },
      },
    ],
  },
  {
    story: 'fr-vs-leader',
    stops: [
      {
        id: 'saving',
        on: triggerAtSeconds(2),
        caption:
          'The same workload runs with and without agents. Sending two cross-AZ copies instead of four nearly halves **the traffic cost**.',
        points: 'relay:bill',
        picture: { show: 'relay' },
      },
      {
        id: 'price',
        on: triggerAtSeconds(2),
        caption:
          'The trade-off is **one more hop**: the stores behind an agent get each write slightly later.',
        points: 'ribbons:relayed',
      },
    ],
  },
];
