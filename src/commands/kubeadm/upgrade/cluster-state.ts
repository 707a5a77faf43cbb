// The cluster's health and versions, which an upgrade checks before it changes anything.
import { listAt, nameOf, textAt } from "../../../core/base/json-path.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { formatRelease, parseRelease, type Release } from "../../../core/base/release.ts"
import { seconds } from "../../../core/base/time.ts"
import { manifestPath } from "../../../machine/config/kubeadm/manifests.ts"
import { CommandError, commandError } from "../../../machine/command-kit/errors.ts"
import { instantNow } from "../../../machine/terminal/effects.ts"
import { isReady, type Api } from "../api.ts"
import { attempt, messageOf, retry, say, warn, wrap, type Call, type Step } from "../command.ts"
import { exists } from "../disk.ts"
import { controlPlaneRole } from "../node-setup.ts"
import { pauseImage } from "../../../machine/config/runtimes.ts"
import { components, report, type Finding } from "../preflight.ts"

const jobTimeout = seconds(15)

export const listNodes = (api: Api): Step<readonly JsonObject[]> => api.list("/api/v1/nodes")

export const kubeletVersionOf = (node: JsonObject): string => textAt(node, "status", "nodeInfo", "kubeletVersion")

export const componentPods = (api: Api, component: string): Step<readonly JsonObject[]> =>
  api.list(`/api/v1/namespaces/kube-system/pods?labelSelector=component%3D${component}`)

export const nodeOfPod = (pod: JsonObject): string => textAt(pod, "spec", "nodeName")

/** The tag of the first container's image in a Pod's spec at that path. */
export const imageTagAt = (object: JsonObject | undefined, ...path: readonly string[]): string =>
  textAt(listAt(object, ...path, "containers")[0], "image").replace(/.*:/, "")

/** The release that the API server reports. It is printed together with kubeadm's own. */
export function* announceVersions(api: Api, { node }: Call): Step<Release> {
  const reported = textAt(yield* wrap("Unable to fetch cluster version", api.get("/version")), "gitVersion")
  const release = parseRelease(reported)
  if (!release) throw commandError(`Couldn't parse cluster version: ${reported}`)
  yield* say(
    `[upgrade/versions] Cluster version: ${reported}`,
    `[upgrade/versions] kubeadm version: ${formatRelease(node.packages.kubeadm.release)}`,
  )
  return release
}

export function* checkClusterHealth(api: Api, call: Call): Step {
  yield* say("[upgrade] Running cluster health checks")
  const nodes = yield* listNodes(api)
  const checks = {
    CreateJob: runTestJob(api, nodes),
    ControlPlaneNodesReady: checkControlPlaneNodes(api),
    StaticPodManifest: checkManifests(),
  }
  const findings: Finding[] = []
  for (const [check, step] of Object.entries(checks)) {
    const result = yield* attempt(step)
    if (result instanceof CommandError) findings.push({ check, message: messageOf(result) })
  }
  yield* report(findings, call)
}

/** A Job that completes shows that the controllers, the scheduler and a kubelet all work. */
function* runTestJob(api: Api, nodes: readonly JsonObject[]): Step {
  if (nodes.every((node) => (node["spec"] as JsonObject | undefined)?.["unschedulable"] === true))
    return yield* warn(
      "health.go:134",
      'The preflight check "CreateJob" was skipped because there are no schedulable Nodes in the cluster.',
    )
  const name = `upgrade-health-check-${Math.floor((yield* instantNow()) / 1_000)}`
  const pod = {
    restartPolicy: "Never",
    securityContext: { runAsUser: 999, runAsGroup: 999, runAsNonRoot: true },
    tolerations: [{ key: controlPlaneRole, effect: "NoSchedule" }],
    containers: [{ name: "upgrade-health-check", image: pauseImage, args: ["-v"] }],
  }
  const spec = { backoffLimit: 0, ttlSecondsAfterFinished: 20, template: { spec: pod } }
  const job = { apiVersion: "batch/v1", kind: "Job", metadata: { name, namespace: "kube-system" }, spec }
  yield* wrap(`could not create Job "${name}" in the namespace "kube-system"`, api.createOrUpdate(job))
  function* isComplete(): Step {
    const current = yield* api.once.get(`/apis/batch/v1/namespaces/kube-system/jobs/${name}`)
    if (!listAt(current, "status", "conditions").some(({ type }) => type === "Complete"))
      throw commandError("no condition of type Complete")
  }
  yield* wrap(
    `Job "${name}" in the namespace "kube-system" did not complete in 15s`,
    retry(jobTimeout, isComplete, seconds(1)),
  )
}

function* checkControlPlaneNodes(api: Api): Step {
  const nodes = yield* api.list(`/api/v1/nodes?labelSelector=${encodeURIComponent(controlPlaneRole)}`)
  const notReady = nodes.filter((node) => !isReady(node)).map(nameOf)
  if (notReady.length > 0)
    throw commandError(`there are NotReady control-planes in the cluster: [${notReady.join(" ")}]`)
}

function* checkManifests(): Step {
  const missing: string[] = []
  for (const path of components.map(manifestPath)) if (!(yield* exists(path))) missing.push(path)
  if (missing.length > 0) throw commandError(`manifest files not found: [${missing.join(" ")}]`)
}
