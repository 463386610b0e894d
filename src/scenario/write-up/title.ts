import type { Postmortem, Step } from '../../model/postmortem.ts';
import type { Phrases } from './phrases.ts';

/** The title names further causes only while they fit into this many characters. */
const TITLE_CAUSES_LENGTH_MAX = 100;

/** The title names the worst impact and its causes. */
export function titleOf(postmortem: Postmortem, say: Phrases): string {
  const { incidents, data, followUps } = postmortem;
  const words = say.words.title;
  const lags = incidents.flatMap((incident) => incident.lags).filter(({ isElevated }) => isElevated);
  const lagsOf = (kind: 'changefeed' | 'view') => {
    const own = lags.filter((lag) => lag.kind === kind);
    const subject = say.words.subjects(kind, [...new Set(own.map(({ id }) => id))]);
    return (
      own.length > 0 && words[own.every(({ stalls }) => stalls.length > 0) ? 'stalled' : 'lagged'](subject)
    );
  };
  const effects = [
    data.violations.length > 0 && words.violation,
    data.lost + data.damage.length > 0 && words.dataLoss,
    incidents.some(({ writes }) => writes.outage !== null)
      ? words.outage
      : incidents.some(({ writes }) => writes.isDegraded) && words.slowWrites,
    incidents.some(({ readers }) => readers.length > 0) && words.readOutage,
    lagsOf('changefeed'),
    lagsOf('view'),
    followUps.some(({ is }) => is === 'scale-in') && words.scaleIn,
  ].filter((effect) => effect !== false);
  const fallback = incidents.some(({ writes }) => writes.failed > 0)
    ? words.failedWrites
    : words[incidents.some(({ shortage }) => shortage !== null) ? 'shortage' : 'harmless'];
  const reasons = [...new Set(reasonsOf(postmortem, say))];
  const fitting = reasons.filter(
    (_, i) => i === 0 || reasons.slice(0, i + 1).join('').length <= TITLE_CAUSES_LENGTH_MAX,
  );
  return words.whole(effects.length === 0 ? [fallback] : effects.slice(0, 2), fitting);
}

/** Returns what the title blames, the main cause first. A fault that blocked nothing is named only if nothing was blocked. */
function reasonsOf({ incidents, data }: Postmortem, say: Phrases): string[] {
  const rules = say.source.scenario.rules.off.map(say.words.happened.ruleOff);
  if (rules.length > 0 && data.violations.length > 0) return rules;
  const textsOf = (steps: readonly Step[]) => say.triggers(steps).map(({ text }) => text);
  const blamed = incidents.flatMap(({ causes, triggers }) =>
    causes.flatMap((cause, i) => {
      if (cause.says[0] === 'cause.several' && triggers.length > 1) return textsOf(triggers);
      const own = triggers.filter(({ command }) => command.at === cause.step?.command.at);
      return own.length === 0 && i === 0 ? say.cause(cause) : textsOf(own);
    }),
  );
  const triggers = textsOf(incidents.flatMap((incident) => incident.triggers));
  return [blamed, triggers].find((each) => each.length > 0) ?? rules;
}
