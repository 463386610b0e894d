import { Siren } from 'lucide-react';
import type { AlertRow } from '../../model/frame.ts';
import { formatTimeToMs } from '../../model/time.ts';
import { say } from '../strings/index.ts';

/** Lists the alerts that a real Prometheus would be firing now, each with its alerting rule. */
export function AlertsList({ alerts }: { readonly alerts: readonly AlertRow[] }) {
  if (alerts.length === 0) return null;
  return (
    <section className="mb-3 text-xs">
      <h3 className="mb-1 font-semibold">{say.checks.alerts}</h3>
      <ul>
        {alerts.map(({ id, alert, expr, forS, series, since }) => (
          <li key={id} className="flex items-baseline gap-3 border-t border-hairline py-[5px]">
            <Siren size={14} className="shrink-0 self-center text-warn" aria-hidden="true" />
            <div className="min-w-0 flex-1">
              <div className="font-semibold">{alert}</div>
              <div className="font-mono break-words text-2xs text-ink-2">{say.checks.rule(expr, forS)}</div>
              <div className="font-mono break-words text-2xs text-ink-3">{series}</div>
            </div>
            <span className="num shrink-0 text-2xs text-ink-3">{formatTimeToMs(since)}</span>
          </li>
        ))}
      </ul>
      <p className="mt-1 max-w-[560px] text-2xs text-ink-3">{say.checks.alertTimes}</p>
    </section>
  );
}
