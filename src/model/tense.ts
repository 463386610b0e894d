/**
 * The verbs of the English messages for causes and faults. The page uses the present tense and an incident report the past, so a message
 * takes its verb from here as it builds its sentence.
 */
export const PRESENT_TENSE = {
  is: 'is',
  are: 'are',
  has: 'has',
  holds: 'holds',
  cannot: 'cannot',
  takes: 'takes',
  resets: 'resets',
  rejects: 'rejects',
  drifts: 'drifts',
  acknowledges: 'acknowledges',
};

export type Tense = Readonly<typeof PRESENT_TENSE>;

export const PAST_TENSE: Tense = {
  is: 'was',
  are: 'were',
  has: 'had',
  holds: 'held',
  cannot: 'could not',
  takes: 'took',
  resets: 'reset',
  rejects: 'rejected',
  drifts: 'drifted',
  acknowledges: 'acknowledged',
};
