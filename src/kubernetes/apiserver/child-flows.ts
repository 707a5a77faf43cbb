import { deepFreeze } from "../../core/base/freeze.ts"
import { drop, resume, start, type FlowDriver } from "../../core/sim/flows.ts"
import type { Context } from "../../core/sim/types.ts"
import type { ServerCall } from "./server-calls.ts"
import type { ApiServerState, ChildFlows } from "./state.ts"

// Each request is served by a flow: a generator that yields calls to the server (see `core/sim/flows.ts`). A flow can make
// only a limited number of calls, one at a time. Work on many items, such as deleting a collection or querying many
// kubelets, therefore runs one child flow per item.

export const removalFlow = "removal"
export const kubeletFlow = "kubelet"

type Driver = FlowDriver<ServerCall, ApiServerState>

/**
 * Starts one flow of the type `name` for each item of `children`, as children of `flow`. Returns "later" if the parent
 * must wait for them.
 */
export function startChildFlows(
  driver: Driver,
  state: ApiServerState,
  context: Context,
  flow: number,
  name: string,
  children: readonly object[],
): { readonly now: unknown } | "later" {
  if (children.length === 0) return { now: [] }
  const { args } = state.flows.running.get(flow) ?? { args: undefined }
  const flows = children.map((_, i) => state.flows.next + i)
  // Register all children before starting any, so that one that finishes immediately is not mistaken for the last.
  state.childFlows.set(flow, Object.freeze({ flows: Object.freeze(flows), left: flows.length }))
  for (const child of flows) state.parentOf.set(child, flow)
  for (const child of children) start(driver, state, context, name, { served: args, ...child })
  return "later"
}

/** Handles a finished flow, and returns true if it was a child. The parent resumes after its last child. */
export function finishChildFlow(
  driver: Driver,
  state: ApiServerState,
  context: Context,
  child: number,
  response: unknown,
): boolean {
  const flow = state.parentOf.get(child)
  const group = flow === undefined ? undefined : state.childFlows.get(flow)
  if (flow === undefined || !group) return false
  state.childResults.set(child, deepFreeze(response))
  if (group.left > 1) {
    state.childFlows.set(flow, Object.freeze({ ...group, left: group.left - 1 }))
    return true
  }
  const responses = group.flows.map((each) => state.childResults.get(each))
  forget(state, flow, group)
  resume(driver, state, context, flow, responses)
  return true
}

/** Cancels the child flows of a cancelled request. */
export function dropChildFlows(driver: Driver, state: ApiServerState, context: Context, flow: number): void {
  const group = state.childFlows.get(flow)
  if (!group) return
  for (const child of group.flows) drop(driver, state, context, child)
  forget(state, flow, group)
}

function forget({ childFlows, parentOf, childResults }: ApiServerState, flow: number, { flows }: ChildFlows): void {
  childFlows.delete(flow)
  for (const child of flows) {
    parentOf.delete(child)
    childResults.delete(child)
  }
}
