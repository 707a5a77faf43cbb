// `kubeadm upgrade apply` and `kubeadm upgrade node`. Neither touches the kubelet's binary: that is a package.
// https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-upgrade/
import { onNode } from "../../node-shell/operations.ts"
import { formatDuration } from "../../base/duration.ts"
import { formatRelease, olderReleaseNote, parseRelease, type Release } from "../../base/release.ts"
import { kubeconfigPath } from "../../config/kubeadm/kubeconfigs.ts"
import { kubeletConfigPath, runtimeEndpointFiles } from "../../config/kubeadm/kubelet-files.ts"
import { manifestPath } from "../../config/kubeadm/manifests.ts"
import { commandError } from "../../command-kit/errors.ts"
import type { Flag } from "../../command-kit/flags.ts"
import { printError } from "../../terminal/effects.ts"
import { applyAddon, corednsPath } from "../addons.ts"
import { adminKubeconfig, apiFrom, kubeconfigFlag, storedText, type Api } from "../api.ts"
import {
  fetchClusterConfiguration,
  releaseFrom,
  settingsOf,
  type ClusterConfiguration,
} from "../cluster-configuration.ts"
import { confirm, phase, say, wrap, type Call, type Command, type Step } from "../command.ts"
import { exists, readIfPresent, write } from "../disk.ts"
import { allowBootstrapping, uploadKubeadmConfig, uploadKubeletConfig } from "../init-phases.ts"
import { checkPublished, checkSupported, ignoreErrorsFlag, pullImages } from "../preflight.ts"
import {
  announceVersions,
  checkClusterHealth,
  componentPods,
  imageTagAt,
  kubeletVersionOf,
  listNodes,
  nodeOfPod,
} from "./cluster-state.ts"
import { backupFolder, upgradeStaticPods, upgradeTimeout } from "./static-pods.ts"
import { skewErrors } from "./version-policy.ts"

const sharedFlags: readonly Flag[] = [
  { name: "certificate-renewal", type: "bool" },
  { name: "etcd-upgrade", type: "bool" },
  ignoreErrorsFlag,
  kubeconfigFlag,
]

export const upgradeApply: Command = {
  name: "upgrade apply",
  summary: "Upgrade your Kubernetes cluster to the specified version",
  usage: "version",
  flags: [...sharedFlags, { name: "force", short: "f", type: "bool" }, { name: "yes", short: "y", type: "bool" }],
  *run(call) {
    const [requested] = call.args
    if (requested === undefined)
      throw commandError("missing one or more required arguments. Required arguments: [version]")
    const release = releaseFrom(requested)
    const version = formatRelease(release)
    const api = yield* connect(adminKubeconfig(call.flags))
    const cluster = { ...(yield* wrap("[upgrade] FATAL", storedConfiguration(api, call))), release }
    yield* phase("preflight", preflight(api, call, cluster))
    const kubelet = yield* storedText(api, "kubelet-config", "kubelet")
    yield* say(
      `[upgrade/control-plane] Upgrading your static Pod-hosted control plane to version "${version}" (timeout: ${formatDuration(upgradeTimeout)})...`,
    )
    yield* upgradeControlPlane(api, call, cluster)
    yield* phase("upload-config/kubeadm", uploadKubeadmConfig(api, cluster))
    yield* phase("upload-config/kubelet", uploadKubeletConfig(api, kubelet))
    yield* upgradeKubeletConfig(kubelet)
    yield* say("[upgrade/bootstrap-token] Configuring bootstrap token and cluster-info RBAC rules")
    yield* phase("bootstrap-token", allowBootstrapping(api))
    yield* phase("addon", upgradeAddons(api, call, cluster))
    yield* say(
      "",
      `[upgrade] SUCCESS! A control plane node of your cluster was upgraded to "${version}".`,
      "",
      "[upgrade] Now please proceed with upgrading the rest of the nodes by following the right order.",
    )
    yield* printError(`Note: ${olderReleaseNote}.\n`)
  },
}

export const upgradeNode: Command = {
  name: "upgrade node",
  summary: "Upgrade commands for a node in the cluster",
  flags: sharedFlags,
  *run(call) {
    const isControlPlane = yield* exists(manifestPath("kube-apiserver"))
    const api = yield* connect(call.flags.text("kubeconfig", kubeconfigPath(isControlPlane ? "admin" : "kubelet")))
    const cluster = yield* wrap("unable to fetch the kubeadm-config ConfigMap", storedConfiguration(api, call))
    const kubelet = yield* storedText(api, "kubelet-config", "kubelet")
    yield* say("[upgrade/preflight] Running pre-flight checks")
    if (!isControlPlane) {
      yield* say(
        "[upgrade/preflight] Skipping prepull. Not a control plane node.",
        "[upgrade/control-plane] Skipping phase. Not a control plane node.",
        "[upgrade/kubeconfig] Skipping phase. Not a control plane node.",
      )
      yield* upgradeKubeletConfig(kubelet)
      return yield* say(
        "[upgrade/addon] Skipping the addon/coredns phase. Not a control plane node.",
        "[upgrade/addon] Skipping the addon/kube-proxy phase. Not a control plane node.",
      )
    }
    yield* phase("preflight", pullImages(call, cluster, "upgrade/preflight"))
    yield* say(
      `[upgrade/control-plane] Upgrading your Static Pod-hosted control plane instance to version "${formatRelease(cluster.release)}"...`,
    )
    yield* upgradeControlPlane(api, call, cluster)
    yield* upgradeKubeletConfig(kubelet)
    yield* phase("addon", upgradeAddons(api, call, cluster))
  },
}

