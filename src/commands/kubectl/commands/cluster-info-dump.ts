import { fieldsOf, type ApiObject } from "../../../core/api/meta.ts"
import { objectPath, queryText } from "../../../core/api/path.ts"
import { listAt, textAt } from "../../../core/base/json-path.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { print, type FileProblem, type Run } from "../../../machine/command-kit/effects.ts"
import { commandError, reasonText } from "../../../machine/command-kit/errors.ts"
import { outputFlag, type Call, type Command } from "../command.ts"
import { compiledIn } from "../discovery.ts"
import { printerOf } from "../printers.ts"

/** The API version, kind and file name of what is dumped for each namespace, before its Pods. */
const namespacedKinds = [
  ["v1", "Event", "events"],
  ["v1", "ReplicationController", "replication-controllers"],
  ["v1", "Service", "services"],
  ["apps/v1", "DaemonSet", "daemonsets"],
  ["apps/v1", "Deployment", "deployments"],
  ["apps/v1", "ReplicaSet", "replicasets"],
] as const

/** `kubectl cluster-info dump`: prints the nodes, and the workloads and logs of kube-system and the current namespace. */
export const clusterInfoDump: Command = {
  name: "cluster-info dump",
  flags: [
    outputFlag,
    { name: "output-directory", type: "text" },
    { name: "all-namespaces", short: "A", type: "bool" },
    { name: "namespaces", type: "list" },
  ],
  *run(call) {
    const given = call.flags.text("output-directory")
    const directory = given === "-" ? "" : given
    const format = call.flags.text("output") || "json"
    const printer = yield* printerOf({ ...call, flags: call.flags.with("output", format) })
    function* write(file: string, text: string): Run<void> {
      if (directory === "") return yield* print(text)
      const error = (yield { type: "keep", path: `${directory}/${file}`, text }) as FileProblem | null
      if (error) throw commandError(`open ${directory}/${file}: ${error.problem}`)
    }
    function* dump(apiVersion: string, kind: string, namespace: string, file: string): Run<readonly ApiObject[]> {
      const list = yield* call.client.list(compiledIn(apiVersion, kind), namespace)
      yield* write(`${file}.${["json", "yaml"].includes(format) ? format : "txt"}`, printer(list).text)
      return list.items
    }
    yield* dump("v1", "Node", "", "nodes")
    for (const namespace of yield* namespacesOf(call)) {
      for (const [apiVersion, kind, file] of namespacedKinds)
        yield* dump(apiVersion, kind, namespace, `${namespace}/${file}`)
      for (const pod of yield* dump("v1", "Pod", namespace, `${namespace}/pods`))
        yield* write(`${namespace}/${pod.metadata.name}/logs.txt`, yield* logsOf(call, pod))
    }
    if (directory !== "") yield* print(`Cluster info dumped to ${directory}\n`)
  },
}

function* namespacesOf({ flags, client, namespace }: Call): Run<readonly string[]> {
  if (flags.bool("all-namespaces"))
    return (yield* client.list(compiledIn("v1", "Namespace"), "")).items.map(({ metadata }) => metadata.name)
  return flags.given("namespaces") ? flags.list("namespaces") : ["kube-system", namespace]
}

function* logsOf({ client }: Call, pod: ApiObject): Run<string> {
  const { namespace = "", name } = pod.metadata
  let text = ""
  for (const each of ["initContainers", "containers"].flatMap((list) =>
    listAt(fieldsOf(pod) as JsonObject, "spec", list),
  )) {
    const container = textAt(each, "name")
    const log = yield* client.raw(
      "GET",
      objectPath(compiledIn("v1", "Pod"), namespace, name, "log") + queryText({ container }),
    )
    const lines = log.ok
      ? typeof log.body === "string"
        ? log.body
        : ""
      : `Request log error: ${reasonText(log.failure)}\n`
    const subject = `logs for container ${container} of pod ${namespace}/${name}`
    text += `==== START ${subject} ====\n${lines}==== END ${subject} ====\n`
  }
  return text
}
