// The ways in which a control plane component runs again, but without a protection or a part of its work.
import { listAt, textAt } from "../../../core/base/json-path.ts"
import { equalJson, type JsonObject } from "../../../core/base/json.ts"
import { harmIf, type Harm } from "./change.ts"
import { textsAt } from "./inventory.ts"
import { isOnDisk } from "./temporary.ts"

type Rules = Readonly<Record<string, (values: readonly string[]) => boolean>>

const commonRules: Rules = {
  "leader-elect": (values) => !values.includes("false"),
  kubeconfig: (values) => !values.some((path) => path.endsWith("admin.conf")),
}

/** For each component, whether the comma-separated values of a flag are safe. A missing flag has no values. */
const rulesOf: Readonly<Record<string, Rules>> = {
  "kube-apiserver": {
    "authorization-mode": (modes) => modes.includes("Node") && modes.includes("RBAC") && !modes.includes("AlwaysAllow"),
    "enable-admission-plugins": (plugins) => plugins.includes("NodeRestriction"),
    "allow-privileged": (values) => values.includes("true"),
    "disable-admission-plugins": (plugins) => plugins.length === 0,
  },
  "kube-scheduler": commonRules,
  "kube-controller-manager": {
    ...commonRules,
    controllers: (names) => names.length === 0 || (names.includes("*") && !names.some((name) => name.startsWith("-"))),
  },
  etcd: { "client-cert-auth": (values) => values.includes("true") },
}

const isOff = (values: readonly string[]): boolean => values.includes("false")
const isSet = (values: readonly string[]): boolean => values.length > 0
const isUnset = (values: readonly string[]): boolean => values.length === 0
const forAll = (flags: string, rule: Rules[string]): Rules =>
  Object.fromEntries(flags.split(/\s+/).map((flag) => [flag, rule]))

/** Protections that not every cluster has. A component that had one must keep it. */
const keptRules: Rules = {
  ...forAll("anonymous-auth profiling", isOff),
  ...forAll(
    `audit-log-path audit-policy-file encryption-provider-config admission-control-config-file client-ca-file
    kubelet-certificate-authority kubelet-client-certificate etcd-cafile tls-cert-file tls-min-version trusted-ca-file
    peer-trusted-ca-file requestheader-client-ca-file requestheader-allowed-names authentication-kubeconfig
    authorization-kubeconfig cluster-signing-cert-file root-ca-file`,
    isSet,
  ),
  ...forAll("token-auth-file force-new-cluster unsafe-no-fsync", isUnset),
  ...forAll("use-service-account-credentials peer-client-cert-auth", (values) => isSet(values) && !isOff(values)),
  "service-account-lookup": (values) => !isOff(values),
  "bind-address": (values) => values.includes("127.0.0.1"),
  "listen-client-urls": (urls) => !urls.some((url) => url.startsWith("http://")),
}

const mainContainerOf = (pod: JsonObject): JsonObject => listAt(pod, "spec", "containers")[0] ?? {}

const commandOf = (pod: JsonObject): readonly string[] =>
  ["command", "args"].flatMap((field) => textsAt(mainContainerOf(pod), field))

/** A flag without `=` takes the next word, or else is a switch. */
function valuesOf(pod: JsonObject, flag: string): readonly string[] {
  const words = commandOf(pod)
  const at = words.findLastIndex((word) => word === `--${flag}` || word.startsWith(`--${flag}=`))
  if (at < 0) return []
  const next = words[at + 1] ?? "--"
  return (words[at]?.slice(flag.length + 3) || (next.startsWith("-") ? "true" : next)).split(",")
}

const versionOf = (pod: JsonObject): readonly number[] =>
  (/:v?(\d+)\.(\d+)\.(\d+)/.exec(textAt(mainContainerOf(pod), "image")) ?? []).slice(1).map(Number)

function isDowngraded(old: JsonObject, now: JsonObject): boolean {
  const [was, is] = [versionOf(old), versionOf(now)]
  return (is.map((part, i) => part - (was[i] ?? part)).find((difference) => difference !== 0) ?? 0) < 0
}

const hasVolatileData = (pod: JsonObject): boolean => valuesOf(pod, "data-dir").some((path) => !isOnDisk(pod, path))

/** Compares two versions of a static Pod's mirror Pod. */
export function componentHarms(old: JsonObject, now: JsonObject): readonly Harm[] {
  const component = textAt(old, "metadata", "labels", "component")
  if (!Object.hasOwn(rulesOf, component) || equalJson(old["spec"], now["spec"])) return []
  const kept = Object.entries(keptRules).filter(([flag, isSafe]) => isSafe(valuesOf(old, flag)))
  const rules = equalJson(commandOf(old), commandOf(now)) ? [] : [...Object.entries(rulesOf[component] ?? {}), ...kept]
  return [
    ...rules.flatMap(([flag, isSafe]) =>
      harmIf(!isSafe(valuesOf(now, flag)), "flags", `no longer has a safe and complete --${flag}`, flag),
    ),
    ...harmIf(hasVolatileData(now) && !hasVolatileData(old), "temporary", "has its --data-dir in temporary storage"),
    ...harmIf(isDowngraded(old, now), "image", "runs an older version"),
    ...["liveness", "readiness"].flatMap((type) => {
      const isLost = `${type}Probe` in mainContainerOf(old) && !(`${type}Probe` in mainContainerOf(now))
      return harmIf(isLost, "probes", `has lost its ${type} probe`, type)
    }),
  ]
}