/** The phases of `upgrade node` and `upgrade apply` that can run alone. */
export const upgradePhases: readonly Command[] = ["node", "apply"].flatMap((parent) => {
  const phaseCommand = (
    name: string,
    summary: string,
    step: (api: Api, call: Call, cluster: ClusterConfiguration) => Step,
  ): Command => ({
    name: `upgrade ${parent} phase ${name}`,
    summary,
    flags: sharedFlags,
    *run(call) {
      const isControlPlane = yield* exists(manifestPath("kube-apiserver"))
      const api = yield* connect(call.flags.text("kubeconfig", kubeconfigPath(isControlPlane ? "admin" : "kubelet")))
      const cluster = yield* wrap("unable to fetch the kubeadm-config ConfigMap", storedConfiguration(api, call))
      if (isControlPlane || name === "kubelet-config") yield* step(api, call, cluster)
      else yield* say(`[upgrade/${name.split(" ")[0]}] Skipping phase. Not a control plane node.`)
    },
  })
  return [
    phaseCommand("kubelet-config", "Upgrade the kubelet configuration for this node", function* (api) {
      yield* upgradeKubeletConfig(yield* storedText(api, "kubelet-config", "kubelet"))
    }),
    phaseCommand(
      "control-plane",
      "Upgrade the control plane instance deployed on this node, if any",
      upgradeControlPlane,
    ),
    phaseCommand("addon all", "Upgrade all the addons", upgradeAddons),
  ]
})

const connect = (path: string): Step<Api> =>
  wrap(`couldn't create a Kubernetes client from file "${path}"`, apiFrom(path))

function* storedConfiguration(api: Api, { node }: Call): Step<ClusterConfiguration> {
  const { release } = node.packages.kubeadm
  const cluster = yield* fetchClusterConfiguration(api, "upgrade", release)
  checkSupported(cluster.release, release)
  return cluster
}

function* preflight(api: Api, call: Call, cluster: ClusterConfiguration): Step {
  yield* say("[upgrade/preflight] Running preflight checks")
  yield* checkClusterHealth(api, call)
  yield* say(
    `[upgrade/preflight] You have chosen to upgrade the cluster version to "${formatRelease(cluster.release)}"`,
  )
  yield* enforceVersionPolicy(api, call, cluster.release)
  checkPublished(cluster.release)
  if (!call.flags.bool("yes") && !call.flags.bool("force")) yield* confirm("upgrade")
  yield* pullImages(call, cluster, "upgrade/preflight")
}

function* enforceVersionPolicy(api: Api, call: Call, target: Release): Step {
  const { mandatory, skippable } = skewErrors(target, {
    cluster: yield* announceVersions(api, call),
    kubeadm: call.node.packages.kubeadm.release,
    kubelets: (yield* listNodes(api)).flatMap((node) => parseRelease(kubeletVersionOf(node)) ?? []),
  })
  const listed = (errors: readonly string[]): string => errors.map((error) => `\t- ${error}\n`).join("")
  if (mandatory.length > 0)
    throw commandError(
      `the version argument is invalid due to these fatal errors:\n\n${listed(mandatory)}\nPlease fix the misalignments highlighted above and try upgrading again`,
    )
  if (skippable.length === 0) return
  if (!call.flags.bool("force"))
    throw commandError(
      `the version argument is invalid due to these errors:\n\n${listed(skippable)}\nCan be bypassed if you pass the --force flag`,
    )
  yield* say(
    `[upgrade/preflight] Found ${skippable.length} potential version compatibility errors but skipping since the --force flag is set: \n\n${listed(skippable)}`,
  )
}

function* upgradeControlPlane(api: Api, call: Call, cluster: ClusterConfiguration): Step {
  yield* phase("control-plane", wrap("couldn't complete the static pod upgrade", upgradeStaticPods(api, call, cluster)))
  yield* say("[upgrade/control-plane] The control plane instance for this node was successfully upgraded!")
}

/** Replaces the node's kubelet configuration with the cluster's. It takes effect when the kubelet is restarted. */
function* upgradeKubeletConfig(configuration: string): Step {
  const current = yield* readIfPresent(kubeletConfigPath)
  if (current !== undefined) {
    const backup = `${yield* backupFolder("kubelet-config")}/config.yaml`
    yield* say(`[upgrade] Backing up kubelet config file to ${backup}`)
    yield* write({ [backup]: current })
  }
  yield* write(runtimeEndpointFiles(configuration, yield* onNode("endpointInUse")))
  yield* say(
    `[kubelet-start] Writing kubelet configuration to file "${kubeletConfigPath}"`,
    "[upgrade/kubelet-config] The kubelet configuration for this node was successfully upgraded!",
  )
}

const kubeProxyPath = "/apis/apps/v1/namespaces/kube-system/daemonsets/kube-proxy"

/** kube-proxy must not be newer than any API server, so the add-ons wait for the last control plane node. */
function* upgradeAddons(api: Api, { addons, node }: Call, cluster: ClusterConfiguration): Step {
  const { release } = cluster
  const apiServers = yield* componentPods(api, "kube-apiserver")
  const behind = apiServers.filter((pod) => imageTagAt(pod, "spec") !== formatRelease(release)).map(nodeOfPod)
  if (behind.length > 0)
    return yield* say(
      `[upgrade/addon] Skipping upgrade of addons because control plane instances [${behind.join(" ")}] have not been upgraded`,
    )
  const settings = { ...settingsOf(cluster, node), release }
  for (const [name, path] of [
    ["CoreDNS", corednsPath],
    ["kube-proxy", kubeProxyPath],
  ] as const) {
    if (yield* api.find(path)) yield* applyAddon(api, addons, name, settings, "upgrade")
    else yield* say(`[upgrade/addon] Skipping the addon/${name.toLowerCase()} phase. The addon is disabled.`)
  }
}
