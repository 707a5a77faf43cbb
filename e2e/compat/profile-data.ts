import { readDocuments } from "../../src/api/yaml.ts"
import { fingerprint } from "../../src/base/hash.ts"
import type { JsonObject } from "../../src/base/json.ts"
import { openCluster } from "../../src/cluster/cluster.ts"
import { readTopology } from "../../src/cluster/topology.ts"

const exampleFile = /^\/home\/learner\/[^/]+\.yaml$/

/** A fingerprint of each host, unit and file that a cluster starts with, by a name that says where it is. */
export function initialData(cluster: JsonObject): Record<string, string> {
  const topology = readTopology(cluster)
  if ("error" in topology) throw new Error(topology.error)
  const { hosts } = openCluster(topology, { epochMicros: 1_767_268_800_000_000, shards: 1 }).setup
  const entries = hosts.flatMap(({ units, disk = {}, ...host }): [string, unknown][] => [
    [host.name, { ...host, units: units.map(({ name }) => name) }],
    ...units.map((unit): [string, unknown] => [`${host.name} unit ${unit.name}`, unit]),
    ...Object.entries(disk).map(([path, content]): [string, unknown] => [
      `${host.name} file ${path}`,
      // The examples' comments may change.
      exampleFile.test(path) ? readDocuments(content as string).documents.map(({ value }) => value) : content,
    ]),
  ])
  return Object.fromEntries([
    ["hosts", hosts.map(({ name }) => name).join(" ")],
    ...entries.map(([name, value]) => [name, fingerprint(JSON.stringify(value), 1)]),
  ])
}
