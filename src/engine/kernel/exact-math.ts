/**
 * Deterministic versions of ln, exp and power. They use only + - * /, which all JavaScript engines
 * round in the same way, whereas the results of Math.log and similar functions differ between
 * browsers. The relative error is below 1e-15 for ln and exp.
 */

// ln 2 = `LN2_HIGH + LN2_LOW`. The high part ends in 21 zero bits, so multiplying it by an integer exponent is exact.
const LN2_HIGH = 0.6931471803691238;
const LN2_LOW = 1.9082149292705877e-10;

/** Returns x times 2^n. The result is exact unless it underflows or overflows. */
function scale(x: number, n: number): number {
  let result = x;
  let left = n;
  for (; left >= 512; left -= 512) result *= 2 ** 512;
  for (; left <= -512; left += 512) result *= 2 ** -512;
  for (; left >= 16; left -= 16) result *= 65536;
  for (; left <= -16; left += 16) result /= 65536;
  for (; left > 0; left--) result *= 2;
  for (; left < 0; left++) result /= 2;
  return result;
}

export function ln(x: number): number {
  if (!(x > 0) || x === Infinity) return x === 0 ? -Infinity : x === Infinity ? x : NaN;
  let mantissa = x;
  let exponent = 0;
  for (; mantissa >= 65536; exponent += 16) mantissa /= 65536;
  for (; mantissa < 1 / 65536; exponent -= 16) mantissa *= 65536;
  for (; mantissa >= Math.SQRT2; exponent++) mantissa /= 2;
  for (; mantissa < Math.SQRT2 / 2; exponent--) mantissa *= 2;
  // Sum the series ln m = 2 artanh s = 2 (s + s^3/3 + s^5/5 + ...), where m is the mantissa. It
  // converges quickly because |s| < 0.172.
  const s = (mantissa - 1) / (mantissa + 1);
  const z = s * s;
  let sum = 0;
  for (let n = 25; n >= 3; n -= 2) sum = (sum + 1 / n) * z;
  return exponent * LN2_HIGH + (2 * s + (2 * s * sum + exponent * LN2_LOW));
}

export function exp(x: number): number {
  if (Number.isNaN(x)) return NaN;
  if (x > 709.782712893384) return Infinity;
  if (x < -745.2) return 0;
  const n = Math.round(x / (LN2_HIGH + LN2_LOW));
  const r = x - n * LN2_HIGH - n * LN2_LOW;
  // Evaluate the Taylor series of e^r in Horner form. It converges quickly because |r| < 0.35.
  let sum = 1;
  for (let k = 16; k >= 1; k--) sum = 1 + (sum * r) / k;
  return scale(sum, n);
}

/** Raises `base`, which must be positive, to `exponent`. The relative error grows with |exponent * ln(base)|. */
export function power(base: number, exponent: number): number {
  return exp(exponent * ln(base));
}
