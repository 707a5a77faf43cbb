// Upgrades the static Pods of this node, one at a time, and rolls them back if one does not come up.
import { formatDuration } from "../../../core/base/duration.ts"
import { formatTime } from "../../../core/base/instant.ts"
import { textAt } from "../../../core/base/json-path.ts"
import { minutes, seconds } from "../../../core/base/time.ts"
import { manifestFile, manifestPath, type ManifestSettings } from "../../../machine/config/kubeadm/manifests.ts"
import type { Component } from "../../../machine/config/kubeadm/settings.ts"
import { CommandError, commandError } from "../../../machine/command-kit/errors.ts"
import { instantNow } from "../../../machine/terminal/effects.ts"
import { onNode } from "../../node-shell/operations.ts"
import type { Api } from "../api.ts"
import { settingsOf, type ClusterConfiguration } from "../cluster-configuration.ts"
import { attempt, messageOf, retry, say, wrap, type Call, type Step } from "../command.ts"
import { exists, read, write, temporaryFolder } from "../disk.ts"
import { components } from "../preflight.ts"
import { renew, renewables } from "../renewal.ts"
import { componentPods } from "./cluster-state.ts"

export const upgradeTimeout = minutes(5)

/** The certificates that are renewed together with each component. */
const certificatesOf: Readonly<Record<Component, readonly string[]>> = {
  etcd: ["etcd-server", "etcd-peer", "etcd-healthcheck-client"],
  "kube-apiserver": ["apiserver", "apiserver-kubelet-client", "front-proxy-client", "apiserver-etcd-client"],
  "kube-controller-manager": ["controller-manager.conf"],
  "kube-scheduler": ["scheduler.conf"],
}

/** etcd reads these only on its first start. Keeping them avoids an unnecessary restart. */
const membershipFlags = /(?:^ *- --initial-cluster(?:-state)?=.*\n)+/m
/** A topology may have fewer etcd members than control plane nodes, which kubeadm's configuration cannot express. */
const etcdServersFlag = /^ *- --etcd-servers=.*\n/m

interface Replacement {
  readonly component: Component
  readonly current: string
  readonly next: string
}

/** A new directory under `/etc/kubernetes/tmp`. */
export function* backupFolder(purpose: string): Step<string> {
  return `${temporaryFolder}/kubeadm-${purpose}-${formatTime(yield* instantNow())
    .slice(0, -1)
    .replace(/[T:]/g, "-")}`
}

/** The manifests are generated from the stored configuration, so changes that were made by hand are lost. */
export function* upgradeStaticPods(api: Api, { flags, node }: Call, cluster: ClusterConfiguration): Step {
  const isMember = yield* exists(manifestPath("etcd"))
  const hasEtcd = isMember && !cluster.externalEtcd && flags.bool("etcd-upgrade", true)
  const keptFlags = isMember || cluster.externalEtcd ? membershipFlags : etcdServersFlag
  const plane: ManifestSettings = { cluster: settingsOf(cluster, node), node }
  const replacements: Replacement[] = []
  for (const component of [...(hasEtcd ? ["etcd" as const] : []), ...components]) {
    const path = manifestPath(component)
    const current = yield* read(path)
    const generated = manifestFile(component, plane)[path] ?? ""
    const next = generated.replace(keptFlags, (own) => keptFlags.exec(current)?.[0] ?? own)
    replacements.push({ component, current, next })
  }
  const renews = flags.bool("certificate-renewal", true)
  const backups = yield* backupFolder("backup-manifests")
  const changesApiServer = replacements.some(
    (each) => each.component === "kube-apiserver" && each.current !== each.next,
  )
  for (const [i, replacement] of replacements.entries()) {
    const { component, current, next } = replacement
    yield* say(`[upgrade/staticpods] Preparing for "${component}" upgrade`)
    if (current === next) {
      if (renews && component === "etcd" && changesApiServer) yield* renewAll(certificatesOf.etcd)
      yield* say(`[upgrade/staticpods] Current and new manifests of ${component} are equal, skipping upgrade`)
      continue
    }
    if (renews) yield* renewAll(certificatesOf[component])
    const result = yield* attempt(replace(api, node.name, replacement, backups))
    if (!(result instanceof CommandError)) continue
    for (const each of replacements.slice(0, i + 1)) yield* write({ [manifestPath(each.component)]: each.current })
    throw commandError(
      `couldn't upgrade control plane. kubeadm has tried to recover everything into the earlier state. Errors faced: ${messageOf(result)}`,
    )
  }
  if (renews) yield* renewAll(["admin.conf", "super-admin.conf"], false)
}

function* renewAll(names: readonly string[], announces = true): Step {
  for (const certificate of names.flatMap((name) => renewables.filter((each) => each.name === name))) {
    const result = yield* renew(certificate)
    if (result === "renewed" && announces) yield* say(`[upgrade/staticpods] Renewing ${certificate.name} certificate`)
    if (result === "external")
      yield* say(`[upgrade/staticpods] External CA detected, ${certificate.name} certificate can't be renewed`)
  }
}

function* replace(api: Api, nodeName: string, { component, current, next }: Replacement, backups: string): Step {
  const path = manifestPath(component)
  const backup = `${backups}/${component}.yaml`
  // The mirror Pod carries a hash of the manifest that the kubelet runs.
  function* manifestHash(client: Api): Step<string> {
    const pod = yield* client.get(`/api/v1/namespaces/kube-system/pods/${component}-${nodeName}`)
    return textAt(pod, "metadata", "annotations", "kubernetes.io/config.hash")
  }
  const before = yield* manifestHash(api)
  yield* say(`[upgrade/staticpods] Moving new manifest to "${path}" and backing up old manifest to "${backup}"`)
  yield* write({ [backup]: current, [path]: next })
  yield* say(
    "[upgrade/staticpods] Waiting for the kubelet to restart the component",
    `[upgrade/staticpods] This can take up to ${formatDuration(upgradeTimeout)}`,
  )
  function* countRunning(): Step<number> {
    if ((yield* manifestHash(api.once)) === before) throw commandError("the static Pod's hash did not change")
    const pods = yield* componentPods(api.once, component)
    if (pods.some((pod) => textAt(pod, "status", "phase") !== "Running")) throw commandError("its Pod is not running")
    if (((yield* onNode("uptimeOf", component)) ?? 0) < seconds(2)) throw commandError("its container keeps exiting")
    return pods.length
  }
  const count = yield* wrap(
    `static Pod for component ${component} on Node ${nodeName} did not come up after ${formatDuration(upgradeTimeout)}`,
    retry(upgradeTimeout, countRunning, seconds(1)),
  )
  yield* say(
    `[apiclient] Found ${count} Pods for label selector component=${component}`,
    `[upgrade/staticpods] Component "${component}" upgraded successfully!`,
  )
}
