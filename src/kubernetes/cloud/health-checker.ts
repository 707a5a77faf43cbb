import { Table } from "../../core/base/table.ts"
import { plus, seconds } from "../../core/base/time.ts"
import { exchange, type ExchangeRequest } from "../../machine/net/exchange.ts"
import { ownAddress } from "../../machine/net/host-network.ts"
import { isWebResponse } from "../../machine/net/web.ts"
import type { Context, Program } from "../../core/sim/types.ts"
import { installForwarding } from "./forwarding.ts"
import { checkOf, healthyCollection, listLoadBalancers, targetsNotice } from "./load-balancer.ts"
import { listRecords, readRecord, removeRecord, writeRecord } from "./records.ts"
import { installRoutes } from "./routes.ts"

declare module "../../core/sim/types.ts" {
  interface Messages {
    healthChecker: { readonly type: "cloud/check" }
  }
}

interface Check {
  /** Whether the last request is still unanswered. */
  readonly waiting: boolean
  readonly failures: number
}

interface HealthCheckerState {
  /** By "ADDRESS:PORT". */
  readonly checks: Table<string, Check>
}

/** Also the timeout of a check. */
const checkInterval = seconds(5)
/** One success makes a target healthy, and this many failures in a row make it unhealthy. */
const unhealthyThreshold = 2

/** Checks the targets of all load balancers. Without load balancers it has no events. While it is down, targets keep their last state. */
export const healthChecker: Program<HealthCheckerState> = {
  name: "health-checker",
  start(context) {
    const state: HealthCheckerState = { checks: new Table() }
    context.bind(targetsNotice)
    installRoutes(context)
    installForwarding(context)
    syncChecks(state, context)
    return state
  },
  handle(state, body, context) {
    if (body.type === "cloud/targets-changed") return syncChecks(state, context)
    if (body.type === "cloud/check") return checkAll(state, context)
    if (body.type !== "container/outcome" && body.type !== "exchange/failed") return
    const { tag } = body
    const result = body.type === "container/outcome" ? body.result : undefined
    if (state.checks.get(tag)?.waiting)
      conclude(state, context, tag, result !== undefined && isWebResponse(result) && result.status === 200)
  },
}

/** Starts the checks of new targets at once, and forgets the targets that are gone. */
function syncChecks(state: HealthCheckerState, context: Context): void {
  const desired = new Set(
    listLoadBalancers(context.disk).flatMap((balancer) => balancer.targets.map((target) => checkOf(balancer, target))),
  )
  for (const check of state.checks.keys()) if (!desired.has(check)) state.checks.delete(check)
  for (const { check } of listRecords<{ readonly check: string }>(context.disk, healthyCollection))
    if (!desired.has(check)) removeRecord(context.disk, healthyCollection, check)
  for (const check of desired) if (!state.checks.has(check)) send(state, context, check)
  if (context.armed("check") === undefined) armNext(state, context)
}

function armNext({ checks }: HealthCheckerState, context: Context): void {
  if (checks.size > 0) context.backgroundTimer("check", plus(context.now, checkInterval), { type: "cloud/check" })
}

function checkAll(state: HealthCheckerState, context: Context): void {
  for (const check of state.checks.keys()) {
    if (state.checks.get(check)?.waiting) conclude(state, context, check, false)
    send(state, context, check)
  }
  armNext(state, context)
}

function send({ checks }: HealthCheckerState, context: Context, check: string): void {
  const [address = "", port] = check.split(":")
  const client = ownAddress(context)
  const request: ExchangeRequest = {
    type: "container/get",
    tag: check,
    path: "/healthz",
    agent: "health-checker",
    client,
  }
  checks.set(check, Object.freeze({ waiting: true, failures: checks.get(check)?.failures ?? 0 }))
  exchange(context, client, { protocol: "tcp", address, port: Number(port) }, request)
}

function conclude({ checks }: HealthCheckerState, context: Context, check: string, passed: boolean): void {
  const failures = passed ? 0 : (checks.get(check)?.failures ?? 0) + 1
  checks.set(check, Object.freeze({ waiting: false, failures }))
  const wasHealthy = readRecord(context.disk, healthyCollection, check) !== undefined
  const isHealthy = passed || (wasHealthy && failures < unhealthyThreshold)
  if (isHealthy === wasHealthy) return
  if (isHealthy) writeRecord(context.disk, healthyCollection, check, { check })
  else removeRecord(context.disk, healthyCollection, check)
  installForwarding(context)
}
