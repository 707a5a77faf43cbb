import { parseInstant, type Instant } from "../../../core/base/instant.ts"
import type { PodMetrics } from "../../../core/api/kinds/metrics.ts"
import { amountOf } from "../../../core/api/rules/resources.ts"
import { parseDuration } from "../../../core/base/duration.ts"
import { milliValue } from "../../../core/base/quantity.ts"
import { minutes, seconds, type Micros } from "../../../core/base/time.ts"

/** One Pod's metric value in thousandths, measured over the window that ended at `at`. */
export interface Sample {
  readonly value: number
  readonly at: Instant
  readonly windowMicros: Micros
}

/** Samples by Pod name. */
export type Samples = ReadonlyMap<string, Sample>

/** A value from the custom or external metrics API. */
export interface MetricValue {
  readonly describedObject?: { readonly name?: string }
  readonly timestamp?: string
  readonly windowSeconds?: number
  readonly value: string | number
}

const defaultWindow = minutes(1)

/** Each Pod's usage of a resource, in total or for one container. Pods with incomplete data are omitted. */
export function samplesOf(items: readonly PodMetrics[], resource: string, container: string): Samples {
  return new Map(
    items.flatMap(({ metadata, timestamp, window, containers }): [string, Sample][] => {
      const amounts = containers
        .filter(({ name }) => container === "" || name === container)
        .map(({ usage }) => amountOf(usage, resource))
      if (amounts.length === 0 || amounts.includes(undefined)) return []
      const value = amounts.reduce<number>((sum, amount) => sum + milliValue(amount as string), 0)
      return [
        [metadata.name, { value, at: instantOf(timestamp), windowMicros: parseDuration(window) ?? defaultWindow }],
      ]
    }),
  )
}

/** A custom metric of each Pod. */
export const customSamplesOf = (items: readonly MetricValue[]): Samples =>
  new Map(
    items.map(({ describedObject, timestamp, windowSeconds, value }) => [
      describedObject?.name ?? "",
      {
        value: milliValue(value),
        at: instantOf(timestamp),
        windowMicros: windowSeconds === undefined ? defaultWindow : seconds(windowSeconds),
      },
    ]),
  )

const instantOf = (text = ""): Instant => parseInstant(text) ?? (0 as Instant)
