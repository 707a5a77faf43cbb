import type { Certificate } from "../../core/api/x509/certificates.ts"
import { goQuote } from "../../core/api/go-text.ts"
import { humanDuration } from "../../core/base/duration.ts"
import { formatTime, type Instant } from "../../core/base/instant.ts"
import type { Micros } from "../../core/base/time.ts"
import { certificatePath, type AuthorityName } from "../../machine/config/kubeadm/certificates.ts"
import { CommandError, commandError } from "../../machine/command-kit/errors.ts"
import { dateText } from "../../machine/shell/commands/clock.ts"
import { instantNow, print } from "../../machine/terminal/effects.ts"
import { apiFrom, kubeconfigFlag, userKubeconfig } from "./api.ts"
import { fetchClusterConfiguration, type ClusterConfiguration } from "./cluster-configuration.ts"
import { attempt, say, table, type Call, type Command, type Step } from "./command.ts"
import { configFlag } from "./config-file.ts"
import { displayName } from "./credentials.ts"
import { configurationFrom } from "./init.ts"
import { certificateIn, isExternal, renew, renewables, type Renewable } from "./renewal.ts"
import { generateCertificateKey } from "./uploaded-certificates.ts"

/** The certificates of this node. These commands must work while the API server is down, so the stored configuration is optional. */
function* managedCertificates(call: Call, prefix: string): Step<readonly Renewable[]> {
  if (call.flags.given("config")) return managedBy(yield* configurationFrom(call))
  const { flags, node } = call
  const api = yield* attempt(apiFrom(yield* userKubeconfig(flags)))
  if (api instanceof CommandError) return renewables
  const cluster = yield* attempt(fetchClusterConfiguration(api.once, prefix, node.packages.kubeadm.release))
  if (cluster instanceof CommandError) {
    yield* say(`[${prefix}] Error reading configuration from the Cluster. Falling back to default configuration`, "")
    return renewables
  }
  yield* say("")
  return managedBy(cluster)
}

const managedBy = ({ externalEtcd }: ClusterConfiguration): readonly Renewable[] =>
  renewables.filter(({ authority }) => !externalEtcd || authority !== "etcd/ca")

const expiryCells = ({ notAfter }: Certificate, now: Instant): readonly string[] => [
  dateText("%b %d, %Y %H:%M UTC", notAfter, formatTime(notAfter)),
  notAfter < now ? "<invalid>" : humanDuration((notAfter - now) as Micros),
]

function* externalCell(authority: AuthorityName): Step<string> {
  return (yield* isExternal(authority)) ? "yes" : "no"
}

const checkExpiration: Command = {
  name: "certs check-expiration",
  summary: "Check certificates expiration for a Kubernetes cluster",
  flags: [configFlag, kubeconfigFlag],
  *run(call) {
    const managed = yield* managedCertificates(call, "check-expiration")
    const now = yield* instantNow()
    const leaves = [["CERTIFICATE", "EXPIRES", "RESIDUAL TIME", "CERTIFICATE AUTHORITY", "EXTERNALLY MANAGED"]]
    for (const { name, path, authority } of managed) {
      const certificate = yield* certificateIn(path)
      leaves.push(
        certificate
          ? [name, ...expiryCells(certificate, now), displayName(authority), yield* externalCell(authority)]
          : [`!MISSING! ${name}`, "", "", "", ""],
      )
    }
    const authorities = [["CERTIFICATE AUTHORITY", "EXPIRES", "RESIDUAL TIME", "EXTERNALLY MANAGED"]]
    for (const authority of new Set(managed.map((each) => each.authority).toSorted())) {
      const certificate = yield* certificateIn(certificatePath(authority))
      authorities.push(
        certificate
          ? [displayName(authority), ...expiryCells(certificate, now), yield* externalCell(authority)]
          : [`!MISSING! ${displayName(authority)}`, "", "", ""],
      )
    }
    yield* print(`${table(leaves)}\n${table(authorities)}`)
  },
}

const renewCommand: Command = {
  name: "certs renew",
  summary: "Renew certificates for a Kubernetes cluster",
  usage: "all | CERTIFICATE",
  flags: [configFlag, kubeconfigFlag],
  *run(call) {
    const [which = ""] = call.args
    const names = ["all", ...renewables.map(({ name }) => name)]
    if (!names.includes(which) || call.args.length > 1) {
      const problem = which === "" ? "subcommand is required" : `invalid subcommand: ${goQuote(call.args.join(" "))}`
      throw commandError(`${problem}\nAvailable Commands: ${names.join(", ")}`)
    }
    for (const each of yield* managedCertificates(call, "renew")) {
      if (which !== "all" && which !== each.name) continue
      const lines = {
        renewed: `${each.description} renewed`,
        missing: `MISSING! ${each.description}`,
        external: `Detected external ${each.authority}, ${each.description} can't be renewed`,
      }
      yield* say(lines[yield* renew(each)])
    }
    if (which === "all")
      yield* say(
        "",
        "Done renewing certificates. You must restart the kube-apiserver, kube-controller-manager, kube-scheduler and etcd, so that they can use the new certificates.",
      )
  },
}

const certificateKey: Command = {
  name: "certs certificate-key",
  summary: "Generate certificate keys",
  flags: [],
  *run() {
    yield* say(yield* generateCertificateKey())
  },
}

export const certsCommands: readonly Command[] = [certificateKey, checkExpiration, renewCommand]
