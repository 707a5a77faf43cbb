import { instant } from "../../core/base/instant.ts"
import { conditionOf, isTrue, type Definition } from "../../core/api/custom-resources/definition.ts"
import { cleanupFinalizer } from "../../core/api/custom-resources/definition-lifecycle.ts"
import { kindsOf } from "../../core/api/custom-resources/kinds.ts"
import { nextStep, withCondition } from "../../core/api/custom-resources/names.ts"
import { collectionPath } from "../../core/api/path.ts"
import { plus, seconds } from "../../core/base/time.ts"
import type { Context } from "../../core/sim/types.ts"
import { objectsFrom } from "./cache/cache.ts"
import type { ApiDriver } from "./driver.ts"
import { definitionTask, type LoopbackRequest } from "./origin.ts"
import { customPrefix } from "./resources.ts"
import type { ApiServerState, DefinitionWork } from "./state.ts"
import { submitLoopback } from "./submit.ts"

const retry = seconds(1)
/**
 * Interval between checks of whether a terminating CRD still has custom objects, which their finalizers can keep from
 * being deleted.
 */
const checkInterval = seconds(5)

const definitionsIn = ({ definitions }: ApiServerState): readonly Definition[] => definitions as readonly Definition[]
const nowOf = (context: Context): ReturnType<typeof instant> => instant(context.epochMicros + context.now)
const timerOf = (name: string): string => `definition/${name}`

/**
 * Identifies the state of a CRD and its planned status update (`step`), so that the same work is not started twice. It
 * includes the condition reasons, which can change when another CRD releases a name.
 */
const fingerprintOf = ({ metadata, status }: Definition, step: Definition | undefined): string =>
  `${metadata.resourceVersion} ${[...(status?.conditions ?? []), ...(step?.status?.conditions ?? [])].map(({ reason }) => reason).join()}`

/**
 * Reconciles each CRD whose state changed: accepts its names, establishes it, or deletes its objects before it is
 * removed. The controller sees its own writes as watch events.
 */
export function reconcileDefinitions(driver: ApiDriver, state: ApiServerState, context: Context): void {
  const names = new Set(definitionsIn(state).map(({ metadata }) => metadata.name))
  state.upkeep.definitions = Object.freeze(
    Object.fromEntries(Object.entries(state.upkeep.definitions).filter(([name]) => names.has(name))),
  )
  for (const definition of definitionsIn(state)) reconcileDefinition(driver, state, context, definition)
}

function reconcileDefinition(driver: ApiDriver, state: ApiServerState, context: Context, definition: Definition): void {
  const { metadata } = definition
  const isTerminating =
    metadata.deletionTimestamp !== undefined && metadata.finalizers?.includes(cleanupFinalizer) === true
  const step = isTerminating ? undefined : nextStep(definition, definitionsIn(state), nowOf(context))
  const fingerprint = fingerprintOf(definition, step)
  if (state.upkeep.definitions[metadata.name]?.fingerprint === fingerprint || !(isTerminating || step)) return
  const requests = step ? [statusOf(step)] : removalOf(state, context, definition)
  if (requests.length === 0) return finish(driver, state, context, definition, fingerprint)
  begin(driver, state, context, metadata.name, { fingerprint, requests })
}

function begin(driver: ApiDriver, state: ApiServerState, context: Context, name: string, work: DefinitionWork): void {
  state.upkeep.definitions = Object.freeze({ ...state.upkeep.definitions, [name]: Object.freeze(work) })
  const [request] = work.requests
  if (request) submitLoopback(driver, state, context, definitionTask + name, request)
}

const statusOf = (definition: Definition): LoopbackRequest => ({
  method: "PUT",
  path: `/apis/apiextensions.k8s.io/v1/customresourcedefinitions/${definition.metadata.name}/status`,
  body: definition,
})

/**
 * The next requests for a terminating CRD: one that sets the Terminating condition or, once that is set, one per
 * namespace that deletes the custom objects. Empty if nothing is left to delete.
 */
