import type { TimeAxisMarkSentences } from '../../../../model/words/marks.ts';
import type { TranslationsFor } from '../../../../model/words/statement.ts';

export const marksZh: TranslationsFor<TimeAxisMarkSentences> = {
  'mark.healed': (fault) => `已解除（此前：${fault}）`,
  'mark.outage': (region, more) =>
    `Region ${region}${more > 0 ? ` 及另外 ${more} 个` : ' '}没有正常工作的 leader`,
  'mark.drained': '没有在途写入',
};
