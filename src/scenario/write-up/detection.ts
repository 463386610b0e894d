import type { Postmortem } from '../../model/postmortem.ts';
import { US_PER_S } from '../../model/time.ts';
import { code, type Block } from './blocks.ts';
import type { Phrases } from './phrases.ts';

/** Returns the alerts that fired, or why none did, and the metrics that show the problem. */
export function detectionBlocksOf({ detection, incidents, data }: Postmortem, say: Phrases): Block[] {
  const { alerts, lagRule, speedUp, metrics } = detection;
  const words = say.words.detection;
  const fired = alerts ?? [];
  const hasLagged = metrics.some(({ shows }) => shows === 'checkpoint-lag');
  const seconds = (count: number) => say.duration(count * US_PER_S);
  const isLagUnreported = hasLagged && alerts?.every(({ alert }) => alert !== lagRule.alert) === true;
  const thresholdAt = (factor: number) =>
    words.threshold(seconds(lagRule.thresholdS / factor), seconds(lagRule.forS / factor));
  const intro = say.sentences([
    alerts === null ? words.notEvaluated : words.evaluated[say.cdcSystem],
    alerts !== null && words[fired.length === 0 ? 'none' : 'fired'],
    isLagUnreported &&
      words.lagRule(lagRule.alert, thresholdAt(1), speedUp === 1 ? null : thresholdAt(speedUp)),
    speedUp !== 1 && fired.length > 0 && words.scaled(speedUp),
    data.violations.length > 0 && words.violation,
  ]);
  const rows = fired.map(({ at, alert, expr, isFiring }) => [
    say.time(at),
    [code(alert), isFiring ? words.stillFiring : ''],
    [code(expr)],
  ]);
  const isSeenByClients =
    incidents.some(
      ({ writes, readers }) => writes.outage !== null || writes.isDegraded || readers.length > 0,
    ) && metrics.every(({ shows }) => shows !== 'query-latency');
  const items = [
    ...(isSeenByClients ? [words.clients] : []),
    ...metrics.map(({ name, shows }) => [code(name), words.shows[shows]]),
  ];
  return [
    { is: 'paragraph', text: intro },
    ...(rows.length === 0 ? [] : [{ is: 'table', heads: words.heads, rows } as const]),
    ...(items.length === 0
      ? []
      : [{ is: 'paragraph', text: words.metrics } as const, { is: 'list', items } as const]),
  ];
}
