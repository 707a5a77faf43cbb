// Functions that read a machine instead of etcd: files, logs and network probes.
import { mirrorAnnotation } from "../../../core/api/kinds/core/pod/annotations.ts"
import { fieldsOf } from "../../../core/api/meta.ts"
import { listAt, textAt } from "../../../core/base/json-path.ts"
import type { Json, JsonObject } from "../../../core/base/json.ts"
import { asText, type Vocabulary, type VocabularyFunction } from "../../../core/cel/compile.ts"
import { NoValue, NoValueYet } from "../../../core/cel/values.ts"
import type { AgentTask, ContainerRef } from "../agent-protocol.ts"
import { etcdDown, kinds, podFacts, selected } from "./objects.ts"
import type { EvalContext } from "./eval-context.ts"

/** The error of an expression that waits for the first result of a sample. */
export const samplePending = "the file, log or probe has not been read yet"

interface Source {
  readonly machine: string
  readonly container?: ContainerRef
}

/** Resolves "laptop", "node/NAME", a test's "new" Pod, or a Pod's name or selector with an optional ":CONTAINER". */
function sourceOf(evalContext: EvalContext, source: string, namespace: string): Source {
  const { newPod } = evalContext
  if (source === "new" && newPod) return sourceOf(evalContext, newPod.name, newPod.namespace)
  if (source === "laptop") return { machine: source }
  if (source.startsWith("node/")) return { machine: source.slice("node/".length) }
  const [reference = "", container] = source.replace(/^pod\//, "").split(":")
  const pod = podOf(evalContext, reference, namespace)
  const machine = textAt(pod, "spec", "nodeName")
  if (machine === "") throw new NoValue(`Pod ${textAt(pod, "metadata", "name")} is not scheduled`)
  const uid = textAt(pod, "metadata", "annotations", mirrorAnnotation) || textAt(pod, "metadata", "uid")
  return { machine, container: { uid, name: container ?? textAt(listAt(pod, "spec", "containers")[0], "name") } }
}

/** Among several matches it prefers a Pod that is ready and not terminating, as `kubectl exec deployment/NAME` does. */
function podOf({ reader: { store } }: EvalContext, reference: string, namespace: string): JsonObject {
  if (!store) throw new NoValue(etcdDown)
  const all = store.objects(kinds.pods, namespace)
  const matching = /[=(!]/.test(reference)
    ? selected(all, reference)
    : all.filter(({ metadata }) => metadata.name === reference)
  if (matching instanceof NoValue) throw matching
  const pods = matching.map((pod) => fieldsOf(pod) as JsonObject)
  const staying = pods.filter((pod) => !podFacts.of(pod, 0)["terminating"])
  const pod = staying.find((each) => podFacts.of(each, 0)["ready"]) ?? staying[0] ?? pods[0]
  if (!pod) throw new NoValue(`there is no Pod ${reference} in namespace ${namespace}`)
  return pod
}

/** Whether the source is the name of a Pod that has ended, such as one with which the learner tried a connection. */
function hasEnded({ reader: { store } }: EvalContext, source: string, namespace: string): boolean {
  const pod = store?.object(kinds.pods, source, namespace)
  return pod !== undefined && ["Succeeded", "Failed"].includes(textAt(podFacts.of(pod, 0), "phase"))
}

function read(evalContext: EvalContext, machine: string, task: AgentTask): Json {
  const result = evalContext.sample(machine, task)
  if (!result) throw new NoValueYet(samplePending)
  if ("error" in result) throw new NoValue(result.error)
  return result.value
}

/** The Pod that a source stands for. Undefined for a machine, and if there is none. */
export function findSourcePod(evalContext: EvalContext, source: string, namespace: string): JsonObject | undefined {
  const { newPod } = evalContext
  if (source === "laptop") return undefined
  if (source === "new" && newPod) return findSourcePod(evalContext, newPod.name, newPod.namespace)
  try {
    return podOf(evalContext, source.replace(/^pod\/|:.*/g, ""), namespace)
  } catch (error) {
    if (error instanceof NoValue) return undefined
    throw error
  }
}

export function targetOf(url: string): {
  readonly host: string
  readonly port: number
  readonly path: string | undefined
} {
  const [, host, port = "80", path] = /^(?:http:\/\/)?([\w.-]+)(?::(\d{1,5}))?(\/.*)?$/.exec(url) ?? []
  if (host === undefined) throw new NoValue(`cannot probe ${url}: use HOST:PORT or an http:// URL`)
  return { host, port: Number(port), path }
}

/** The result of a GET for a URL, or of opening a connection to HOST:PORT. */
export function responseTo(evalContext: EvalContext, source: string, url: string, namespace: string): JsonObject {
  if (hasEnded(evalContext, source, namespace)) return { ok: false, error: "the Pod has ended" }
  return probe(evalContext, sourceOf(evalContext, source, namespace), url, url.startsWith("http://") ? "/" : "")
}

function probe(
  evalContext: EvalContext,
  { machine, ...from }: Source,
  url: string,
  defaultPath: string,
  hostHeader = "",
): JsonObject {
  const { host, port, path = defaultPath } = targetOf(url)
  return read(evalContext, machine, {
    type: "probe",
    ...from,
    host,
    port,
    path,
    hostHeader: hostHeader || host,
  }) as JsonObject
}

const withStrings =
  (run: (evalContext: EvalContext, ...taken: readonly string[]) => Json): VocabularyFunction<EvalContext>["run"] =>
  (evalContext, ...taken) =>
    run(evalContext, ...taken.map(asText))

/** Their results change without a write to etcd. */
export const sampledFunctions: Vocabulary<EvalContext>["functions"] = {
  file: {
    takes: ["string", "string", "string"],
    optional: 1,
    gives: { name: "file", fields: { exists: "bool", text: "string" } },
    run: withStrings((evalContext, source = "", path = "", namespace = "default") => {
      const { machine, ...from } = sourceOf(evalContext, source, namespace)
      return read(evalContext, machine, { type: "file", ...from, path })
    }),
  },
  logs: {
    takes: ["string", "string"],
    optional: 1,
    gives: "string",
    run: withStrings((evalContext, source = "", namespace = "default") => {
      const { machine, container } = sourceOf(evalContext, source, namespace)
      if (!container) throw new NoValue(`logs() takes a Pod, not ${source}`)
      return read(evalContext, machine, { type: "logs", container })
    }),
  },
  env: {
    takes: ["string", "string"],
    optional: 1,
    gives: { map: ["string", "string"] },
    run: withStrings((evalContext, source = "", namespace = "default") => {
      const { machine, container } = sourceOf(evalContext, source, namespace)
      if (!container) throw new NoValue(`env() takes a Pod, not ${source}`)
      return read(evalContext, machine, { type: "env", container })
    }),
  },
  http: {
    takes: ["string", "string", "string", "string"],
    optional: 2,
    gives: { name: "response", fields: { ok: "bool", status: "int", body: "string", error: "string" } },
    run: withStrings((evalContext, source = "", url = "", namespace = "default", hostHeader = "") =>
      probe(evalContext, sourceOf(evalContext, source, namespace), url, "/", hostHeader),
    ),
  },
  reaches: {
    takes: ["string", "string", "string"],
    optional: 1,
    gives: "bool",
    run: withStrings(
      (evalContext, source = "", url = "", namespace = "default") =>
        responseTo(evalContext, source, url, namespace)["ok"] === true,
    ),
  },
}
