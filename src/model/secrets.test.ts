import { expect, test } from 'vitest';
import { withoutSecrets, withoutSecretsInText } from './secrets.ts';
import { parseSinkUri } from './sink-uri.ts';

const S3 = 's3://b/p?protocol=csv';
const KAFKA = 'kafka://q:9092/t?protocol=canal-json';
const MYSQL = 'mysql://root@db:3306/';

test.each([
  ...['word', '1234/ab', 'a@b', 'a?b', 'a#b', 'a?b=c', '123?a=x', 'a:b', 'a%40b'].map((word) => [
    `mysql://root:${word}@db:3306/`,
    MYSQL,
  ]),
  ['mysql://me@corp:word@db/?safe-mode=true', 'mysql://me@corp@db/?safe-mode=true'],
  [`${MYSQL}?password=word`, MYSQL],
  [`${MYSQL}#password=word`, MYSQL],
  [`${S3}&access_key=A&secret_access_key=S`, S3],
  ['s3://b/p?SecretAccessKey=S&protocol=csv', S3],
  ...['pass', 'db_pass', 'key', 'auth', 'session_token', 'account-key', 'sas-token', 'encryption-key'].map(
    (name) => [`${S3}&${name}=x`, S3],
  ),
  ...['sasl-oauth-client-secret', 'sasl%2Dpassword', 'sasl-%70assword'].map((name) => [
    `${KAFKA}&${name}=x`,
    KAFKA,
  ]),
  [`${KAFKA}&key=C:/certs/hunter2`, KAFKA],
  [`${KAFKA}&key=me:word.key`, KAFKA],
  [`${KAFKA}&schema-registry=https%3A%2F%2Fme%3Aword%40registry`, KAFKA],
])('%s has a secret', (uri = '', clean) => {
  expect(withoutSecrets(uri)).toBe(clean);
  expect(withoutSecretsInText(`--sink-uri='${uri}' -c a`)).toBe(`--sink-uri='${clean}' -c a`);
  expect(parseSinkUri(uri).ok).toBe(false);
});

test.each([
  'mysql://root:@db:3306/',
  `${MYSQL}?password=&ssl-key=/k.pem`,
  `${KAFKA}&sasl-user=me@corp&key=/k.pem&sasl-oauth-token-url=https://login/`,
  ...['C:/certs/client.key', String.raw`C:\certs\client.key`, 'C%3A%5CProgram%20Files%20(x86)%5Ck.pem'].map(
    (path) => `${KAFKA}&key=${path}`,
  ),
  's3://b/a:b@c?protocol=csv&credentials-file=/c.json',
])('%s has none', (uri) => {
  expect(withoutSecrets(uri)).toBe(uri);
  expect(parseSinkUri(uri).ok).toBe(true);
});

test('a password is found without a scheme, and with a blank in it', () => {
  expect(withoutSecrets('root:word@tcp(db:3306)/')).toBe('root@tcp(db:3306)/');
  expect(withoutSecrets('mysql://root:two words@db:3306/')).toBe(MYSQL);
});

test.each([
  `--over sink=${MYSQL}?worker-count=1,${MYSQL}?worker-count=2`,
  `[{"sink":"${MYSQL}"},{"sink":"${MYSQL}"}]`,
  `It writes to ${KAFKA}, while [[peer:3@2|this peer]] waits.`,
  'See https://example.com:8443 or write to me@example.com.',
])('a text without a secret stays as it is: %s', (text) => {
  expect(withoutSecretsInText(text)).toBe(text);
});
