// The steps that `kubeadm init` and `kubeadm join` share.
import { formatDuration } from "../../core/base/duration.ts"
import { listAt, textAt } from "../../core/base/json-path.ts"
import type { JsonObject } from "../../core/base/json.ts"
import { millis, minutes, type Micros } from "../../core/base/time.ts"
import { certificatePath } from "../../machine/config/kubeadm/certificates.ts"
import { serverUrl } from "../../machine/config/kubeadm/kubeconfigs.ts"
import {
  instanceConfigPath,
  kubeletConfigPath,
  kubeletFlagsPath,
  kubeletStartFiles,
  runtimeEndpointFiles,
} from "../../machine/config/kubeadm/kubelet-files.ts"
import { manifestFile, type ManifestSettings } from "../../machine/config/kubeadm/manifests.ts"
import { apiServerPort, type Component, type NodeSettings } from "../../machine/config/kubeadm/settings.ts"
import { CommandError, commandError } from "../../machine/command-kit/errors.ts"
import type { Flag, Flags } from "../../machine/command-kit/flags.ts"
import { clusterDns } from "../../machine/net/resolver.ts"
import { onNode } from "../node-shell/operations.ts"
import { Api } from "./api.ts"
import { attempt, messageOf, now, retry, say, wrap, type Call, type Step } from "./command.ts"
import { read, write } from "./disk.ts"

const healthTimeout = minutes(4)
/** A process that fails on its configuration exits sooner than this. */
const settledUptime = millis(500)

export const nodeFlags: readonly Flag[] = [
  { name: "apiserver-advertise-address", type: "text" },
  { name: "apiserver-bind-port", type: "whole" },
  { name: "cri-socket", type: "text" },
  { name: "node-name", type: "text" },
]

/** These flags are accepted only if their values match the simulated ones. */
export function checkNodeFlags(flags: Flags, { name, address }: NodeSettings): void {
  const accepted: Readonly<Record<string, readonly string[]>> = {
    "apiserver-advertise-address": [address, "0.0.0.0"],
    "apiserver-bind-port": [String(apiServerPort)],
    "image-repository": ["registry.k8s.io"],
    "node-name": [name],
    "service-dns-domain": [clusterDns.domain],
  }
  for (const [flag, values] of Object.entries(accepted))
    if (flags.given(flag) && !values.includes(flags.text(flag)))
      throw commandError(`a value of --${flag} other than ${values[0]} is not simulated on this machine`)
}

export function* writeControlPlaneManifest(component: Component, plane: ManifestSettings): Step {
  yield* say(`[control-plane] Creating static Pod manifest for "${component}"`)
  yield* write(manifestFile(component, plane))
}

/** Writes the kubelet's configuration and restarts it. */
export function* startKubelet(configuration: string, args: readonly string[] = []): Step {
  yield* onNode("setUnit", "kubelet", "stop")
  yield { type: "sleep", micros: millis(50) }
  yield* write({
    ...kubeletStartFiles(configuration, args),
    ...runtimeEndpointFiles(configuration, yield* onNode("endpointInUse")),
  })
  yield* say(
    `[kubelet-start] Writing kubelet configuration to file "${instanceConfigPath}"`,
    `[kubelet-start] Writing kubelet environment file with flags to file "${kubeletFlagsPath}"`,
    `[kubelet-start] Writing kubelet configuration to file "${kubeletConfigPath}"`,
    "[kubelet-start] Starting the kubelet",
  )
  yield* onNode("reloadUnits")
  yield* onNode("setUnit", "kubelet", "start")
}

function* processAnswers(process: string, url: string): Step {
  if (((yield* onNode("uptimeOf", process)) ?? 0) >= settledUptime) return
  throw commandError(`Get "${url}": dial tcp ${/\/\/([^/]+)/.exec(url)?.[1]}: connect: connection refused`)
}

function* since(start: Micros): Step<string> {
  return formatDuration(((yield* now()) - start) as Micros)
}

export const kubeletHelp = `
Unfortunately, an error has occurred, likely caused by:
\t- The kubelet is not running
\t- The kubelet is unhealthy due to a misconfiguration of the node in some way (required cgroups disabled)

If you are on a systemd-powered system, you can try to troubleshoot the error with the following commands:
\t- 'systemctl status kubelet'
\t- 'journalctl -xeu kubelet'
`

