import type { FollowUp, Incident, Postmortem, Response } from '../../model/postmortem.ts';
import { describePrice } from '../../model/words/tries.ts';
import { runbookOf, runbookText } from '../actions/runbook.ts';
import type { ScenarioCommand, ScenarioDoc } from '../document/document.ts';
import type { Block } from './blocks.ts';
import { capitalized, type Phrases } from './phrases.ts';

const RESPONSES_MAX = 12;

/** Returns the sentences on who or what ended an incident's impact, and when. */
export function resolutionOf({ recovery, responses, causes, to }: Incident, say: Phrases): string {
  const words = say.words.resolution;
  const withEffect = (effect: Response['effect']) => responses.filter((each) => each.effect === effect);
  const sentenceOn = (effect: 'insufficient' | 'partial') => {
    const attempts = withEffect(effect).map(({ steps }) =>
      words.attempt(say.actions(steps), say.time(steps[0].command.at)),
    );
    return attempts.length > 0 && words[effect](say.words.abridged(attempts));
  };
  const failed = say.sentences([sentenceOn('partial'), sentenceOn('insufficient')]);
  if (!('at' in recovery)) return say.sentences([words.ongoing(say.time(to)), failed || words.noAttempt]);
  const end = words[recovery.is](say.time(recovery.at));
  const [fix] = withEffect('resolved');
  if (fix !== undefined) {
    const movesLeaders = fix.steps.some(
      ({ command }) =>
        command.do === 'evictLeader' &&
        command.state !== 'off' &&
        causes.some(({ leaders }) => leaders.includes(command.store)),
    );
    const action = words.byOperator(say.time(fix.steps[0].command.at), say.actions(fix.steps));
    return say.sentences([action, movesLeaders && words.movedLeaders, end, failed]);
  }
  if (withEffect('untested').length > 0) return say.sentences([end, words.unknown]);
  const ways = [
    ...new Set(causes.flatMap(({ failover }) => (failover === null ? [] : (words.ways[failover.is] ?? [])))),
  ];
  return say.sentences([
    withEffect('unneeded').length > 0 ? words.unneeded : words.automatic(say.words.list(ways)),
    end,
  ]);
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
  const rows = listed.map(({ steps, effect }) => [
    say.time(steps[0].command.at),
    capitalized(say.actions(steps)),
    words.effects[effect === 'afterward' && recovery.is === 'unaffected' ? 'preventive' : effect],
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

export function followUpTextsOf({ followUps }: Postmortem, say: Phrases): string[] {
  return followUps.map((followUp) => capitalized(followUpTextOf(followUp, say)));
}

function followUpTextOf(followUp: FollowUp, say: Phrases): string {
  const words = say.words.followUps;
  const { tries } = say.source.language;
  switch (followUp.is) {
    case 'fault':
    case 'panicked':
    case 'command':
    case 'blocked':
      return words[followUp.is](say.tell(followUp.says));
    case 'stopped':
      return words[followUp.health](
        say.words.list(followUp.processes.map((id) => say.named(id))),
        followUp.processes.length,
      );
    case 'upstream-lost':
    case 'verify-data':
      return words[followUp.is];
    case 'paused-changefeed':
      return words.pausedChangefeed(followUp.changefeed);
    case 'short':
      return words.short(followUp.regions, followUp.obstacle && say.tell(followUp.obstacle));
    case 'scale-in':
      return words.scaleIn(say.stores(followUp.stores), followUp.obstacle && say.tell(followUp.obstacle));
    case 'lost-to-gc':
      return tries.lostToGc(followUp.changefeed);
    case 'side-effect': {
      const { price } = followUp;
      if (price.is === 'evicted') return words.evicted(price.store);
      return words[price.is === 'dropped' || price.is === 'added' ? 'permanent' : 'rollBack'](
        say.named(describePrice(price, tries)),
      );
    }
    case 'slower':
      return words.slower(tries.remaining[followUp.effect.figure](followUp.effect));
    case 'not-carried-out':
      return say.tell(followUp.says);
    case 'rule-off':
      return words.ruleOff(followUp.rule);
  }
}
