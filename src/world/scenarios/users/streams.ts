// Starts a scenario's streams of requests. One from outside waits until its entrance has an address, and then follows
// that address, as users do through a DNS record that is kept up to date.
import { deepFreeze } from "../../../core/base/freeze.ts"
import { equalJson } from "../../../core/base/json.ts"
import { refusal } from "../../../core/base/result.ts"
import { seconds } from "../../../core/base/time.ts"
import type { Entrance } from "../../traffic/flows.ts"
import { etcdDown } from "../conditions/objects.ts"
import { reportProblem, sendTraffic, type RunContext } from "../run-context.ts"
import type { OutsideStream } from "../run-state.ts"
import type { TrafficAction } from "../script/traffic.ts"
import { findEntrance } from "./entrances.ts"

/** How long the setup and a test wait for an address. ingress-nginx publishes its addresses once a minute. */
export const entranceTimeout = seconds(90)
const lookUpPeriod = seconds(1)

const streamNamed = ({ runState }: RunContext, id: string): OutsideStream | undefined =>
  runState.outside?.find(({ flow }) => flow.id === id)

function setStream({ runState }: RunContext, id: string, stream: OutsideStream | undefined): void {
  const others = (runState.outside ?? []).filter(({ flow }) => flow.id !== id)
  runState.outside = deepFreeze(stream ? [...others, stream] : others)
}

/** Why a stream has not started yet, if it is waiting for its entrance. */
export const whyWaiting = (ctx: RunContext, id: string): string | undefined => streamNamed(ctx, id)?.problem

export const canStart = ({ reader: { store } }: RunContext, { through }: TrafficAction): boolean =>
  !through || (store !== undefined && findEntrance(store, through).ok)

/** `step` is the timeline step that reports a problem. */
export function changeTraffic(ctx: RunContext, { input, through }: TrafficAction, step = ""): void {
  const { id } = input
  const known = streamNamed(ctx, id)
  if (input.type === "traffic/start" && through) {
    if (!known) tryToStart(ctx, { flow: input, query: through, step, problem: undefined })
    return
  }
  if (known && input.type === "traffic/stop") setStream(ctx, id, undefined)
  if (known && input.type === "traffic/rate")
    setStream(ctx, id, { ...known, flow: { ...known.flow, rate: input.rate } })
  sendTraffic(ctx, input)
}

/** Looks the entrances up again. Returns whether there are any. */
export function syncEntrances(ctx: RunContext): boolean {
  const { outside = [] } = ctx.runState
  if (ctx.context.now % lookUpPeriod === 0)
    for (const stream of outside)
      if (stream.flow.entrance) follow(ctx, stream, stream.flow.entrance)
      else tryToStart(ctx, stream)
  return outside.length > 0
}

function tryToStart(ctx: RunContext, stream: OutsideStream): void {
  const { id } = stream.flow
  const found = ctx.reader.store ? findEntrance(ctx.reader.store, stream.query) : refusal(etcdDown)
  if (!found.ok) {
    const problem = `traffic ${id} cannot start: ${found.error}`
    if (problem === stream.problem) return
    setStream(ctx, id, { ...stream, problem })
    return reportProblem(ctx, stream.step, problem)
  }
  const { path, ...entrance } = found.value
  const flow = { ...stream.flow, path, entrance }
  // Users keep their URL, whatever happens to the routes.
  setStream(ctx, id, { ...stream, flow, query: { ...stream.query, host: entrance.host, path }, problem: undefined })
  reportProblem(ctx, stream.step, "")
  sendTraffic(ctx, { ...flow, type: "traffic/start" })
}

/** While an entrance has no address, users keep trying its last one. */
function follow(ctx: RunContext, stream: OutsideStream, before: Entrance): void {
  const { flow, query } = stream
  const found = ctx.reader.store && findEntrance(ctx.reader.store, query)
  if (!found?.ok || found.value.addresses.length === 0 || before.addresses.length === 0) return
  const { addresses, objects, port, tls } = found.value
  // An Ingress that gains a certificate redirects its users to HTTPS.
  const entrance = { ...before, addresses, objects, ...(query.kind === "Ingress" && { port, tls }) }
  if (equalJson(entrance, before)) return
  setStream(ctx, flow.id, { ...stream, flow: { ...flow, entrance } })
  sendTraffic(ctx, { type: "traffic/entrance", id: flow.id, entrance })
}
