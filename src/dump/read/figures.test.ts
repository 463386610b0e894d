import { describe, expect, it } from 'vitest';
import { findingsText, clusterFromTexts } from '../testing.ts';

describe('a figure that a text lacks', () => {
  it('is not taken for 0', () => {
    const answer = findingsText('{"store":{"id":6,"version":"8.5.2","state_name":"Offline"}}');
    expect(answer).toContain('The pasted output does not say how many replicas it still has');
    expect(findingsText('{"store":{"id":6,"state_name":"Down"}}')).not.toContain('PD counts');
  });

  it('does not keep the other figures from answering', () => {
    expect(
      findingsText('| STORE_ID | STORE_STATE_NAME | LEADER_COUNT |\n| 1 | Up | 4000 |\n| 3 | Up | 12 |\n'),
    ).toContain('store 1 has 4,000, store 3 has 12');
  });

  it('is 0 in the complete status of a PD that leaves zeros out', () => {
    const text = '{"store":{"id":6,"version":"3.0.5"},"status":{"leader_weight":1,"region_weight":1}}';
    expect(clusterFromTexts(text).stores.get(6)).toMatchObject({ leaders: 0, replicas: 0 });
  });
});
