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
  const entries = hosts.flatMap(({ name, facts, units, disk = {}, ...host }): [string, unknown][] => [
    [name, [facts, host.startMicros, host.bootMicros, host.fsyncMicros, units.map((unit) => unit.name)]],
    ...units.map((unit): [string, unknown] => [
      `${name} unit ${unit.name}`,
      [unit.program, unit.config, unit.restartMicros],
    ]),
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
