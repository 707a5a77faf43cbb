// The simulated users, the Browser pane and the terminal, as senders of requests.
import type { BrowserState } from "../../../commands/browser/browser.ts"
import { hasFailed } from "../../../commands/browser/contract.ts"
import { groupBy } from "../../../core/base/group.ts"
import { seconds, type Micros } from "../../../core/base/time.ts"
import type { Kernel } from "../../../core/sim/kernel.ts"
import { parseUrl } from "../../../machine/terminal/network/http.ts"
import { bucketsOf } from "../../../world/traffic/buckets.ts"
import { targetWithMethod } from "../../../world/traffic/methods.ts"
import type { FlowState } from "../../../world/traffic/types.ts"
import { clientOf } from "../../observers/traffic-view.ts"
import type { Source, Tally } from "../../protocol/visits.ts"
import type { AddressBook } from "./address-book.ts"
import { noWay, wayThrough, wayTo, type Destination, type UnhealthyNodes, type Way } from "./ways.ts"

export interface Sending extends Omit<Source, "way"> {
  readonly way: Way
  readonly tally: Tally
  /** The IDs of the flows that it stands for. */
  readonly flows: readonly string[]
  readonly lastSentAt: number
}

/** The address of the latest request in the terminal, and the outcomes of those to it. */
export interface TerminalRequests {
  readonly destination: Destination
  readonly tally: Tally
  readonly hasFailed: boolean
  readonly lastSentAt: Micros
}

export interface Surroundings {
  readonly kernel: Kernel
  readonly book: () => AddressBook
  readonly unhealthy: UnhealthyNodes
}

/** Further groups of users are counted with the last of these. */
const groupsMax = 4
/** A source that has been quiet for this long gives way to the others. */
const quietSpan = seconds(20)
const recentSpan = seconds(8)

const targetText = ({ host, port }: Pick<Destination, "host" | "port">): string =>
  port === 80 || port === 443 ? host : `${host}:${port}`

function lostOf(recent: Tally, all: Tally): Source["lost"] {
  if (recent.lost === 0) return all.lost > 0 ? "earlier" : "none"
  return recent.lost > recent.served ? "most" : "some"
}

const lostOfLatest = (isLost: boolean, all: Tally): Source["lost"] => lostOf({ served: 0, lost: Number(isLost) }, all)

const total = (counts: readonly number[]): number => counts.reduce((sum, count) => sum + count, 0)

/** The outcomes of the last seconds. The span moves once a second, so that the result does not flicker. */
function recentOutcomes(flows: readonly FlowState[], now: Micros): Tally & { readonly unresolved: number } {
  const buckets = flows.flatMap(({ history }) => bucketsOf(history, now - (now % seconds(1)) - recentSpan))
  const rejected = total(buckets.map(({ ok }) => ok["4xx"] ?? 0))
  return {
    served: total(buckets.flatMap(({ ok }) => Object.values(ok))) - rejected,
    lost: total(buckets.flatMap(({ errors }) => Object.values(errors))) + rejected,
    unresolved: total(buckets.map(({ errors }) => errors["dns"] ?? 0)),
  }
}

function wayOfFlow({ book: bookOf, unhealthy }: Surroundings, { target }: FlowState): Way {
  const book = bookOf()
  if (target.type === "name") {
    const [name, namespace, type] = target.name.split(".")
    const service = `services/${namespace}/${name}`
    return type === "svc" && book.service(service) ? wayThrough(service) : noWay
  }
  const everyWorker = [...book.workers.values()]
  const addressesOf = (): readonly string[] => {
    if (target.type === "address") return [target.address]
    if (target.type === "entrance") return target.addresses.length > 0 ? target.addresses : everyWorker
    return target.name === undefined ? everyWorker : [book.addressOfNode(target.name) ?? ""]
  }
  const host = target.type === "entrance" ? target.host : ""
  return wayTo(book, { addresses: addressesOf(), port: target.port, host }, unhealthy)
}

const lastSentAtOf = (now: Micros, { stopped, dueAt }: FlowState): number => (stopped ? dueAt : now)

const nameOfFlow = ({ spec }: FlowState): string =>
  targetWithMethod({ ...spec, target: spec.entrance?.host || spec.target })

/** Flows with the same target are one group of users. A group that has stopped stays until another has run for a while. */
function usersIn(surroundings: Surroundings): readonly Sending[] {
  const { now } = surroundings.kernel
  const all = Object.values(clientOf(surroundings.kernel)?.flows ?? {})
  const lastSentAt = Math.max(...all.map((flow) => lastSentAtOf(now, flow)))
  const isRecent = (flow: FlowState): boolean => lastSentAt - lastSentAtOf(now, flow) < quietSpan
  const groups = [...groupBy(all, ({ spec }) => spec.target).values()].filter((flows) => flows.some(isRecent))
  const merged =
    groups.length > groupsMax ? [...groups.slice(0, groupsMax - 1), groups.slice(groupsMax - 1).flat()] : groups
  return merged.flatMap((flows, index): Sending | [] => {
    const [first] = flows
    if (!first) return []
    const sum = (amount: (flow: FlowState) => number): number => total(flows.map(amount))
    const tally = {
      served: sum(({ answered, rejected }) => answered - rejected),
      lost: sum(({ failed, rejected }) => failed + rejected),
    }
    const latest = recentOutcomes(flows, now)
    return {
      id: index === 0 ? "users" : `users:${first.spec.id}`,
      type: "users",
      target: [...new Set(flows.map(nameOfFlow))].join(", "),
      rate: sum(({ stopped, spec }) => (stopped ? 0 : spec.rate)),
      way: wayOfFlow(surroundings, flows.find(({ stopped }) => !stopped) ?? first),
      tally,
      lost: lostOf(latest, tally),
      ...(latest.unresolved > 0 && { hasFailedLookups: true }),
      flows: flows.map(({ spec }) => spec.id),
      lastSentAt: Math.max(...flows.map((flow) => lastSentAtOf(now, flow))),
    }
  })
}

function browserIn({ kernel, book, unhealthy }: Surroundings): Sending | undefined {
  const [state] = kernel.inspect("browser") as unknown as readonly (BrowserState | undefined)[]
  const { page, autoRefresh } = state?.tab ?? {}
  const url = page && parseUrl(page.visit.url)
  if (!state || !url) return undefined
  return {
    id: "browser",
    type: "browser",
    target: targetText(url),
    way: wayTo(book(), { addresses: [page.address], port: url.port, host: url.host }, unhealthy),
    tally: state.tally,
    lost: lostOfLatest(hasFailed(page.visit), state.tally),
    flows: [],
    lastSentAt: autoRefresh ? kernel.now : page.visit.at,
  }
}

const terminalSource = ({ book, unhealthy }: Surroundings, requests: TerminalRequests): Sending => ({
  id: "terminal",
  type: "terminal",
  target: targetText(requests.destination),
  way: wayTo(book(), requests.destination, unhealthy),
  tally: requests.tally,
  lost: lostOfLatest(requests.hasFailed, requests.tally),
  flows: [],
  lastSentAt: requests.lastSentAt,
})

/** Those that send requests now, or else those that did so last. */
export function sourcesIn(surroundings: Surroundings, terminal: TerminalRequests | undefined): readonly Sending[] {
  const all = [
    ...usersIn(surroundings),
    browserIn(surroundings) ?? [],
    terminal ? terminalSource(surroundings, terminal) : [],
  ].flat()
  const latest = Math.max(...all.map(({ lastSentAt }) => lastSentAt))
  return all.filter(({ lastSentAt }) => latest - lastSentAt < quietSpan)
}
