import type { AlertGauge, AlertRow } from '../../model/frame.ts';
import { US_PER_S, type SimTime } from '../../model/time.ts';
import type { World } from '../../sim/world.ts';
import { ALERT_RULES, alertConditionHolds } from './alert-rules.ts';
import type { MetricsCollector } from './collector.ts';
import { labelsText } from './families.ts';
import type { Scrape } from './families.ts';
import { ScrapeWindow } from './window.ts';

/** Prometheus's interval for scrapes and rule evaluation in seconds, as TiDB's tools configure it. */
export const SCRAPE_INTERVAL_S = 15;

/**
 * Evaluates the real alert rules on what Prometheus would have scraped. The rules assume production timers: if a run's timers are ten times
 * faster, one of its seconds counts as ten, and no rule is changed.
 *
 *     scrape ──▶ window ──holds──▶ pending ──for `forS`──▶ firing
 */
export class AlertEvaluator {
  private window = new ScrapeWindow();
  /** For each rule and series whose condition holds, the time of the scrape since which it has held. */
  private since = new Map<string, number>();
  private scrapes = 0;
  private rows: readonly AlertRow[] = [];
  /** How close each alert rule is to firing. */
  gauges: readonly AlertGauge[] = [];
  /** The first firing of each rule that has fired. */
  fired: readonly AlertRow[] = [];

  constructor(private readonly factor: number) {}

  /** The alerts that are firing now. */
  get firing(): readonly AlertRow[] {
    return this.rows;
  }

  /** Scrapes the metrics and evaluates the rules if a scrape is due. Call at each sample. */
  sample(world: World, collector: MetricsCollector): void {
    if (world.now * this.factor < this.scrapes * SCRAPE_INTERVAL_S * US_PER_S) return;
    this.read(collector.scrape(world));
  }

  /** Takes the next scrape, which the rules see as `SCRAPE_INTERVAL_S` after the last one. */
  read(scrape: Scrape): void {
    const now = this.scrapes * SCRAPE_INTERVAL_S;
    this.window.add(now, scrape, this.factor);
    this.evaluate(now, scrape.at);
    this.scrapes++;
  }

  clone(): AlertEvaluator {
    const copy = new AlertEvaluator(this.factor);
    copy.window = this.window.clone();
    copy.since = new Map(this.since);
    copy.scrapes = this.scrapes;
    copy.rows = this.rows;
    copy.gauges = this.gauges;
    copy.fired = this.fired;
    return copy;
  }

  private evaluate(now: number, at: SimTime): void {
    const activeSince = new Map<string, number>();
    const rows: AlertRow[] = [];
    this.gauges = ALERT_RULES.map((rule) => {
      const { alert, expr, forS, summary, comparison, threshold } = rule;
      const readings = rule.reads(this.window);
      let longestHeld: { readonly value: number; readonly heldS: number } | null = null;
      for (const { labels, value } of readings) {
        if (!alertConditionHolds(rule, value)) continue;
        const series = labelsText(labels);
        const id = `${alert}${series}`;
        const begun = this.since.get(id) ?? now;
        activeSince.set(id, begun);
        if (longestHeld === null || now - begun > longestHeld.heldS)
          longestHeld = { value, heldS: now - begun };
        if (now - begun < forS) continue;
        const knownAlert = this.rows.find((row) => row.id === id);
        rows.push(knownAlert ?? { id, alert, expr, forS, summary, series, since: at });
      }
      const values = readings.map(({ value }) => value);
      const extremeValue = values.length === 0 ? null : (comparison === '<' ? Math.min : Math.max)(...values);
      return { alert, expr, comparison, threshold, forS, value: extremeValue, heldS: null, ...longestHeld };
    });
    this.since = activeSince;
    this.rows = rows;
    for (const row of rows)
      if (this.fired.every(({ alert }) => alert !== row.alert)) this.fired = [...this.fired, row];
  }
}