export function* waitForKubelet(): Step {
  const url = "http://127.0.0.1:10248/healthz"
  yield* say(
    `[kubelet-check] Waiting for a healthy kubelet at ${url}. This can take up to ${formatDuration(healthTimeout)}`,
  )
  const start = yield* now()
  const result = yield* attempt(retry(healthTimeout, () => processAnswers("kubelet", url)))
  if (!(result instanceof CommandError))
    return yield* say(`[kubelet-check] The kubelet is healthy after ${yield* since(start)}`)
  yield* say(`[kubelet-check] The kubelet is not healthy after ${yield* since(start)}`, kubeletHelp)
  throw commandError(
    `failed while waiting for the kubelet to start: The HTTP call equal to 'curl -sSL ${url}' returned error: ${messageOf(result)}`,
  )
}

const controlPlaneHelp = (endpoint: string): string => `
A control plane component may have crashed or exited when started by the container runtime.
To troubleshoot, list all containers using your preferred container runtimes CLI.
Here is one example how you may list all running Kubernetes containers by using crictl:
\t- 'crictl --runtime-endpoint ${endpoint} ps -a | grep kube | grep -v pause'
\tOnce you have found the failing container, you can inspect its logs with:
\t- 'crictl --runtime-endpoint ${endpoint} logs CONTAINERID'
`

export function* waitForControlPlane({ address }: NodeSettings): Step {
  const server = serverUrl(address)
  const authority = yield* read(certificatePath("ca"))
  const local = new Api({ endpoint: { server, authority }, headers: {}, namespace: "" }).once
  const urls = {
    "kube-controller-manager": "https://127.0.0.1:10257/healthz",
    "kube-scheduler": "https://127.0.0.1:10259/livez",
    "kube-apiserver": `${server}/livez`,
  }
  yield* say(
    `[control-plane-check] Waiting for healthy control plane components. This can take up to ${formatDuration(healthTimeout)}`,
    ...Object.entries(urls)
      .map(([name, url]) => `[control-plane-check] Checking ${name} at ${url}`)
      .toSorted(),
  )
  const start = yield* now()
  for (const [name, url] of Object.entries(urls)) {
    const check = (): Step<unknown> => (name === "kube-apiserver" ? local.get("/livez") : processAnswers(name, url))
    const result = yield* attempt(retry((start + healthTimeout - (yield* now())) as Micros, check))
    const failed = result instanceof CommandError
    yield* say(`[control-plane-check] ${name} is ${failed ? "not " : ""}healthy after ${yield* since(start)}`)
    if (!failed) continue
    yield* say(controlPlaneHelp(yield* onNode("endpointInUse")))
    throw commandError(
      `failed while waiting for the control plane to start: ${name} check failed at ${url}: ${messageOf(result)}`,
    )
  }
}

export const controlPlaneRole = "node-role.kubernetes.io/control-plane"
const controlPlaneLabels = [controlPlaneRole, "node.kubernetes.io/exclude-from-external-load-balancers"]

/** "key=value:effect", or "key:effect" without a value. */
export function formatTaint(taint: JsonObject): string {
  const value = textAt(taint, "value")
  return `${textAt(taint, "key")}${value === "" ? "" : `=${value}`}:${textAt(taint, "effect")}`
}

export function* markControlPlane(api: Api, { node: { name }, registration }: Call): Step {
  const added: readonly JsonObject[] = registration?.taints ?? [{ key: controlPlaneRole, effect: "NoSchedule" }]
  const names = added.map(formatTaint)
  yield* say(
    `[mark-control-plane] Marking the node ${name} as control-plane by adding the labels: [${controlPlaneLabels.join(" ")}]`,
  )
  if (added.length > 0)
    yield* say(
      `[mark-control-plane] Marking the node ${name} as control-plane by adding the taints [${names.join(" ")}]`,
    )
  const path = `/api/v1/nodes/${name}`
  const labels = Object.fromEntries(controlPlaneLabels.map((label) => [label, ""]))
  // The kubelet may not have registered yet, and controllers change the taints too.
  function* mark(): Step {
    const node = yield* api.get(path)
    const others = listAt(node, "spec", "taints").filter((taint) => !names.includes(formatTaint(taint)))
    const taints = [...added, ...others]
    const resourceVersion = textAt(node, "metadata", "resourceVersion")
    yield* api.patch(path, { metadata: { labels, resourceVersion }, spec: { taints } })
  }
  yield* wrap("error applying control-plane label and taints", retry(minutes(1), mark))
}
