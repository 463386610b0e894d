import { assert } from './assert.ts';

const LN_2 = 0.6931471805599453;
/**
 * The number of terms of the power series for the logarithm. Its argument is at most 1/5, so the next term would be below a double's
 * precision.
 */
const SERIES_TERM_COUNT = 12;

/**
 * The natural logarithm, computed with `+ − × ÷` alone, which all JavaScript engines round alike. The built-in one differs between them in
 * the last bit.
 */
export function ln(x: number): number {
  assert(x > 0 && x < Infinity, 'a logarithm needs a positive, finite number');
  let mantissa = x;
  let exponent = 0;
  for (; mantissa >= 1.5; exponent++) mantissa /= 2;
  for (; mantissa < 0.75; exponent--) mantissa *= 2;
  // ln m = 2 (r + r³/3 + r⁵/5 + …), where r = (m − 1) / (m + 1).
  const ratio = (mantissa - 1) / (mantissa + 1);
  let series = 0;
  for (let i = SERIES_TERM_COUNT - 1; i >= 0; i--) series = series * ratio * ratio + 1 / (2 * i + 1);
  return exponent * LN_2 + 2 * ratio * series;
}
