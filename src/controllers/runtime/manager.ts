import { asker, type Heard } from "../../client/api-client.ts"
import { candidate, type Candidate, type Duties } from "../../client/candidate.ts"
import {
  hearRecorder,
  isRecorderTag,
  isRecorderTimer,
  recorderTurn,
  type Recorder,
} from "../../client/event-recorder.ts"
import { concerns, follow, hearInformer, informer, objectsOf, unfollow, type Informer } from "../../client/informer.ts"
import type { Definition } from "../../api/custom-resources/definition.ts"
import {
  isCustom,
  sources,
  watchedOf,
  type AnySource,
  type Controller,
  type ManagerConfig,
  type News,
} from "./contract.ts"
import { sourceOf } from "../garbage-collector/custom.ts"
import type { User } from "../../net/http.ts"
import type { Context, Program } from "../../sim/types.ts"
import { isLoopTag, isLoopTimer, newWorking, onAnswer, onChanges, onDue, type Working } from "./loop.ts"

/** The in-memory state of the leading controller manager. It is lost when the process exits. */
export interface ManagerState extends Candidate<ManagerConfig> {
  readonly informers: Record<string, Informer>
  readonly working: Record<string, Working>
}

/**
 * A program that runs leader election on the Lease `kube-system/NAME`, and runs these controllers while it is the
 * leader. The Lease and the watches use `user`.
 */
export const managerOf = (name: string, user: User, controllers: readonly Controller[]): Program<Candidate> =>
  candidate({ name, asker: asker({ name, user, qps: 20, burst: 30 }) }, managerDuties(controllers))

/**
 * Runs the given controllers over shared informers while the process is the leader. The real manager also first creates
 * a ServiceAccount for each controller.
 */
const managerDuties = (controllers: readonly Controller[]): Duties<ManagerState> => ({
  begin(elected, context) {
    const running = enabled(controllers, context, elected.config as ManagerConfig)
    const names = [...new Set(running.flatMap(({ watches }) => watches))]
    const watching = { ...elected.events.asker, name: "shared-informers" }
    const program = elected.election.component
    const informers = Object.fromEntries(names.map((name) => [name, informer(name, sources[name], watching)]))
    const working = Object.fromEntries(running.map((controller) => [controller.name, newWorking(controller, program)]))
    const { net, client } = Object.assign(elected, { informers, working })
    for (const each of Object.values(informers)) follow(context, net, client, each)
  },

  onTimer(state, context, body) {
    const { net, client } = state
    if (isRecorderTimer(body))
      return recordersOf(state, body.recorder).forEach((each) => recorderTurn(context, net, client, each))
    if (isLoopTimer(body))
      return controllers
        .filter(({ name }) => name === body.controller)
        .forEach((controller) => onDue(state, context, controller))
    for (const each of Object.values(state.informers))
      if (concerns(each, body)) hearInformer(context, net, client, each, body)
  },

  onHeard(state, context, heard) {
    const { net, client } = state
    const { tag } = heard
    if (isLoopTag(tag))
      return controllers
        .filter(({ name }) => name === tag.controller)
        .forEach((controller) => onAnswer(state, context, controller, heard))
    if (isRecorderTag(tag))
      return recordersOf(state, tag.recorder).forEach((each) => hearRecorder(context, net, client, each, heard))
    for (const each of Object.values(state.informers))
      if (concerns(each, heard)) onNews(state, context, controllers, each, heard)
  },
})

const enabled = (
  controllers: readonly Controller[],
  { firstRelease }: Context,
  { disabled }: ManagerConfig,
): readonly Controller[] =>
  controllers.filter(({ name, notInFirstRelease }) => !(firstRelease && notInFirstRelease) && !disabled?.includes(name))

function onNews(
  state: ManagerState,
  context: Context,
  controllers: readonly Controller[],
  from: Informer,
  heard: Heard,
): void {
  const { synced, revision } = from
  const changes = hearInformer(context, state.net, state.client, from, heard)
  const seen = changes.map((change): News => ({ source: from.name as AnySource, ...change }))
  if (from.name === "customResourceDefinitions" && seen.length > 0) followCustom(state, context, from)
  // Events without changes matter too: a cache may have synced, or reached a revision that a held key is waiting for.
  if (seen.length > 0 || from.synced !== synced || from.revision !== revision)
    onChanges(state, context, enabled(controllers, context, state.config), seen)
}

/** Watches the custom resources of every defined type. The real manager polls for new types every 30 s. */
function followCustom({ informers, net, client, events }: ManagerState, context: Context, definitions: Informer): void {
  const wanted = objectsOf<Definition>(definitions).flatMap(sourceOf)
  for (const [name, each] of Object.entries(informers)) {
    if (!isCustom(name) || wanted.includes(name)) continue
    unfollow(context, net, client, each)
    Reflect.deleteProperty(informers, name)
  }
  for (const name of wanted)
    if (!informers[name])
      follow(
        context,
        net,
        client,
        (informers[name] = informer(name, watchedOf(name), { ...events.asker, name: "shared-informers" })),
      )
}

const recordersOf = (state: ManagerState, name: string): readonly Recorder[] =>
  [state.events, ...Object.values(state.working).flatMap(({ recorders }) => Object.values(recorders))].filter(
    ({ component }) => component === name,
  )
