// The leader election settings of the controller manager and the scheduler.
import { seconds, type Micros } from "../../core/base/time.ts"
import type { Flags } from "./flags.ts"
import { fail } from "./startup.ts"

export type ElectionSettings = {
  /** If false, the component works without a Lease. */
  readonly enabled: boolean
  readonly namespace: string
  readonly name: string
  readonly leaseDuration: Micros
  readonly renewDeadline: Micros
  readonly retryPeriod: Micros
}

export const defaultElection = (name: string): ElectionSettings =>
  Object.freeze({
    enabled: true,
    namespace: "kube-system",
    name,
    leaseDuration: seconds(15),
    renewDeadline: seconds(10),
    retryPeriod: seconds(2),
  })

/** A candidate waits between one retry period and this much more. */
export const jitterFactor = 1.2

/** Shorter periods would flood the simulation with requests. */
const retryPeriodMin = seconds(1) / 10

/** The `--leader-elect` flags on top of other settings. */
export function electionOf(flags: Flags, base: ElectionSettings): ElectionSettings {
  flags.assume({ "leader-elect-resource-lock": "leases" })
  const settings = {
    enabled: flags.bool("leader-elect") ?? base.enabled,
    namespace: flags.text("leader-elect-resource-namespace") ?? base.namespace,
    name: flags.text("leader-elect-resource-name") ?? base.name,
    leaseDuration: flags.duration("leader-elect-lease-duration") ?? base.leaseDuration,
    renewDeadline: flags.duration("leader-elect-renew-deadline") ?? base.renewDeadline,
    retryPeriod: flags.duration("leader-elect-retry-period") ?? base.retryPeriod,
  }
  if (!settings.enabled) return Object.freeze(settings)
  if (settings.leaseDuration <= settings.renewDeadline) fail("leaseDuration must be greater than renewDeadline")
  if (settings.renewDeadline <= settings.retryPeriod * jitterFactor)
    fail("renewDeadline must be greater than retryPeriod*JitterFactor")
  if (settings.retryPeriod <= 0) fail("retryPeriod must be greater than zero")
  if (settings.retryPeriod < retryPeriodMin) fail("a retry period of less than 100ms is not simulated")
  return Object.freeze(settings)
}
