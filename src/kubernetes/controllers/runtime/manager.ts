import { requester, type ApiReply } from "../../client/api-client.ts"
import { candidate, type Candidate, type LeaderCallbacks } from "../../client/candidate.ts"
import {
  onRecorderReply,
  isRecorderTag,
  isRecorderTimer,
  onRecorderTimer,
  type Recorder,
} from "../../client/event-recorder.ts"
import {
  isForInformer,
  startInformer,
  onInformerInput,
  informer,
  objectsOf,
  stopInformer,
  type Informer,
} from "../../client/informer.ts"
import type { Definition } from "../../../core/api/custom-resources/definition.ts"
import {
  isCustom,
  sources,
  watchedOf,
  type AnySource,
  type Controller,
  type ManagerConfig,
  type CausedChange,
} from "./contract.ts"
import { lazySource, sourceOf } from "../garbage-collector/custom.ts"
import type { User } from "../../../machine/net/http.ts"
import type { Context, Program } from "../../../core/sim/types.ts"
import {
  isLoopTag,
  isLoopTimer,
  newControllerState,
  onResponse,
  onChanges,
  onDue,
  type ControllerState,
} from "./loop.ts"

/** The in-memory state of the leading controller manager. It is lost when the process exits. */
export interface ManagerState extends Candidate<ManagerConfig> {
  readonly informers: Record<string, Informer>
  readonly working: Record<string, ControllerState>
}

/**
 * A program that runs leader election on the Lease `kube-system/NAME`, and runs these controllers while it is the
 * leader. The Lease and the watches use `user`.
 */
export const managerOf = (name: string, user: User, controllers: readonly Controller[]): Program<Candidate> =>
  candidate({ name, requester: requester({ name, user, qps: 20, burst: 30 }) }, leaderCallbacksOf(controllers))

/**
 * Runs the given controllers over shared informers while the process is the leader. The real manager also first creates
 * a ServiceAccount for each controller.
 */
const leaderCallbacksOf = (controllers: readonly Controller[]): LeaderCallbacks<ManagerState> => ({
  begin(elected, context) {
    const running = enabled(controllers, elected.config as ManagerConfig)
    const names = [...new Set(running.flatMap(({ watches }) => watches))]
    const requester = { ...elected.events.requester, name: "shared-informers" }
    const program = elected.election.component
    const informers = Object.fromEntries(names.map((name) => [name, informer(name, sources[name], requester)]))
    const working = Object.fromEntries(
      running.map((controller) => [controller.name, newControllerState(controller, program)]),
    )
    const { net, client } = Object.assign(elected, { informers, working })
    for (const each of Object.values(informers)) startInformer(context, net, client, each)
  },

  onTimer(state, context, body) {
    const { net, client } = state
    if (isRecorderTimer(body))
      return recordersOf(state, body.recorder).forEach((each) => onRecorderTimer(context, net, client, each))
    if (isLoopTimer(body))
      return controllers
        .filter(({ name }) => name === body.controller)
        .forEach((controller) => onDue(state, context, controller))
    for (const each of Object.values(state.informers))
      if (isForInformer(each, body)) onInformerInput(context, net, client, each, body)
  },

  onReply(state, context, event) {
    const { net, client } = state
    const { tag } = event
    if (isLoopTag(tag))
      return controllers
        .filter(({ name }) => name === tag.controller)
        .forEach((controller) => onResponse(state, context, controller, event))
    if (isRecorderTag(tag))
      return recordersOf(state, tag.recorder).forEach((each) => onRecorderReply(context, net, client, each, event))
    for (const each of Object.values(state.informers))
      if (isForInformer(each, event)) onInformerEvent(state, context, controllers, each, event)
  },
})

const enabled = (controllers: readonly Controller[], { disabled }: ManagerConfig): readonly Controller[] =>
  controllers.filter(({ name }) => !disabled?.includes(name))

function onInformerEvent(
  state: ManagerState,
  context: Context,
  controllers: readonly Controller[],
  from: Informer,
  event: ApiReply,
): void {
  const { synced, revision, neededResources } = from
  const changes = onInformerInput(context, state.net, state.client, from, event)
  const seen = changes.map((change): CausedChange => ({ source: from.name as AnySource, ...change }))
  if (from.name === "customResourceDefinitions" && (seen.length > 0 || from.neededResources !== neededResources))
    watchCustomResources(state, context, from)
  // Notify the controllers even if no object changed, when the cache has synced or its revision has advanced. A
  // controller may be waiting for the cache to show one of its writes.
  if (seen.length > 0 || from.synced !== synced || from.revision !== revision)
    onChanges(state, context, enabled(controllers, state.config), seen)
}

/**
 * Watches the custom resources of every defined type, and the built-in resources that the garbage collector needs. The
 * real manager polls for new types every 30 s.
 */
function watchCustomResources(
  { informers, net, client, events }: ManagerState,
  context: Context,
  definitions: Informer,
): void {
  const needed = definitions.neededResources?.split(",") ?? []
  const desired = [...objectsOf<Definition>(definitions).flatMap(sourceOf), ...needed.map(lazySource)]
  for (const [name, each] of Object.entries(informers)) {
    if (!isCustom(name) || desired.includes(name)) continue
    stopInformer(context, net, client, each)
    Reflect.deleteProperty(informers, name)
  }
  for (const name of desired)
    if (!informers[name])
      startInformer(
        context,
        net,
        client,
        (informers[name] = informer(name, watchedOf(name), { ...events.requester, name: "shared-informers" })),
      )
}

const recordersOf = (state: ManagerState, name: string): readonly Recorder[] =>
  [state.events, ...Object.values(state.working).flatMap(({ recorders }) => Object.values(recorders))].filter(
    ({ component }) => component === name,
  )
