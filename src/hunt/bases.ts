import type { ScenarioDoc } from '../scenario/document/document.ts';
import type { GroupId } from '../scenario/library/catalogue.ts';
import { CATALOGUE } from '../scenario/library/catalogue.ts';
import { libraryDoc } from '../scenario/library/index.ts';
import { CAPTURE_RULES } from '../scenario/rules/capture.ts';
import { CDC_RULES } from '../scenario/rules/cdc.ts';
import type { RuleSpec } from '../scenario/rules/index.ts';
import { RULES } from '../scenario/rules/index.ts';
import { RECOVERY_RULES } from '../scenario/rules/recovery.ts';
import { STREAM_RULES } from '../scenario/rules/streaming.ts';
import { TIMESTAMP_RULES } from '../scenario/rules/timestamps.ts';
import { TXN_RULES } from '../scenario/rules/txn.ts';

/** The stories that trials are made from. */
export interface Bases {
  /** Their scripts are varied. The most promising come first. */
  readonly scripted: readonly ScenarioDoc[];
  /** These have a steady load, for the nemesis to disturb. */
  readonly loaded: readonly ScenarioDoc[];
}

interface Area {
  readonly rules: readonly RuleSpec[];
  readonly topics: readonly GroupId[];
  readonly loaded: readonly string[];
}

const AREAS: readonly Area[] = [
  { rules: TIMESTAMP_RULES, topics: ['timestamps'], loaded: ['nemesis-tikv'] },
  { rules: TXN_RULES, topics: ['txn'], loaded: ['nemesis-tikv'] },
  { rules: RECOVERY_RULES, topics: ['disaster'], loaded: ['dr-store-outage', 'dr-redo', 'dr-syncpoint'] },
  { rules: [...CDC_RULES, ...CAPTURE_RULES], topics: ['capture'], loaded: ['nemesis-tikv'] },
  { rules: STREAM_RULES, topics: ['streaming'], loaded: ['nemesis-streaming'] },
];
/** Of the rules that no other area has. */
const CONSENSUS: Area = { rules: [], topics: ['regions'], loaded: ['nemesis-tikv', 'fr-trouble'] };

/** One for each subsystem. */
const EVERYTHING = ['nemesis-tikv', 'nemesis-streaming', 'fr-trouble', 'dr-store-outage', 'sql-sink'];

/** A script of fewer commands may resemble another by chance. */
const TELLING_COMMANDS = 3;

/**
 * The stories of the rules' areas, and of other rules that the same checks guard. A rule's own story is never among them, nor is a
 * story with the same script: that would be a replay, and no search.
 */
export function basesFor(rules: readonly RuleSpec[]): Bases {
  if (rules.length === 0) return { scripted: [], loaded: docsOf(EVERYTHING) };
  const areas = rules.map((rule) => AREAS.find((area) => area.rules.includes(rule)) ?? CONSENSUS);
  const guards = rules.flatMap((rule) => rule.guards);
  const akin = RULES.filter((other) => other.guards.some((guard) => guards.includes(guard)))
    .toSorted((a, b) => Number(guards[0] === b.guards[0]) - Number(guards[0] === a.guards[0]))
    .map(({ story }) => story);
  const topics = [
    ...CATALOGUE.filter(({ id }) => rules.some(({ story }) => story === id)).map(({ group }) => group),
    ...areas.flatMap((area) => area.topics),
  ];
  const near = CATALOGUE.filter(({ group }) => topics.includes(group)).map(({ id }) => id);
  const own = docsOf(rules.map(({ story }) => story));
  const allowed = (doc: ScenarioDoc) => !own.some((story) => story === doc || sameScript(story, doc));
  return {
    scripted: docsOf([...akin.filter((id) => near.includes(id)), ...near, ...akin]).filter(allowed),
    loaded: docsOf(areas.flatMap((area) => area.loaded)).filter(allowed),
  };
}

function docsOf(ids: readonly string[]): readonly ScenarioDoc[] {
  return [...new Set(ids)].flatMap((id) => libraryDoc(id) ?? []);
}

/** The same commands, or the same kinds of them in the same order. */
function sameScript(a: ScenarioDoc, b: ScenarioDoc): boolean {
  const outline = ({ commands }: ScenarioDoc) =>
    JSON.stringify(
      commands.length < TELLING_COMMANDS
        ? commands
        : commands.map((command) => (command.do === 'fault' ? command.fault : command.do)),
    );
  return a.commands.length > 0 && outline(a) === outline(b);
}
