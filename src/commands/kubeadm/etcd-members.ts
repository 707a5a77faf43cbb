// How kubeadm adds a control plane node to a stacked etcd cluster, and removes it again.
import { textAt } from "../../core/base/json-path.ts"
import { seconds } from "../../core/base/time.ts"
import { certificatePath, keyPath } from "../../machine/config/kubeadm/certificates.ts"
import { manifestFile } from "../../machine/config/kubeadm/manifests.ts"
import type { ClusterSettings, NodeSettings } from "../../machine/config/kubeadm/settings.ts"
import { isFailure, type Connection, type Failure } from "../etcdctl/connection.ts"
import { addLearner, promoteLearner, removeMemberAt, whyUnhealthy } from "../etcdctl/membership.ts"
import { commandError } from "../../machine/command-kit/errors.ts"
import type { Api } from "./api.ts"
import { retry, say, wrap, type Step } from "./command.ts"
import { write } from "./disk.ts"
import { componentPods } from "./upgrade/cluster-state.ts"

const healthTimeout = seconds(40)

const peerUrlOf = ({ address }: NodeSettings): string => `https://${address}:2380`

/** The members' addresses are in an annotation of their mirror Pods. */
function* connect(api: Api): Step<Connection> {
  const endpoints = (yield* componentPods(api, "etcd"))
    .map((pod) => textAt(pod, "metadata", "annotations", "kubeadm.kubernetes.io/etcd.advertise-client-urls"))
    .filter(Boolean)
  if (endpoints.length === 0) throw commandError("could not retrieve the list of etcd endpoints")
  const client = "etcd/healthcheck-client"
  return { endpoints, cacert: certificatePath("etcd/ca"), cert: certificatePath(client), key: keyPath(client) }
}

function* orFail<T extends object>(call: Step<T | Failure>): Step<T> {
  const result = yield* call
  if (isFailure(result)) throw commandError(result.error)
  return result
}

function* checkHealth(connection: Connection): Step {
  const problem = yield* whyUnhealthy(connection)
  if (problem !== undefined) throw commandError(problem)
}

export function* checkEtcd(api: Api): Step {
  yield* say("[check-etcd] Checking that the etcd cluster is healthy")
  // The mirror Pod of the first member appears a moment after `kubeadm init` has finished.
  const connection = yield* retry(healthTimeout, () => connect(api))
  yield* wrap("etcd cluster is not healthy", checkHealth(connection))
}

/** The new member starts as a learner, which has no vote, so that the quorum is safe until it has caught up. */
export function* addEtcdMember(api: Api, settings: ClusterSettings, node: NodeSettings): Step {
  const context = "error creating local etcd static pod manifest file"
  const connection = yield* connect(api)
  const all = yield* wrap(context, orFail(addLearner(connection, peerUrlOf(node))))
  yield* say(
    "[etcd] Announced new etcd member joining to the existing etcd cluster",
    '[etcd] Creating static Pod manifest for "etcd"',
  )
  const members = Object.fromEntries(
    all.map(({ name, peerUrl }) => [
      peerUrl === peerUrlOf(node) ? node.name : name,
      peerUrl.replace(/^.*\/\/|:\d+$/g, ""),
    ]),
  )
  const etcd = { ...settings.extraArgs?.etcd, "initial-cluster-state": "existing" }
  yield* write(manifestFile("etcd", { cluster: { ...settings, extraArgs: { etcd } }, node, members }))
  yield* wrap(context, orFail(promoteLearner(connection, peerUrlOf(node))))
  yield* say("[etcd] Waiting for the new etcd member to join the cluster. This can take up to 40s")
  const own = { ...connection, endpoints: [`https://${node.address}:2379`] }
  yield* wrap(
    context,
    retry(healthTimeout, () => checkHealth(own)),
  )
}

export function* removeEtcdMember(api: Api, node: NodeSettings): Step {
  yield* orFail(removeMemberAt(yield* connect(api), peerUrlOf(node)))
}
