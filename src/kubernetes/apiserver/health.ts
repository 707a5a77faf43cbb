import type { Status } from "../../core/api/meta.ts"
import { goQuote } from "../../core/api/go-text.ts"
import { isFailure } from "../../core/api/status.ts"
import { callEtcd, cacheRevision, unreadable, type RequestFlow } from "./server-calls.ts"
import { text, type HandlerResult, type ServedArgs } from "./exchange.ts"
import type { ApiServerState } from "./state.ts"
import { unreadableUnder } from "./encryption/storage.ts"
import { registryRoot } from "./resources.ts"

/** Whether the watch cache is filled and etcd is connected. A real server queries etcd on every check. */
export const isServing = ({ feed, net, etcd }: ApiServerState): boolean =>
  feed.filled && net.connections.get(etcd.connection)?.state === "open"

/** The server's own informers list Secrets, so it is not ready while it cannot decrypt one. */
const secretsPrefix = `${registryRoot}secrets/`

export const isReady = (state: ApiServerState): boolean => isServing(state) && !unreadableUnder(state, secretsPrefix)

/**
 * The post-start hooks, in upstream's order. All count as finished once the caches are filled, including those that are
 * not simulated.
 */
const hooks = [
  "start-apiserver-admission-initializer",
  "generic-apiserver-start-informers",
  "priority-and-fairness-config-consumer",
  "priority-and-fairness-filter",
  "storage-object-count-tracker-hook",
  "start-apiextensions-informers",
  "start-apiextensions-controllers",
  "crd-informer-synced",
  "start-system-namespaces-controller",
  "peer-endpoint-reconciler-controller",
  "start-cluster-authentication-info-controller",
  "start-kube-apiserver-identity-lease-controller",
  "start-kube-apiserver-identity-lease-garbage-collector",
  "storage-readiness",
  "start-legacy-token-tracking-controller",
  "start-service-ip-repair-controllers",
  "rbac/bootstrap-roles",
  "scheduling/bootstrap-system-priority-classes",
  "priority-and-fairness-config-producer",
  "bootstrap-controller",
  "start-kubernetes-service-cidr-controller",
  "start-kube-aggregator-informers",
  "apiservice-status-local-available-controller",
  "apiservice-status-remote-available-controller",
  "apiservice-registration-controller",
  "apiservice-discovery-controller",
  "kube-apiserver-autoregistration",
  "autoregister-completion",
  "apiservice-openapi-controller",
  "apiservice-openapiv3-controller",
].map((hook) => (hook === "autoregister-completion" ? hook : `poststarthook/${hook}`))

const checks: Readonly<Record<string, readonly string[]>> = {
  healthz: ["ping", "log", "loopback-serving-certificate", "etcd", ...hooks],
  livez: ["ping", "log", "loopback-serving-certificate", "etcd", ...hooks],
  readyz: ["ping", "log", "etcd", "etcd-readiness", "informer-sync", ...hooks, "shutdown"],
}

/** The paths of the health endpoints and of their individual checks. */
export const healthPaths: readonly string[] = Object.entries(checks).flatMap(([name, each]) => [
  `/${name}`,
  ...each.map((check) => `/${name}/${check}`),
])

/**
 * Serves `/healthz`, `/livez`, `/readyz` and their individual checks. Returns undefined for other paths. The response
 * lists the checks on failure or with `verbose`, and skips those named by `exclude`.
 * https://kubernetes.io/docs/reference/using-api/health-checks/
 */
export function* serveHealth({ info }: ServedArgs): RequestFlow<HandlerResult | Status | undefined> {
  const [, name = "", ...rest] = info.path.split("/")
  const all = Object.hasOwn(checks, name) ? (checks[name] as readonly string[]) : []
  const one = rest.join("/")
  if (all.length === 0 || (rest.length > 0 && !all.includes(one))) return undefined
  const failed = yield* failures()
  if (rest.length > 0) return failed.has(one) ? text(`internal server error: ${failed.get(one)}\n`, 500) : text("ok")
  const excluded = info.query["exclude"] ?? []
  const lines = all.map((check) => {
    if (excluded.includes(check)) return `[+]${check} excluded: ok`
    return failed.has(check) ? `[-]${check} failed: reason withheld` : `[+]${check} ok`
  })
  const unknown = excluded.filter((check) => !all.includes(check))
  if (unknown.length > 0)
    lines.push(`warn: some health checks cannot be excluded: no matches for ${unknown.map(goQuote).join(",")}`)
  if (lines.some((line) => line.startsWith("[-]"))) return text(`${lines.join("\n")}\n${name} check failed\n`, 500)
  return text("verbose" in info.query ? `${lines.join("\n")}\n${name} check passed\n` : "ok")
}

/** The failing checks, with their reasons. */
function* failures(): RequestFlow<ReadonlyMap<string, string>> {
  const failed = new Map<string, string>()
  const etcd = yield* callEtcd({ type: "range", key: "health", countOnly: true })
  if (isFailure(etcd))
    for (const check of ["etcd", "etcd-readiness"])
      failed.set(check, `error getting data from etcd: ${etcd.message ?? ""}`)
  const isFilled = (yield* cacheRevision()) > 0
  if (!isFilled) for (const check of ["informer-sync", ...hooks]) failed.set(check, "not finished")
  if (yield* unreadable(secretsPrefix)) failed.set("informer-sync", "1 informers not started yet: [*v1.Secret]")
  return failed
}
