import { BENCH_NAMES } from './bench.ts';

/** The commands, with how they are written and what they do. */
export interface CommandHelp {
  readonly name: string;
  readonly usage: string;
  readonly words: string;
}

const OVERRIDES =
  "[--until 60s] [--seed N] [--set path=value]… [--off RULE]… [--on RULE]… [--do 'at=5s splitRegion region=3']…";

export const COMMANDS: readonly CommandHelp[] = [
  {
    name: 'serve',
    usage: 'serve [--port 4173]',
    words: 'serves the page of an installed package, on this machine only',
  },
  { name: 'list', usage: 'list [--json]', words: 'the stories of the library' },
  {
    name: 'show',
    usage: `show <scenario> [--full] ${OVERRIDES} [--nemesis]`,
    words: 'a scenario document as JSON; --full writes the defaults too',
  },
  { name: 'schema', usage: 'schema', words: 'the JSON Schema of scenario documents, for editors' },
  { name: 'rules', usage: 'rules [--json]', words: 'the protocol rules that can be switched' },
  { name: 'checks', usage: 'checks [--json]', words: 'what is verified while a run goes on' },
  { name: 'faults', usage: 'faults [--json]', words: 'what can be broken' },
  { name: 'actions', usage: 'actions [--json]', words: 'what can be done' },
  {
    name: 'run',
    usage: `run <scenario> ${OVERRIDES} [--nemesis] [--checks ID,…] [--sink-out DIR] [--metrics FILE] [--serve-metrics PORT] [--json] [--progress]`,
    words:
      'runs to the end and prints a report; --nemesis plays this seed as a sweep does; --checks judges by these alone; --sink-out keeps what changefeeds wrote to queues, object storage and databases; --metrics keeps what Prometheus would read, and --serve-metrics lets it, on this machine only',
  },
  {
    name: 'trace',
    usage: `trace <scenario> ${OVERRIDES} [--nemesis] [--checks ID,…] [--kinds raft.*,client.acked] [--format text|jsonl|perfetto|shiviz|jepsen] [--progress]`,
    words:
      'runs to the end and prints what happened; perfetto and shiviz are files for those tools, and jepsen is the history of the clients for Porcupine, Knossos and Elle',
  },
  {
    name: 'url',
    usage: `url <scenario> ${OVERRIDES} [--nemesis] [--at 12.5s] [--sel region:3] [--look story|instruments] [--base ADDRESS]`,
    words: 'the link that shows this run',
  },
  {
    name: 'open',
    usage: `open <link> ${OVERRIDES} [--checks ID,…] [--json] [--progress]`,
    words: 'runs what a link says',
  },
  {
    name: 'raft-interaction',
    usage: 'raft-interaction <file>… [--rewrite]',
    words: 'runs data-driven raft scripts; --rewrite writes what they print into them',
  },
  {
    name: 'compare',
    usage: `compare <scenario> --a '--off RULE' --b '--set path=value' ${OVERRIDES} [--json] [--progress]`,
    words: 'the same arrivals, two variants, every figure side by side',
  },
  {
    name: 'sweep',
    usage: `sweep <scenario> --seeds 0..999 [--nemesis | --mix] [--checks ID,…] [--shard i/n] [--jobs J] [--shrink] [--json] [--shards N --print slurm|kubernetes|github [--image NAME]] ${OVERRIDES}  |  sweep merge <file>… [--json]`,
    words:
      'many seeds, each failure as a link; --nemesis adds random faults and operations, then heals; --mix replaces the script with any actions in any order; --shrink makes a failure small; --print writes a job of N shards for that scheduler instead; merge adds up the --json reports of all shards',
  },
  {
    name: 'hunt',
    usage:
      "hunt [scenario] [--off RULE]… [--goal 'lag checkpoint 30s'] [--seed N] [--budget EVENTS] [--from TRIAL] [--futures] [--jobs J] [--json] [--progress]",
    words:
      'searches for a run that fails, repeats it with the rule on, and shrinks it; without a scenario it starts from the stories of the rule’s area; --futures finds the moment from which the failure was inevitable',
  },
  {
    name: 'exhibit',
    usage: 'exhibit [RULE]… [--seeds 0..199] [--jobs J] [--json] [--progress]',
    words: 'the story of each protocol rule, with the rule and without it, on many seeds',
  },
  {
    name: 'inspect',
    usage:
      'inspect <file>… [--json] [--zone-label LABEL] [--price 0.02] [--plan STEPS] [--document [--keep-names]]',
    words:
      'the facts in output of pd-ctl and cdc cli, log lines and await-trees; - is standard input; --plan says what a change would move and how long it takes (remove 1 4; add 2 zone=east; replicas 5; limit 60, or restart 30s); --document prints the cluster, or the rehearsal of the plan, as a scenario, with names and keys replaced',
  },
  {
    name: 'import',
    usage: 'import pd --stores FILE --regions FILE [--zone-label LABEL]',
    words: "a scenario like a real cluster, from the JSON of pd-ctl's store and region (or of PD's API)",
  },
  {
    name: 'raft-fuzz',
    usage: 'raft-fuzz [--seeds 0..9999] [--off RULE]… [--jobs J] [--json] [--progress]',
    words: 'random histories of the raft core under every fault; --off shows what a rule is for',
  },
  {
    name: 'bench',
    usage:
      'bench [name] [--runs 3] [--seconds 600] [--json] | bench hunt [RULE]… [--seed N] [--budget EVENTS] [--jobs J] [--json]',
    words: `the benchmarks: ${BENCH_NAMES.join(', ')}; overhead is what capture costs writers and where that reaches 10 % (minutes), replication, what one copy per zone saves and costs, zones, where stores may keep what they know of zones, checkpoint, who suffers from a slow or failed view under each scope, recovery, what a disaster costs by each way, all in simulated time; regions and tables, what their number costs in CPU time; seek, what going back costs (minutes); hunt, which rules a hunt finds and how soon (an hour)`,
  },
];

export function helpText(): string {
  const lines = COMMANDS.map((command) => `  ${command.usage}\n      ${command.words}`);
  return [
    'raftide: a TiKV-like system, whole and deterministic. Usage: npm run -s raftide -- <command>',
    '',
    ...lines,
    '',
    '<scenario> is a story of the library, a JSON file, or a link.',
    'Exit: 0 all good, 1 a check was violated or a comparison failed, 2 bad input or output that cannot be written.',
    '',
  ].join('\n');
}
