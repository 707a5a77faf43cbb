// Notes what the open cluster has had in it, which decides the views and tools that the sandbox offers.
import { contentKinds, type ContentKind } from "../../view-state/cluster-contents.ts"
import { setClusterContents, settings } from "../../view-state/settings.ts"
import { isSystemNamespace } from "./addon-namespaces.ts"
import { world, type World } from "./world.ts"
import { equalJson } from "../../../core/base/json.ts"
import { isLive } from "../../platform/is-live.ts"
import type { PodView, ResourceView } from "../../../worker/protocol/protocol.ts"

const builtInNamespaces = ["default", "kube-node-lease", "kube-public", "kube-system"]

const isOwn = ({ key, namespace }: PodView | ResourceView): boolean =>
  !isSystemNamespace(namespace) && key !== "services/default/kubernetes"

const objectsOf = ({ ofPlural, pods }: World, plural: string): readonly (PodView | ResourceView)[] =>
  (plural === "pods" ? pods : ofPlural.get(plural))?.values() ?? []

const has: Readonly<Record<ContentKind, (state: World) => boolean>> = {
  // A served cluster has no timeline, and other clients may have changed it.
  actions: ({ timeline }) => isLive || (timeline?.branches.some(({ inputs }) => inputs > 0) ?? false),
  pods: (state) => objectsOf(state, "pods").some(isOwn),
  services: (state) => objectsOf(state, "services").some(isOwn),
  requests: ({ traffic, requests }) =>
    traffic.size > 0 || (requests?.type === "available" && requests.latest !== undefined),
  namespaces: (state) => objectsOf(state, "namespaces").some(({ name }) => !builtInNamespaces.includes(name)),
  monitoring: (state) => objectsOf(state, "namespaces").some(({ name }) => name === "monitoring"),
}

let notedCluster: World["booted"]

/** Nothing is forgotten until another cluster opens, so that tabs stay in place during a rewind. */
export function noteClusterContents(): void {
  const state = world.getState()
  const known = settings.getState().clusterContents
  const kept = state.booted === notedCluster ? known : []
  notedCluster = state.booted
  const contents = contentKinds.filter((kind) => kept.includes(kind) || has[kind](state))
  if (!equalJson(contents, known)) setClusterContents(contents)
}
