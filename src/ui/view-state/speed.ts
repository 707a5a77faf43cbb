/**
 * The playback speeds, in simulated seconds per real second, slowest first. There are three for each power of ten, so
 * the steps feel even.
 */
export const speeds: readonly number[] = [
  1 / 1000,
  1 / 500,
  1 / 200,
  1 / 100,
  1 / 50,
  1 / 20,
  1 / 10,
  1 / 5,
  1 / 2,
  1,
  2,
  5,
  10,
  20,
  50,
  100,
  200,
  500,
  1000,
]

/**
 * From this speed up, packets are too fast to see in the diagram, so each one briefly highlights the link that it
 * crossed.
 */
export const traceSpeedMin = 0.05

/** Formats a speed: "1/1,000×", "1/20×", "5×", "1,000×". */
export function speedText(speed: number): string {
  return speed < 1 ? `1/${grouped(Math.round(1 / speed))}×` : `${grouped(Math.round(speed))}×`
}

/** The index in `speeds` nearest to `speed`. */
export function speedIndex(speed: number): number {
  let nearest = 0
  speeds.forEach((each, i) => {
    if (Math.abs(Math.log(each / speed)) < Math.abs(Math.log((speeds[nearest] ?? 1) / speed))) nearest = i
  })
  return nearest
}

/** The speed this many steps away, clamped at both ends. */
export function speedAway(speed: number, steps: number): number {
  return speeds[Math.min(speeds.length - 1, Math.max(0, speedIndex(speed) + steps))] ?? 1
}

/** Formats a number with thousands separators: "21,034". */
export const grouped = (value: number): string => String(value).replace(/\B(?=(\d{3})+$)/g, ",")

/** The speed for running a scenario to its end. */
export const fastForwardSpeed = 100
