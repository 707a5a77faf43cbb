// Loads kube-controller-manager's configuration at startup.
import { goQuote } from "../../core/api/go-text.ts"
import { readKey } from "../../core/api/x509/pki.ts"
import { parseCidr } from "../../core/base/cidr.ts"
import { millis, type Micros } from "../../core/base/time.ts"
import type { CandidateConfig } from "../client/candidate.ts"
import type { Flags } from "../../machine/config/flags.ts"
import { loadCredentials } from "../../machine/config/kubeconfig.ts"
import { defaultElection, electionOf } from "../../machine/config/leader-election.ts"
import { servingOf, type Serving } from "../../machine/config/serving.ts"
import {
  fail,
  flagsOf,
  reportNotSimulated,
  requireBundle,
  requireFile,
  requireKeyPair,
  type Startup,
} from "../../machine/config/startup.ts"
import { controllers } from "./index.ts"
import { knownFlags } from "./known-flags.ts"
import type { ManagerConfig } from "./runtime/contract.ts"
import { isEnabled, upstreamName } from "./selection.ts"

const name = "kube-controller-manager"
const defaultPort = 10_257
/** Shorter periods would flood the simulation with timers. */
const monitorPeriodMin = millis(100)

export function readManagerConfig(startup: Startup): ManagerConfig & CandidateConfig & Serving {
  const flags = flagsOf(startup, name, knownFlags)
  const selection = flags.list("controllers") ?? ["*"]
  const unknown = selection.find((word) => word !== "*" && upstreamName(word.replace(/^-/, "")) === undefined)
  if (unknown) fail(`${goQuote(unknown.replace(/^-/, ""))} is not in the list of known controllers`)
  const credentials = loadCredentials(startup, flags.text("kubeconfig"))
  const serving = servingOf(startup, flags, defaultPort)
  const election = electionOf(flags, defaultElection(name))
  const clusterCidr = podRangeOf(flags)
  const signing = signingOf(startup, flags)
  const accountKey = flags.text("service-account-private-key-file")
  const keyPrefix = "error reading key for service account token controller"
  const tokenSigningKey = accountKey && readKey(requireFile(startup, accountKey, keyPrefix))
  if (accountKey && !tokenSigningKey)
    fail(
      `error reading private key file ${accountKey}: data does not contain a valid RSA or ECDSA private key`,
      keyPrefix,
    )
  const rootCaFile = flags.text("root-ca-file")
  const unusable = [
    ...(clusterCidr === "" ? ["node-ipam"] : []),
    ...(signing ? [] : ["certificatesigningrequest-signing"]),
    ...(accountKey ? [] : ["serviceaccount-token"]),
  ]
  const disabled = controllers
    .map((each) => each.name)
    .filter((own) => unusable.includes(own) || !isEnabled(own, selection))
  for (const controller of new Set(disabled.map((own) => upstreamName(own) ?? own)))
    startup.log("I", `controllermanager.go:627] "Warning: controller is disabled" controller=${goQuote(controller)}`)
  const config = {
    ...serving,
    server: credentials.server,
    credentials,
    election,
    clusterCidr,
    disabled,
    ...(signing ? { signing } : {}),
    ...(tokenSigningKey ? { tokenSigningKey } : {}),
    rootCertificate: rootCaFile
      ? requireBundle(startup, rootCaFile, `error parsing root-ca-file at ${rootCaFile}`)
      : (credentials.tls.authority ?? ""),
    nodeMonitor: nodeMonitorOf(flags),
  }
  // These only name the cluster, and keep Pod CIDRs out of the Service range.
  flags.text("cluster-name")
  flags.text("service-cluster-ip-range")
  flags.assume({ "use-service-account-credentials": "true", "node-cidr-mask-size": "24", "cloud-provider": "external" })
  reportNotSimulated(startup, flags.unread())
  return config
}

/** Empty if Nodes get no Pod CIDRs. */
function podRangeOf(flags: Flags): string {
  const range = flags.text("cluster-cidr") ?? ""
  if (!flags.bool("allocate-node-cidrs")) return ""
  const cidr = parseCidr(range) ?? fail(`invalid CIDR address: ${range}`)
  return cidr.family === 4 ? range : fail("an IPv6 --cluster-cidr is not simulated")
}

function signingOf(startup: Startup, flags: Flags): ManagerConfig["signing"] {
  const [certificate, key] = [flags.text("cluster-signing-cert-file"), flags.text("cluster-signing-key-file")]
  const durationMicros = flags.duration("cluster-signing-duration")
  if (!certificate || !key) return undefined
  const prefix = `failed to init kubernetes.io/kubelet-serving certificate controller: error reading CA cert file ${goQuote(certificate)}`
  const pair = requireKeyPair(startup, certificate, key, prefix)
  return { authority: pair.certificate, ...(durationMicros === undefined ? {} : { durationMicros }) }
}

function nodeMonitorOf(flags: Flags): NonNullable<ManagerConfig["nodeMonitor"]> {
  const names = { period: "monitor-period", grace: "monitor-grace-period", startupGrace: "startup-grace-period" }
  const given = Object.entries(names).flatMap(([field, flag]): (readonly [string, Micros])[] => {
    const duration = flags.duration(`node-${flag}`)
    if (duration === undefined) return []
    return duration < monitorPeriodMin
      ? fail(`a --node-${flag} of less than 100ms is not simulated`)
      : [[field, duration]]
  })
  return Object.fromEntries(given)
}
