// What a host name has to do with a cluster.
import { groupBy } from "../../base/group.ts"
import { derived, derivedInContext } from "../../base/memo.ts"
import { isNear, isTypoOf } from "../../base/spelling.ts"
import { fromMap, matches } from "../selectors.ts"
import type { Address, Caller, ServiceName } from "./contract.ts"
import type { Directory, DirectoryEntry, KnownService } from "./directory.ts"
import { isStorePort } from "./protocols.ts"

const indexOf = derived((directory: Directory) => {
  const services = directory.filter((entry) => entry.type === "service")
  return {
    services,
    byName: groupBy(services, ({ name }) => name),
    namespaces: new Set(directory.map(({ namespace }) => namespace)),
  }
})

export const knownService = (directory: Directory, named: ServiceName | undefined): KnownService | undefined =>
  named &&
  indexOf(directory)
    .byName.get(named.name)
    ?.find(({ namespace }) => namespace === named.namespace)

export const servicesSelecting = derivedInContext(
  (directory: Directory, { namespace, labels }: Caller): readonly KnownService[] =>
    indexOf(directory).services.filter(
      (each) => each.namespace === namespace && each.selector && matches(fromMap(each.selector), labels),
    ),
)

export const isLoopback = (host: string): boolean => host === "localhost" || host.startsWith("127.")

/** "dev", "app" and "test" are top-level domains too, but more often namespaces. */
const topLevelDomain =
  /^(?!qa$|db$)([a-z]{2}|com|net|org|edu|gov|biz|info|example|internal|invalid|lan|local|localhost)$/

/** The Service that a Pod in `namespace` asks for with this host. Undefined if the host cannot be a Service's. */
export function serviceNamedBy(host: string, namespace: string, directory: Directory): ServiceName | undefined {
  const { services, byName, namespaces } = indexOf(directory)
  if (isLoopback(host)) return undefined
  if (/^[\d.]+$/.test(host)) {
    const service = services.findLast(({ clusterIP }) => clusterIP === host)
    return service && { namespace: service.namespace, name: service.name }
  }
  const labels = host.replace(/\.$/, "").split(".")
  const suffixAt = labels.findIndex(
    (label, i) => i > 0 && (label === "svc" || `${label}.${labels[i + 1]}` === "cluster.local"),
  )
  const own = suffixAt < 0 ? labels : labels.slice(0, suffixAt)
  const [first = "", second, third] = own
  if (second === undefined) return { namespace, name: first }
  // "db-0.db" and "db-0.db.shop" are a Pod of a headless Service.
  if (third !== undefined)
    return own.length === 3 && (suffixAt > 0 || namespaces.has(third)) ? { namespace: third, name: second } : undefined
  if (suffixAt > 0 || namespaces.has(second)) return { namespace: second, name: first }
  if (knownService(directory, { namespace, name: second })?.clusterIP === "None" || /-\d+$/.test(first))
    return topLevelDomain.test(second) ? undefined : { namespace, name: second }
  return byName.has(first) && !topLevelDomain.test(second) ? { namespace: second, name: first } : undefined
}

const wordsOf = (name: string): readonly string[] =>
  name.split(/[-_]/).filter((word) => !["svc", "service", "srv", "server", "headless"].includes(word))

/** Whether one name has all the words of the other, as "redis" and "cart-redis" do. */
function sharesWords(a: string, b: string): boolean {
  const [fewer = [], more = []] = [wordsOf(a), wordsOf(b)].toSorted((x, y) => x.length - y.length)
  return fewer.length > 0 && fewer.every((word) => more.includes(word))
}

/** Names that differ only in a number, such as those of replicas, are different on purpose. */
const isNearName = (a: string, b: string): boolean =>
  isNear(a, b) && a.replaceAll(/\d/g, "") !== b.replaceAll(/\d/g, "")

function resembles(name: string, port: number | undefined, entry: DirectoryEntry): boolean {
  if (entry.type === "hosts" || (entry.namespace === "kube-system" && entry.name !== name)) return false
  if (entry.name === name || isTypoOf(name, entry.name)) return true
  if (entry.type !== "service") return false
  const hasPort = entry.ports.some((each) => each.port === port)
  if ((hasPort || port === undefined) && isNearName(name, entry.name)) return true
  const isSameName = wordsOf(name).join() === wordsOf(entry.name).join()
  // Most web services have the same few ports, so those do not make two longer names alike.
  return sharesWords(name, entry.name) && (isSameName || (hasPort && ![80, 443, 8080].includes(port ?? 0)))
}

/** With "postgres:5432" beside a Service "pg" on that port that no stand-in is given, one of the two names is wrong. */
function hasUnusedStore(namespace: string, port: number | undefined, directory: Directory): boolean {
  if (port === undefined || !isStorePort(port)) return false
  const given = directory.flatMap((entry) => (entry.type === "hosts" ? Object.values(entry.hosts).flat() : []))
  const names = new Set(given.flatMap((host) => host.split(".")))
  const stores = indexOf(directory).services.filter(
    (service) =>
      service.namespace === namespace && service.selector && service.ports.some((each) => each.port === port),
  )
  return stores.length > 0 && !stores.some(({ name }) => names.has(name))
}

/**
 * Whether an address that leads to no Service was meant for something in the cluster: a Service in another namespace or
 * with a similar name, a workload that lacks its Service, or a store that nothing uses.
 */
export function resemblesCluster(
  { host, port }: Pick<Address, "host" | "port">,
  namespace: string,
  directory: Directory,
): boolean {
  const [first = "", second = "", ...rest] = host.split(".")
  // "grafana.cloud" is a public site, although it could be a Service in the namespace "cloud".
  if (port === 443 && second !== "" && rest.length === 0 && !indexOf(directory).namespaces.has(second)) return false
  const hasWrongSuffix = knownService(directory, { namespace: second, name: first }) !== undefined
  const named = serviceNamedBy(host, namespace, directory)
  if (hasWrongSuffix || !named) return hasWrongSuffix
  return (
    directory.some((entry) => resembles(named.name, port, entry)) || hasUnusedStore(named.namespace, port, directory)
  )
}
