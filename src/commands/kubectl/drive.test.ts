import { describe, expect, it } from "vitest"
import { instant } from "../../core/base/instant.ts"
import { conflict, notFound } from "../../core/api/status.ts"
import type { Json } from "../../core/base/json.ts"
import type { Outcome, Request } from "../../machine/command-kit/effects.ts"
import { runAgainst } from "./drive.ts"

const response = (status: number, body: Json): Outcome => ({ status, headers: {}, body })

describe("kubectl, run synchronously", () => {
  it("sends requests to the handler and collects the output", () => {
    const sent: Request[] = []
    const store = (request: Request): Outcome => {
      sent.push(request)
      return request.method === "GET"
        ? response(404, notFound({ group: "", resource: "configmaps" }, "a"))
        : response(201, request.body as Json)
    }
    const result = runAgainst(
      { argv: ["apply", "-f-"], stdin: "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: null}" },
      store,
      instant(0),
    )
    expect(result).toEqual({
      stdout: "configmap/a created\n",
      stderr: "",
      exit: 0,
      documents: [{ index: 0, status: null }],
    })
    expect(sent.map(({ method, path }) => `${method} ${path}`)).toEqual([
      "GET /api/v1/namespaces/default/configmaps/a",
      "POST /api/v1/namespaces/default/configmaps?fieldManager=kubectl-client-side-apply&fieldValidation=Strict",
    ])
    const annotation =
      '{"apiVersion":"v1","data":null,"kind":"ConfigMap","metadata":{"annotations":{},"name":"a","namespace":"default"}}\n'
    expect(sent[1]?.body).toEqual({
      apiVersion: "v1",
      kind: "ConfigMap",
      metadata: {
        name: "a",
        namespace: "default",
        annotations: { "kubectl.kubernetes.io/last-applied-configuration": annotation },
      },
    })
  })

  const settings = (annotation: string): Json => ({
    apiVersion: "v1",
    kind: "ConfigMap",
    metadata: {
      name: "a",
      namespace: "default",
      annotations: { "kubectl.kubernetes.io/last-applied-configuration": annotation },
    },
  })

  it.each<[what: string, argv: readonly string[], stdin: string, note: string, stderr: string]>([
    [
      "a last-applied annotation that is not JSON",
      ["apply", "-f-"],
      "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}",
      "oops",
      "original:\noops\nmodified:",
    ],
    [
      "a last-applied annotation that is not an object",
      ["apply", "-f-"],
      "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}",
      "[1]",
      "for: invalid JSON document",
    ],
    [
      "deleting an object without a name",
      ["delete", "-f-"],
      "{apiVersion: v1, kind: Pod, metadata: {labels: {a: b}}}",
      "{}",
      'error: error when deleting "STDIN": resource name may not be empty\n',
    ],
    [
      "applying an object without a name",
      ["apply", "-f-"],
      "{apiVersion: v1, kind: Pod}",
      "{}",
      'from server for: "STDIN": resource name may not be empty\n',
    ],
    [
      "a name that is a relative path",
      ["delete", "pod", ".."],
      "",
      "{}",
      "error: invalid resource name \"..\": [may not be '..']\n",
    ],
    [
      "a patch type named like an Object.prototype property",
      ["patch", "cm", "a", "--type=constructor", "-p", "{}"],
      "",
      "{}",
      'error: --type must be one of [json merge strategic], not "constructor"\n',
    ],
    [
      "a missing file named like an Object.prototype property",
      ["apply", "-f", "constructor"],
      "",
      "{}",
      'error: the path "constructor" does not exist\n',
    ],
    [
      "a selector applied to an object without metadata",
      ["apply", "-l", "a=b", "-f-"],
      "{apiVersion: v1, kind: Namespace, metadata: null}",
      "{}",
      "error: no objects passed to apply\n",
    ],
  ])("rejects %s and sends no writes", (_, argv, stdin, annotation, stderr) => {
    const written: string[] = []
    const store = ({ method, path }: Request): Outcome => {
      if (method !== "GET") written.push(`${method} ${path}`)
      return response(200, settings(annotation))
    }
    const result = runAgainst({ argv, stdin }, store, instant(0))
    expect(result.exit).toBe(1)
    expect(result.stderr).toContain(stderr)
    expect(written).toEqual([])
  })

  it.each([
    [2, 0, 3],
    [6, 1, 6],
  ])("retries apply on conflict: %i conflicts end with exit code %i after %i tries", (conflicts, exit, tries) => {
    let patches = 0
    const store = ({ method }: Request): Outcome => {
      if (method !== "PATCH" || ++patches > conflicts) return response(200, settings("{}"))
      return response(409, conflict({ group: "", resource: "configmaps" }, "a"))
    }
    const result = runAgainst(
      { argv: ["apply", "-f-"], stdin: "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {b: c}}" },
      store,
      instant(0),
    )
    expect([result.exit, patches]).toEqual([exit, tries])
  })

  it("rollout undo restores a revision's template and annotations, and keeps the Deployment's own annotations", () => {
    const owner = { apiVersion: "apps/v1", kind: "Deployment", name: "web", uid: "u", controller: true }
    const template = (image: string): Json => ({
      metadata: { labels: { app: "web" } },
      spec: { containers: [{ name: "web", image }] },
    })
    const set = (revision: number): Json => ({
      metadata: {
        name: `web-${revision}`,
        ownerReferences: [owner],
        annotations: { "deployment.kubernetes.io/revision": `${revision}`, note: `of ${revision}` },
      },
      spec: { template: template(`nginx:${revision}`) },
    })
    const own = {
      "deployment.kubernetes.io/revision": "2",
      "kubectl.kubernetes.io/last-applied-configuration": "{}",
      note: "of 2",
    }
    const deployment: Json = {
      apiVersion: "apps/v1",
      kind: "Deployment",
      metadata: { name: "web", namespace: "default", uid: "u", annotations: own },
      spec: { selector: { matchLabels: { app: "web" } }, template: template("nginx:2") },
    }
    const sent: Json[] = []
    const store = ({ method, path, body }: Request): Outcome => {
      if (method === "PATCH") sent.push(body as Json)
      return response(200, path.includes("replicasets") ? { metadata: {}, items: [set(1), set(2)] } : deployment)
    }
    expect(runAgainst({ argv: ["rollout", "undo", "deploy/web"] }, store, instant(0)).stdout).toBe(
      "deployment.apps/web rolled back\n",
    )
    expect(sent).toEqual([
      [
        { op: "replace", path: "/spec/template", value: template("nginx:1") },
        {
          op: "replace",
          path: "/metadata/annotations",
          value: {
            "deployment.kubernetes.io/revision": "2",
            "kubectl.kubernetes.io/last-applied-configuration": "{}",
            note: "of 1",
          },
        },
      ],
    ])
  })
})
