// Eviction thresholds: how they are configured, and when they are met. Pure. Upstream: pkg/kubelet/eviction/helpers.go.
import { parseDuration } from "../../../core/base/duration.ts"
import { parseQuantity, wholeValue } from "../../../core/base/quantity.ts"
import { refusal, success, type Result } from "../../../core/base/result.ts"
import type { StarvedResource } from "./policy.ts"

type BySignal = Readonly<Record<string, string>>

/** The fields of the KubeletConfiguration that concern eviction. */
export type EvictionSettings = {
  readonly evictionHard?: BySignal
  readonly evictionSoft?: BySignal
  readonly evictionSoftGracePeriod?: BySignal
  readonly evictionMinimumReclaim?: BySignal
  readonly evictionPressureTransitionPeriod?: string
  readonly evictionMaxPodGracePeriod?: number
  readonly mergeDefaultEvictionSettings?: boolean
}

/** A quantity, or a share of the capacity from 0 to 1. */
export type Amount = { readonly quantity: string } | { readonly share: number }

export interface Threshold {
  readonly signal: string
  readonly value: Amount
  /** 0 for a hard threshold. */
  readonly graceMicros: number
  readonly minimumReclaim?: Amount
}

export interface Observation {
  readonly available: number
  readonly capacity: number
}

/** The signals that are measured. Images share the node's disk; allocatable memory is measured as the whole node's. */
export const resourceOf: ReadonlyMap<string, StarvedResource> = new Map([
  ["memory.available", "memory"],
  ["allocatableMemory.available", "memory"],
  ["imagefs.available", "ephemeral-storage"],
  ["nodefs.available", "ephemeral-storage"],
  ["pid.available", "pids"],
])

/** Valid signals that are never met here. */
export const isUnmeasuredSignal = (signal: string): boolean =>
  /^((node|image|container)fs\.inodesFree|containerfs\.available)$/.test(signal)

const defaultHard: BySignal = { "memory.available": "100Mi", "imagefs.available": "15%", "nodefs.available": "10%" }

/** Setting one hard threshold drops the other defaults, unless they are merged. */
export const hardThresholdsOf = ({ evictionHard, mergeDefaultEvictionSettings }: EvictionSettings): BySignal => ({
  ...(mergeDefaultEvictionSettings || !evictionHard ? defaultHard : {}),
  ...evictionHard,
})

/** The thresholds in the order in which the kubelet acts on them, or the error with which it exits. */
export function parseThresholds(settings: EvictionSettings): Result<readonly Threshold[]> {
  const { evictionSoft = {}, evictionSoftGracePeriod: graces = {}, evictionMinimumReclaim: reclaims = {} } = settings
  const hard = hardThresholdsOf(settings)
  const problem = [
    ...problemsIn(hard, whyInvalidThreshold),
    ...problemsIn(evictionSoft, whyInvalidThreshold),
    ...problemsIn(graces, whyInvalidGracePeriod),
    ...problemsIn(reclaims, whyInvalidReclaim),
    ...enabled(evictionSoft).map(([signal]) =>
      signal in graces ? undefined : `grace period must be specified for the soft eviction threshold ${signal}`,
    ),
  ].find((each) => each !== undefined)
  if (problem !== undefined) return refusal(problem)
  const thresholdOf = (signal: string, text: string, grace = "0s"): Threshold => ({
    signal,
    value: amountOf(text),
    graceMicros: parseDuration(grace) ?? 0,
    ...(reclaims[signal] === undefined ? {} : { minimumReclaim: amountOf(reclaims[signal]) }),
  })
  return success(
    byEvictionPriority([
      ...enabled(hard).map(([signal, text]) => thresholdOf(signal, text)),
      ...enabled(evictionSoft).map(([signal, text]) => thresholdOf(signal, text, graces[signal])),
    ]),
  )
}

/** "0%" and "100%" turn a threshold off. */
const enabled = (values: BySignal): readonly (readonly [string, string])[] =>
  Object.entries(values).filter(([, text]) => text !== "0%" && text !== "100%")

const problemsIn = (values: BySignal, check: (signal: string, text: string) => string | undefined) =>
  Object.entries(values).map(([signal, text]) =>
    resourceOf.has(signal) || isUnmeasuredSignal(signal)
      ? check(signal, text)
      : `unsupported eviction signal ${signal}`,
  )

/** The kubelet stores percentages as 32-bit floats, which affects the quantities in its messages. */
const amountOf = (text: string): Amount =>
  text.endsWith("%") ? { share: Math.fround(Math.fround(Number(text.slice(0, -1))) / 100) } : { quantity: text }

function whyNoAmount(text: string): string | undefined {
  if (text.endsWith("%"))
    return /^[+-]?(\d+\.?\d*|\.\d+)%$/.test(text)
      ? undefined
      : `strconv.ParseFloat: parsing "${text.slice(0, -1)}": invalid syntax`
  return parseQuantity(text)
    ? undefined
    : "quantities must match the regular expression '^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'"
}

function whyInvalidThreshold(signal: string, text: string): string | undefined {
  const [problem, amount] = [whyNoAmount(text), amountOf(text)]
  if (problem !== undefined) return problem
  if ("quantity" in amount)
    return wholeValue(text) > 0 ? undefined : `eviction threshold ${signal} must be positive: ${text}`
  if (amount.share < 0) return `eviction percentage threshold ${signal} must be >= 0%: ${text}`
  return amount.share > 1 ? `eviction percentage threshold ${signal} must be <= 100%: ${text}` : undefined
}

function whyInvalidGracePeriod(_signal: string, text: string): string | undefined {
  const micros = parseDuration(text)
  if (micros === undefined) return `time: invalid duration "${text}"`
  return micros < 0 ? `invalid eviction grace period specified: ${text}, must be a positive value` : undefined
}

function whyInvalidReclaim(signal: string, text: string): string | undefined {
  const [problem, amount] = [whyNoAmount(text), amountOf(text)]
  if (problem !== undefined) return problem
  if ("quantity" in amount)
    return wholeValue(text) < 0 ? `negative eviction minimum reclaim specified for ${signal}` : undefined
  return amount.share > 0 ? undefined : `eviction percentage minimum reclaim ${signal} must be positive: ${text}`
}

/** Memory comes first. */
export function byEvictionPriority(thresholds: readonly Threshold[]): readonly Threshold[] {
  const isMemory = ({ signal }: Threshold): number => Number(resourceOf.get(signal) === "memory")
  return thresholds.toSorted((a, b) => isMemory(b) - isMemory(a))
}

export const valueOf = (amount: Amount, capacity: number): number =>
  "quantity" in amount ? wholeValue(amount.quantity) : Math.floor(capacity * amount.share)

/** While the kubelet is reclaiming, a threshold stays met until its minimum reclaim is free as well. */
export function isMet(
  { value, minimumReclaim }: Threshold,
  { available, capacity }: Observation,
  isReclaiming: boolean,
): boolean {
  return available < valueOf(value, capacity) + (isReclaiming && minimumReclaim ? valueOf(minimumReclaim, capacity) : 0)
}

export const isPastGracePeriod = ({ graceMicros }: Threshold, metSince: number, now: number): boolean =>
  now - metSince >= graceMicros