function removalOf(state: ApiServerState, context: Context, definition: Definition): readonly LoopbackRequest[] {
  const isBegun = conditionOf(definition, "Terminating")?.reason === "InstanceDeletionInProgress"
  if (!isBegun)
    return [
      statusOf(
        withCondition(
          definition,
          {
            type: "Terminating",
            status: "True",
            reason: "InstanceDeletionInProgress",
            message: "CustomResource deletion is in progress",
          },
          nowOf(context),
        ),
      ),
    ]
  const [kind] = kindsOf(definition)
  if (!kind) return []
  const namespaces = new Set(objectsOf(state, definition).map(({ metadata }) => metadata.namespace))
  return [...namespaces].map((namespace) => ({ method: "DELETE", path: collectionPath(kind, namespace) }))
}

function objectsOf({ caches }: ApiServerState, { spec }: Definition): ReturnType<typeof objectsFrom> {
  const prefix = customPrefix(spec.group, spec.names.plural)
  return objectsFrom(caches[prefix], prefix)
}

/** Removes the cleanup finalizer once the CRD has no objects. */
function finish(
  driver: ApiDriver,
  state: ApiServerState,
  context: Context,
  definition: Definition,
  fingerprint: string,
): void {
  const why = isTrue(definition, "Established")
    ? { reason: "InstanceDeletionCompleted", message: "removed all instances" }
    : { reason: "NeverEstablished", message: "resource was never established" }
  const done = withCondition(definition, { type: "Terminating", status: "False", ...why }, nowOf(context))
  const finalizers = (done.metadata.finalizers ?? []).filter((finalizer) => finalizer !== cleanupFinalizer)
  begin(driver, state, context, definition.metadata.name, {
    fingerprint,
    requests: [statusOf({ ...done, metadata: { ...done.metadata, finalizers } })],
  })
}

export function onDefinitionResponse(
  driver: ApiDriver,
  state: ApiServerState,
  context: Context,
  name: string,
  code: number,
): void {
  const work = state.upkeep.definitions[name]
  if (!work) return
  const [done, ...requests] = work.requests
  // A 409 or 404 needs no retry, because the concurrent change arrives as a watch event.
  if (code >= 300 && code !== 409 && code !== 404)
    return context.timer(timerOf(name), plus(context.now, retry), { type: "apiserver/definition", name })
  if (requests.length > 0) return begin(driver, state, context, name, { ...work, requests })
  begin(driver, state, context, name, { ...work, requests: [] })
  if (done?.method === "DELETE") awaitObjectsDeleted(driver, state, context, name, true)
}

export function onDefinitionTimer(driver: ApiDriver, state: ApiServerState, context: Context, name: string): void {
  const work = state.upkeep.definitions[name]
  if (work && work.requests.length === 0) return awaitObjectsDeleted(driver, state, context, name, false)
  const { [name]: _failed, ...others } = state.upkeep.definitions
  state.upkeep.definitions = Object.freeze(others)
  reconcileDefinitions(driver, state, context)
}

/**
 * Finishes a CRD's deletion if none of its custom objects remain, and otherwise checks again later. Right after the
 * delete requests (`isFresh`), only objects with finalizers count, because the others are deleted but may still be in
 * the cache.
 */
function awaitObjectsDeleted(
  driver: ApiDriver,
  state: ApiServerState,
  context: Context,
  name: string,
  isFresh: boolean,
): void {
  const definition = definitionsIn(state).find(({ metadata }) => metadata.name === name)
  if (!definition) return
  const isLeft = objectsOf(state, definition).some(({ metadata }) => !isFresh || (metadata.finalizers?.length ?? 0) > 0)
  if (isLeft) context.timer(timerOf(name), plus(context.now, checkInterval), { type: "apiserver/definition", name })
  else finish(driver, state, context, definition, state.upkeep.definitions[name]?.fingerprint ?? "")
}
