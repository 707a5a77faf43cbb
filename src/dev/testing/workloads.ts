import type { Json, JsonObject } from "../../core/base/json.ts"
import { objectsOf } from "../../world/cluster/observe.ts"
import { ClusterScript } from "./transcript.ts"

/**
 * A control plane without a scheduler and, unless `nodes` is set, without kubelets. The test takes their role: it binds
 * Pods, and marks them as running or ended.
 */
export class Workloads extends ClusterScript {
  constructor(options: { readonly hide?: RegExp; readonly nodes?: boolean } = {}) {
    const hide = new RegExp(
      `leases|/binding| admin .*pods/status|endpoints| namespaces (?:kube-|default)|(?:serviceaccounts|configmaps) \\S+$${options.hide ? `|${options.hide.source}` : ""}`,
    )
    super(options.nodes ? { nodes: 2, without: ["scheduler"] } : { nodes: 0, without: ["scheduler", "kubelets"] }, {
      hide,
    })
    this.execute("run 8s")
  }

  /** Every object of a kind. */
  all(kind: string): readonly JsonObject[] {
    const [kernel] = this.world.kernels
    return kernel ? objectsOf(kernel, kind) : []
  }

  get pods(): readonly string[] {
    return this.all("Pod").map(nameOf)
  }

  create(path: string, object: object): string {
    return this.execute(`POST ${path} ${JSON.stringify(object)}\nrun 1s`)
  }

  patch(path: string, body: object): string {
    return this.execute(`PATCH ${path} ${JSON.stringify(body)}\nrun 1s`)
  }

  /**
   * Marks Pods as running and ready, first binding unbound ones to `node`. Returns the transcript of what the
   * controllers did.
   */
  ready(node = "node-1", names = this.pods): string {
    const unbound = this.all("Pod").filter(
      (pod) => names.includes(nameOf(pod)) && (pod["spec"] as JsonObject)["nodeName"] === undefined,
    )
    const bound = unbound.map(
      (pod) =>
        `POST /api/v1/namespaces/default/pods/${nameOf(pod)}/binding ${JSON.stringify({ apiVersion: "v1", kind: "Binding", metadata: { name: nameOf(pod) }, target: { kind: "Node", name: node } })}`,
    )
    const status = {
      phase: "Running",
      conditions: [{ type: "Ready", status: "True", lastTransitionTime: "2026-01-01T12:00:00Z" }],
    }
    const reports = names.map(
      (name) => `PATCH /api/v1/namespaces/default/pods/${name}/status ${JSON.stringify({ status })}`,
    )
    return this.execute([...bound, "run 200ms", ...reports, "run 1s"].join("\n"))
  }

  /** Force-deletes the terminating Pods. */
  reap(): string {
    const terminating = this.all("Pod").filter(
      (pod) => (pod["metadata"] as JsonObject)["deletionTimestamp"] !== undefined,
    )
    return this.execute(
      [
        ...terminating.map((pod) => `DELETE /api/v1/namespaces/default/pods/${nameOf(pod)} {"gracePeriodSeconds":0}`),
        "run 1s",
      ].join("\n"),
    )
  }

  /** A transcript without times and generated names. */
  static plain(transcript: string): string {
    return transcript
      .replaceAll(/^ *[\d.]+ +/gm, "")
      .replaceAll(/ {2,}/g, " ")
      .replaceAll(/-[bcdfghjklmnpqrstvwxz2456789]{5}\b/g, "-…")
      .replaceAll(/-[bcdfghjklmnpqrstvwxz2456789]{10}\b/g, "-#")
  }
}

const nameOf = (object: JsonObject): string => (object["metadata"] as JsonObject)["name"] as string

/** A template whose Pods carry these labels. */
export const templateOf = (labels: Readonly<Record<string, string>>, image = "nginx"): Json => ({
  metadata: { labels },
  spec: { containers: [{ name: "web", image }] },
})
