import { deepFreeze } from "../base/freeze.ts"
import { drop, resume, start, type FlowDriver } from "../sim/flows.ts"
import type { Context } from "../sim/types.ts"
import type { Ask } from "./asks.ts"
import type { ApiServerState, Gathering } from "./state.ts"

// A flow can receive only a limited number of results and has one call outstanding at a time. Work on many items
// therefore runs one child flow per item.

export const removalFlow = "removal"
export const kubeletFlow = "kubelet"

type Driver = FlowDriver<Ask, ApiServerState>

/** Starts a child flow with this name for each item of a flow's work. */
export function beginParts(
  driver: Driver,
  state: ApiServerState,
  context: Context,
  flow: number,
  name: string,
  parts: readonly object[],
): { readonly now: unknown } | "later" {
  if (parts.length === 0) return { now: [] }
  const { args } = state.flows.running.get(flow) ?? { args: undefined }
  const flows = parts.map((_, i) => state.flows.next + i)
  // Register all children before starting any, so that one that finishes immediately is not mistaken for the last.
  state.gatherings.set(flow, Object.freeze({ flows: Object.freeze(flows), left: flows.length }))
  for (const part of flows) state.parentOf.set(part, flow)
  for (const part of parts) start(driver, state, context, name, { served: args, ...part })
  return "later"
}

/** Handles a finished flow, and returns true if it was a child. The parent resumes after its last child. */
export function endedPart(
  driver: Driver,
  state: ApiServerState,
  context: Context,
  part: number,
  answer: unknown,
): boolean {
  const flow = state.parentOf.get(part)
  const gathering = flow === undefined ? undefined : state.gatherings.get(flow)
  if (flow === undefined || !gathering) return false
  state.answersOfParts.set(part, deepFreeze(answer))
  if (gathering.left > 1) {
    state.gatherings.set(flow, Object.freeze({ ...gathering, left: gathering.left - 1 }))
    return true
  }
  const answers = gathering.flows.map((each) => state.answersOfParts.get(each))
  forget(state, flow, gathering)
  resume(driver, state, context, flow, answers)
  return true
}

/** Cancels the child flows of a cancelled request. */
export function dropParts(driver: Driver, state: ApiServerState, context: Context, flow: number): void {
  const gathering = state.gatherings.get(flow)
  if (!gathering) return
  for (const part of gathering.flows) drop(driver, state, context, part)
  forget(state, flow, gathering)
}

function forget({ gatherings, parentOf, answersOfParts }: ApiServerState, flow: number, { flows }: Gathering): void {
  gatherings.delete(flow)
  for (const part of flows) {
    parentOf.delete(part)
    answersOfParts.delete(part)
  }
}
