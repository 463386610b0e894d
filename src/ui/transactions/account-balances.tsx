import { useMemo } from 'react';
import { rect } from '../base/geometry.ts';
import type { Rect } from '../base/geometry.ts';
import { rectStyle } from '../stage/stage-button.tsx';
import type { StageRowProps } from '../stage/stage-button.tsx';
import { say } from '../strings/index.ts';
import { accountNumber } from '../subjects/accounts.ts';
import { pictureDataAt } from '../subjects/picture.ts';

/** Shows each bank account's balance below its key's position, and the sum of the balances. */
export function AccountBalances({
  box,
  frame,
  state: { subjectRecords: records },
  axis,
  layout,
}: StageRowProps & { box: Rect }) {
  const picture = useMemo(() => pictureDataAt({ is: 'accounts' }, frame, records), [frame, records]);
  if (picture.is !== 'accounts' || picture.accounts.length === 0) return null;
  const { accounts, sum, right, cluster } = picture;
  const words = say.breaking;
  const total = cluster === 'upstream' ? words.together : words.inSecond;
  const xs = accounts.map(({ key }) => axis.xOfRow(key)).sort((a, b) => a - b);
  const w = Math.min(150, ...xs.slice(1).map((x, i) => x - (xs[i] ?? 0)));
  const maxBalance = Math.max(1, ...accounts.map(({ balance }) => balance));
  return (
    <div className="txn-ledger" style={rectStyle(box)} data-narrow={w < 19 || undefined}>
      <p
        className="flex h-full flex-col justify-center"
        data-wrong={(right !== null && sum !== right) || undefined}
        style={{ width: layout.header.x }}
      >
        <small>{total}</small> <b>{sum}</b>
      </p>
      <ol aria-label={say.txn.ledger.title}>
        {accounts.map(({ key, balance, pending, isPrimary = false }) => {
          const pendingText = pending === null ? '' : `${pending > 0 ? '+' : '−'}${Math.abs(pending)}`;
          return (
            <li
              className="absolute flex flex-col items-center"
              key={key}
              data-locked={pending !== null || undefined}
              style={rectStyle(rect(axis.xOfRow(key) - w / 2, 0, w, box.h))}
            >
              <span className="sr-only">{say.txn.ledger.spoken(accountNumber(key), balance)}</span>
              <b aria-hidden="true" className="num">
                {balance}
                {w >= 56 && pending !== null && (
                  <em> {w >= 150 ? words[isPrimary ? 'decides' : 'waitsFor'](pendingText) : pendingText}</em>
                )}
              </b>
              <i style={{ height: `${(Math.max(0, balance) / maxBalance) * 48}%` }} />
              <small aria-hidden="true">
                {w >= 150 ? say.names.account(accountNumber(key)) : accountNumber(key)}
              </small>
            </li>
          );
        })}
      </ol>
    </div>
  );
}
