import type { Incident, Response } from '../../model/postmortem.ts';
import { capitalized } from '../../model/words/capitalized.ts';
import { runbookOf, runbookText } from '../actions/runbook.ts';
import type { ScenarioCommand, ScenarioDoc } from '../document/document.ts';
import type { Block } from './blocks.ts';
import type { Phrases } from './phrases.ts';

const RESPONSES_MAX = 12;

/** Returns the sentences on who or what ended an incident's impact and when, and on the repairs that followed. */
export function resolutionOf(incident: Incident, say: Phrases): string {
  const { recovery, responses, shortage, to } = incident;
  const words = say.words.resolution;
  const sentenceOn = (effect: 'insufficient' | 'partial' | 'repair') => {
    const attempts = responses.flatMap(({ steps, effect: own }) =>
      own === effect ? say.words.summary.at(say.actions(steps), say.time(steps[0].command.at)) : [],
    );
    return attempts.length > 0 && words[effect](say.words.abridged(attempts));
  };
  const failed = say.sentences([sentenceOn('partial'), sentenceOn('insufficient')]);
  if (!('at' in recovery)) return say.sentences([words.ongoing(say.time(to)), failed || words.noAttempt]);
  const wholeAt = shortage?.until ?? null;
  return say.sentences([
    recoveryOf(incident, words[recovery.is](say.time(recovery.at)), say),
    failed,
    sentenceOn('repair'),
    wholeAt !== null &&
      wholeAt > recovery.at &&
      words[shortage?.isRebuilt === true ? 'rebuilt' : 'rejoined'](say.time(wholeAt)),
  ]);
}

/** Returns the sentences that credit the recovery to an action or to a failover. `end` is the clause that says when it happened. */
function recoveryOf({ responses, causes }: Incident, end: string, say: Phrases): string {
  const words = say.words.resolution;
  const has = (effect: Response['effect']) => responses.some((each) => each.effect === effect);
  const fix = responses.find(({ effect }) => effect === 'resolved');
  if (fix !== undefined) {
    const movesLeaders = fix.steps.some(
      ({ command }) =>
        command.do === 'evictLeader' &&
        command.state !== 'off' &&
        causes.some(({ leaders }) => leaders.includes(command.store)),
    );
    const action = words.byOperator(say.time(fix.steps[0].command.at), say.actions(fix.steps));
    return say.sentences([action, movesLeaders && words.movedLeaders, say.words.sentence(end)]);
  }
  if (has('untested')) return say.sentences([say.words.sentence(end), words.unknown]);
  if (has('unneeded')) return say.sentences([words.unneeded, say.words.sentence(end)]);
  const ways = new Set(causes.flatMap(({ failover }) => (failover && words.ways[failover.is]) ?? []));
  return words.automatic(end, say.words.list([...ways]));
}

/** Returns the operator's attempts with their effects, and the runbook of the one that resolved the incident. */
export function mitigationBlocksOf(incident: Incident, say: Phrases): Block[] {
  const { responses, recovery } = incident;
  const words = say.words.resolution;
  if (responses.length === 0)
    return [
      {
        is: 'paragraph',
        text: say.sentences([words.noAttempt, 'at' in recovery && resolutionOf(incident, say)]),
      },
    ];
  const listed = responses.filter(({ effect }, i) => i < RESPONSES_MAX || effect === 'resolved');
  const rows = listed.map(({ steps, effect, unhealthyAt = incident.to }) => [
    say.time(steps[0].command.at),
    capitalized(say.actions(steps)),
    effect === 'resolved'
      ? words.resolved(say.time(unhealthyAt))
      : words.effects[effect === 'afterward' && recovery.is === 'unaffected' ? 'preventive' : effect],
  ]);
  return [
    { is: 'table', heads: words.heads, rows },
    ...(listed.length < responses.length
      ? [{ is: 'paragraph', text: words.more(responses.length - listed.length) } as const]
      : []),
    ...responses.flatMap(({ steps, effect }) =>
      effect === 'resolved'
        ? runbookBlocksOf(
            capitalized(say.actions(steps)),
            steps.map(({ command }) => command),
            say.source.scenario,
            say,
          )
        : [],
    ),
  ];
}

export function runbookBlocksOf(
  name: string,
  commands: readonly ScenarioCommand[],
  scenario: ScenarioDoc,
  say: Phrases,
): Block[] {
  const { tries } = say.source.language;
  const runbook = runbookOf(commands, scenario, tries.runbook);
  if (runbook === null) return [];
  return [
    { is: 'heading', level: 3, text: tries.onRealCluster(name) },
    { is: 'code', text: runbookText(runbook, tries.runbook) },
  ];
}
