import { ArrowDown, Ban, Lock, Unplug } from 'lucide-react';
import { Fragment } from 'react';
import { physicalMs } from '../../model/ts.ts';
import { formatAge } from '../strings/format.ts';
import { accountNumber } from '../subjects/accounts.ts';
import type { PictureDataOfKind } from '../subjects/picture.ts';
import { say } from '../strings/index.ts';
import { refTo } from '../base/refs.ts';
import { processTitle } from './drawing.tsx';

/** The most account cards that fit beside the sum; more accounts are drawn as bars. */
const CARDS_MAX = 2;
/** The most account bars that have room to show their balances. */
const FIGURES_MAX = 14;

/** Shows a bank's accounts and their sum, as bars if there are many. `right` is the correct sum, or null if unknown. */
export function AccountsPicture({ picture }: { picture: PictureDataOfKind<'accounts'> }) {
  const { accounts, sum, cluster, right, rolledBack = [] } = picture;
  const { syncpoint, redo } = picture.points;
  const isSumWrong = right !== null && sum !== right && accounts.length > 0;
  // Draw nothing until the bank's accounts have been created.
  if (accounts.length === 0) return null;
  const together = cluster === 'upstream' ? say.breaking.together : say.breaking.inSecond;
  const maxBalance = Math.max(1, ...accounts.map(({ balance }) => balance));
  return (
    <figure className="subject subject-accounts" aria-label={`${together}: ${sum}`}>
      <Source picture={picture} />
      {accounts.length > CARDS_MAX ? (
        <ol className="subject-bars" data-many={accounts.length > FIGURES_MAX || undefined}>
          {accounts.map(({ key, balance, pending }) => (
            <li
              className="flex min-w-0 flex-1 flex-col items-center gap-0.5 justify-end"
              key={key}
              data-locked={pending !== null || undefined}
            >
              <b className="num">{balance}</b>
              <i style={{ height: `${(Math.max(0, balance) / maxBalance) * 70}%` }} />
              <small className="num">{accountNumber(key)}</small>
            </li>
          ))}
        </ol>
      ) : (
        <div className="subject-cards">
          {accounts.map(({ key, balance, pending, isPrimary = false }, index) => (
            <Fragment key={key}>
              {index > 0 && <span className="subject-sign">+</span>}
              <span className="subject-card">
                <small>{say.breaking.account(accountNumber(key))}</small>
                <b>{balance}</b>
                <small className="subject-lock">
                  {pending === null && rolledBack.includes(key) && (
                    <mark className="contents text-accent font-semibold" data-mark="rollback">
                      <Ban aria-hidden="true" />
                      {say.breaking.rollbackRecord}
                    </mark>
                  )}
                  {pending !== null && (
                    <>
                      <Lock aria-hidden="true" />
                      {say.breaking[isPrimary ? 'decides' : 'waitsFor'](
                        `${pending > 0 ? '+' : '−'}${Math.abs(pending)}`,
                      )}
                    </>
                  )}
                </small>
              </span>
            </Fragment>
          ))}
        </div>
      )}
      <span className="subject-sign">=</span>
      <span className="subject-sum" data-parts="accounts:sum" data-wrong={isSumWrong || undefined}>
        <small>{together}</small>
        <b>{sum}</b>
        <small className="subject-points">
          {syncpoint !== undefined && <span>{say.breaking.syncpoint(formatAge(physicalMs(syncpoint)))}</span>}
          {redo !== undefined && <span>{say.breaking.redo(formatAge(physicalMs(redo)))}</span>}
        </small>
      </span>
    </figure>
  );
}

/** Shows the upstream cluster, and each capture directly above the accounts that it replicates. */
function Source({ picture: { source, accounts } }: { picture: PictureDataOfKind<'accounts'> }) {
  if (source === undefined) return null;
  return (
    <div className="subject-source" style={{ gridTemplateColumns: `repeat(${accounts.length}, 1fr)` }}>
      <p data-wrong={source.isLost || undefined}>
        <b>{say.histories[source.isLost ? 'lost' : 'upstream']}</b>
      </p>
      {source.spans.map(({ process, first, count }) => (
        <span
          key={`${process} ${first}`}
          data-wrong={source.cutOff.includes(process) || undefined}
          data-parts={refTo.process(process)}
          style={{ gridColumn: `${first + 1} / span ${count}` }}
        >
          {source.cutOff.includes(process) ? (
            <Unplug aria-label={say.story.stage.cutOff} size="1.1em" />
          ) : (
            <ArrowDown aria-hidden="true" size="1.1em" />
          )}
          {processTitle(process)}
        </span>
      ))}
    </div>
  );
}
