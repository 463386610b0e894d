import { expect, test } from 'vitest';
import { parseAction, parseTimedCommand } from './parse-action.ts';

test.each([
  [
    'cdc redo apply --tmp-dir=/tmp/redo --storage="s3://redo/cf-1" --sink-uri \'tidb://\'',
    'recover way=redo storage=s3://redo/cf-1 sink=tidb://',
  ],
  ['cdc cli undo --mode=reverse', 'recover way=undo mode=reverse'],
  ['flashback cluster to tso 1310720101;', 'recover way=flashback tso=1310720101'],
  [
    'tikv-br backup raw --pd pd-1:2379 -s s3://b/p/ --start 61 --end=6d --dst-api-version V2 --gcttl=5m --checksum',
    'backup storage=s3://b/p/ startKey=a endKey=m gcttl=300s checksum=yes',
  ],
  [
    'tikv-br restore raw --format raw --start a --ratelimit 8 --storage s3://b',
    'restore storage=s3://b startKey=a ratelimit=8',
  ],
  [
    'tikv-cdc cli changefeed create -c cf-2 --sink-uri tikv:// --start-ts 524288000',
    'createChangefeed changefeed=cf-2 sink=tikv:// startTs=2s',
  ],
  [
    'cdc cli changefeed create -c again --sink-uri=blackhole:// --start-ts=463267588394451245 --target-ts=0',
    'createChangefeed changefeed=again sink=blackhole:// startTs=463267588394451245',
  ],
  [
    'cdc cli changefeed resume -c cf-1 --overwrite-checkpoint-ts=524288007',
    'resumeChangefeed changefeed=cf-1 overwriteCheckpointTs=463267588210688007',
  ],
  ['FLASHBACK CLUSTER TO TSO 463267588997120101', 'recover way=flashback tso=1310720101'],
  [
    'cdc cli changefeed update -c cf-1 --sink-uri=mysql://root:@127.0.0.1:3306/',
    'updateChangefeed changefeed=cf-1 sink=mysql://root:@127.0.0.1:3306/',
  ],
  ['tikv-br restore raw -s s3://b --s3.endpoint=http://minio:9000', 'restore storage=s3://b'],
])('%s', (line, text) => {
  expect(parseAction(text).ok).toBe(true);
  expect(parseAction(line)).toEqual(parseAction(text));
  expect(parseTimedCommand(`at=8s ${line}`)).toEqual(parseTimedCommand(`at=8s ${text}`));
});

test.each([
  ['cdc redo apply --storage s3://redo/cf-1', 'cdc redo apply: required flag(s) "sink-uri" not set'],
  ['cdc redo apply --force', 'unknown flag: --force'],
  ['cdc redo meta --storage', 'flag needs an argument: --storage'],
  ['cdc redo replay', 'unknown command "cdc redo replay"'],
  ['cdc cli undo --sink-uri mysql://root:hunter2@db/', 'expected tidb://'],
  ['tikv-br backup raw -s s3://b?secret-access-key=hunter2', 'without parameters'],
  ['tikv-br backup raw -s s3://b --start k', 'expected hex digits'],
  [
    'cdc cli changefeed create -c a --sink-uri=blackhole:// --start-ts=415241823337054209',
    '--start-ts: expected a TSO of this run, which starts at 463267587686400000, got 415241823337054209',
  ],
  ['cdc cli changefeed create --sink-uri=blackhole://', 'Raftide does not generate an ID'],
  ['cdc cli changefeed create -c a --config=changefeed.toml', 'Raftide does not model --config'],
  ['cdc cli changefeed list', 'Raftide does not model "cdc cli changefeed list"'],
  ['tikv-br backup raw -s local:///tmp/backup', 'Raftide does not model local:// storage'],
  [
    'cdc cli changefeed create -c a --sink-uri=kafka://q/t?protocol=default&transaction-atomicity=table',
    'table level atomicity is not supported by kafka scheme',
  ],
  ['FLASHBACK TABLE accounts', 'expected FLASHBACK CLUSTER TO TSO'],
])('%s is refused', (line, answer) => {
  const parsed = parseAction(line);
  expect(parsed.ok ? '' : parsed.error).toContain(answer);
  expect(JSON.stringify(parsed)).not.toContain('hunter2');
});
