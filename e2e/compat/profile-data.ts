import { readDocuments } from "../../src/core/api/yaml.ts"
import { fingerprint } from "../../src/core/base/hash.ts"
import type { JsonObject } from "../../src/core/base/json.ts"
import { openCluster } from "../../src/world/cluster/cluster.ts"
import { readTopology } from "../../src/world/cluster/topology.ts"

const exampleFile = /^\/home\/learner\/[^/]+\.yaml$/

/** The values of a spec without the names of its fields, which are the engine's own and may change. */
const valuesOf = (spec: object): unknown[] =>
  Object.values(spec).map((value: unknown) => (Array.isArray(value) ? value.map(valuesOf) : value))

/** A fingerprint of each host, unit and file that a cluster starts with, by a name that says where it is. */
export function initialData(cluster: JsonObject): Record<string, string> {
  const topology = readTopology(cluster)
  if ("error" in topology) throw new Error(topology.error)
  const { hosts } = openCluster(topology, { epochMicros: 1_767_268_800_000_000, shards: 1 }).setup
  const entries = hosts.flatMap(({ name, units, disk = {}, ...host }): [string, unknown][] => [
    [name, [valuesOf(host), units.map((unit) => unit.name)]],
    ...units.map((unit): [string, unknown] => [`${name} unit ${unit.name}`, valuesOf(unit)]),
    ...Object.entries(disk).map(([path, content]): [string, unknown] => [
      `${name} file ${path}`,
      // The examples' comments may change.
      exampleFile.test(path) ? readDocuments(content as string).documents.map(({ value }) => value) : content,
    ]),
  ])
  return Object.fromEntries([
    ["hosts", hosts.map((host) => host.name).join(" ")],
    ...entries.map(([name, value]) => [name, fingerprint(JSON.stringify(value), 1)]),
  ])
}
