// JavaScript engines round Math.log and Math.exp differently. These series give the same result everywhere.

/** The argument must be a positive integer. */
export function naturalLog(n: number): number {
  let [rest, halvings] = [n, 0]
  for (; rest > 1.5; halvings++) rest /= 2
  const x = (rest - 1) / (rest + 1)
  let [term, sum] = [x, 0]
  for (let i = 1; i < 60; i += 2) {
    sum += term / i
    term *= x * x
  }
  return halvings * Math.LN2 + 2 * sum
}

/** For exponents from 0 to 10. */
export function exponential(x: number): number {
  let [term, sum] = [1, 0]
  for (let i = 1; i < 60; i++) {
    sum += term
    term *= x / i
  }
  return sum
}
