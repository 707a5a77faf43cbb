import { describe, expect, it } from "vitest"
import type { JsonObject } from "../../core/base/json.ts"
import { minutes, seconds } from "../../core/base/time.ts"
import { deployments, Lab, nginx } from "../../dev/testing/lab.ts"

const service = {
  apiVersion: "v1",
  kind: "Service",
  metadata: { name: "web" },
  spec: { selector: { app: "web" }, ports: [{ port: 80 }] },
}

/** The nodes of the Service's ready endpoints. */
function served(lab: Lab): readonly string[] {
  const slices = lab.all("EndpointSlice") as readonly {
    readonly metadata: { readonly name: string }
    readonly endpoints: readonly { readonly nodeName: string; readonly conditions: { readonly ready: boolean } }[]
  }[]
  return slices
    .filter(({ metadata }) => metadata.name.startsWith("web-"))
    .flatMap(({ endpoints }) => endpoints.filter(({ conditions }) => conditions.ready).map(({ nodeName }) => nodeName))
    .toSorted()
}

function serving(tolerationSeconds?: number): Lab {
  const lab = new Lab()
  const deployment = nginx() as { readonly spec: { readonly template: { readonly spec: JsonObject } } } & JsonObject
  const tolerations = ["not-ready", "unreachable"].map((key) => ({
    key: `node.kubernetes.io/${key}`,
    operator: "Exists",
    effect: "NoExecute",
    tolerationSeconds: tolerationSeconds ?? 0,
  }))
  const template = {
    ...deployment.spec.template,
    spec: { ...deployment.spec.template.spec, ...(tolerationSeconds === undefined ? {} : { tolerations }) },
  }
  lab.request("POST", deployments, { ...deployment, spec: { ...deployment.spec, template } })
  lab.request("POST", "/api/v1/namespaces/default/services", service)
  lab.run(seconds(15))
  return lab
}

/** The seconds until the condition holds; Infinity if that takes more than `most`. */
function secondsUntil(lab: Lab, most: number, holds: () => boolean): number {
  for (let waited = 1; waited <= most; waited++) {
    lab.run(seconds(1))
    if (holds()) return waited
  }
  return Infinity
}

describe("a node that dies", () => {
  it.each([
    ["the default 300 s", undefined, 300],
    ["the 30 s that its Pods tolerate", 30, 30],
  ])(
    "gets no traffic once it is Unknown, and has its Pods replaced after %s @slow",
    (_what, tolerationSeconds, tolerated) => {
      const lab = serving(tolerationSeconds)
      expect(served(lab)).toEqual(["node-1", "node-2", "node-3"])
      lab.fault(3, "host/crash")
      const unserved = secondsUntil(lab, 60, () => !served(lab).includes("node-2"))
      expect(unserved).toBeGreaterThanOrEqual(40)
      expect(unserved).toBeLessThanOrEqual(56)
      expect(served(lab)).toEqual(["node-1", "node-3"])
      const replaced = secondsUntil(lab, 360, () => served(lab).length === 3)
      expect(replaced).toBeGreaterThanOrEqual(tolerated)
      expect(replaced).toBeLessThanOrEqual(tolerated + 10)
    },
  )

  it("serves again with the same Pods if it returns in time @medium", () => {
    const lab = serving()
    const before = lab.pods().map(({ name }) => name)
    lab.fault(3, "host/crash")
    lab.run(minutes(2))
    expect(served(lab)).toEqual(["node-1", "node-3"])
    lab.fault(3, "host/restart")
    lab.run(seconds(60))
    expect(served(lab)).toEqual(["node-1", "node-2", "node-3"])
    expect(lab.pods().map(({ name }) => name)).toEqual(before)
  })
})
