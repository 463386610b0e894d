import { useMemo } from 'react';
import type { SimTime } from '../../../model/time.ts';
import type { TraceRecord } from '../../../model/trace.ts';
import { accountsAt, pointsAt } from '../../subject/accounts.ts';
import { copyAt } from '../../subject/copy.ts';
import { keyAt } from '../../subject/key.ts';
import { logAt } from '../../subject/log.ts';
import type { Subject } from '../../subject/subject.ts';
import { AccountsPicture } from './accounts-picture.tsx';
import { CopyPicture } from './copy-picture.tsx';
import { KeyPicture } from './key-picture.tsx';
import { LogPicture } from './log-picture.tsx';
import './subject.css';

/** What a story is about, drawn large, as it stood at a moment. */
export function SubjectPicture({
  subject,
  records,
  at,
}: {
  subject: Subject;
  records: readonly TraceRecord[];
  at: SimTime;
}) {
  // Between two records nothing in it changes.
  const upTo = records.findLast((record) => record.at <= at)?.at ?? 0;
  return useMemo(() => {
    switch (subject.is) {
      case 'key':
        return <KeyPicture picture={keyAt(records, subject.key, upTo)} />;
      case 'accounts': {
        const picture = accountsAt(records, upTo);
        return (
          <AccountsPicture
            picture={picture}
            right={picture.reads[0]?.sum ?? null}
            points={pointsAt(records, upTo)}
          />
        );
      }
      case 'log':
        return (
          <LogPicture picture={logAt(records, subject.region, upTo, subject.line)} line={subject.line} />
        );
      case 'copy':
        return <CopyPicture picture={copyAt(records, subject.key, upTo)} />;
    }
  }, [subject, records, upTo]);
}
