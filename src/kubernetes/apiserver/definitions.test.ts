import { describe, expect, it } from "vitest"
import type { JsonObject } from "../../core/base/json.ts"
import { ApiWorld } from "../../dev/testing/apiserver.ts"

const definitions = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions"
const widgets = "/apis/example.com/v1/namespaces/default/widgets"

const schema = {
  type: "object",
  properties: {
    spec: {
      type: "object",
      required: ["size"],
      properties: {
        size: { type: "integer", minimum: 1, default: 3 },
        colour: { type: "string", enum: ["red", "blue"] },
      },
    },
    status: { type: "object", properties: { size: { type: "integer" } } },
  },
}
const version = {
  name: "v1",
  served: true,
  storage: true,
  schema: { openAPIV3Schema: schema },
  subresources: { status: {}, scale: { specReplicasPath: ".spec.size", statusReplicasPath: ".status.size" } },
  additionalPrinterColumns: [{ name: "Size", type: "integer", jsonPath: ".spec.size" }],
}
const names = { kind: "Widget", plural: "widgets", shortNames: ["wd"], categories: ["all"] }
const definition = (more: object = {}): JsonObject => ({
  apiVersion: "apiextensions.k8s.io/v1",
  kind: "CustomResourceDefinition",
  metadata: { name: "widgets.example.com" },
  spec: { group: "example.com", scope: "Namespaced", names, versions: [version], ...more },
})
const widget = (name: string, spec: object = {}, more: object = {}): JsonObject => ({
  apiVersion: "example.com/v1",
  kind: "Widget",
  metadata: { name, ...more },
  spec: spec as JsonObject,
})

function defined(more?: object, world = new ApiWorld()): ApiWorld {
  world.object("POST", definitions, definition(more))
  world.run(3)
  return world
}
const conditions = (world: ApiWorld, name = "widgets.example.com"): string[] => {
  const { status } = world.object("GET", `${definitions}/${name}`) as unknown as {
    status: { conditions: { type: string; status: string; reason: string }[] }
  }
  return status.conditions.map(({ type, status: is, reason }) => `${type}=${is} ${reason}`)
}

describe("a CustomResourceDefinition", () => {
  it("gets its names accepted, becomes established, and then has its kind served", () => {
    const world = new ApiWorld()
    expect(world.request("GET", widgets).status).toBe(404)
    world.object("POST", definitions, definition())
    world.run(1)
    expect(conditions(world)).toEqual(["NamesAccepted=True NoConflicts", "Established=True InitialNamesAccepted"])
    expect(world.object("GET", widgets)).toMatchObject({ kind: "WidgetList", apiVersion: "example.com/v1", items: [] })
  })

  it.each(["a group of Kubernetes' own", "no version that is served"])(
    "deletes its objects when it is deleted, also with %s",
    (what) => {
      const isOwn = what.startsWith("a group")
      const group = isOwn ? "networking.k8s.io" : "example.com"
      const own = definition({ group })
      const metadata = {
        name: `widgets.${group}`,
        annotations: { "api-approved.kubernetes.io": "unapproved, to try it" },
      }
      const path = `/apis/${group}/v1/namespaces/default/widgets`
      const world = new ApiWorld()
      const define = (): void => {
        world.object("POST", definitions, { ...own, metadata })
        world.run(3)
      }
      define()
      world.object("POST", path, { ...widget("a"), apiVersion: `${group}/v1` })
      if (!isOwn)
        world.request(
          "PATCH",
          `${definitions}/${metadata.name}`,
          {
            spec: {
              versions: [
                { ...version, served: false },
                { ...version, name: "v2", storage: false, served: false },
              ],
            },
          },
          "application/merge-patch+json",
        )
      world.run(1)
      world.object("DELETE", `${definitions}/${metadata.name}`)
      world.run(15)
      define()
      expect(world.object("GET", path)).toMatchObject({ items: [] })
    },
  )

  it("gets warnings and errors for problems in its schema", () => {
    const createWith = (size: object): unknown =>
      new ApiWorld().request(
        "POST",
        definitions,
        definition({
          versions: [{ ...version, schema: { openAPIV3Schema: { type: "object", properties: { size } } } }],
        }),
      )
    expect(createWith({ type: "string", format: "port" })).toMatchObject({
      status: 201,
      headers: { warning: '299 - "unrecognized format \\"port\\""' },
    })
    expect(createWith({ type: "integer", default: "many" })).toMatchObject({
      status: 422,
      body: {
        message: expect.stringContaining(
          'properties[size].default: Invalid value: "string":  in body must be of type integer: "string"',
        ) as string,
      },
    })
  })

  it("serves objects that are validated, pruned and defaulted", () => {
    const world = defined()
    expect(world.object("POST", widgets, widget("a", { colour: "red", weight: 5 }))).toMatchObject({
      metadata: { name: "a", generation: 1 },
      spec: { colour: "red", size: 3 },
    })
    expect(world.request("POST", widgets, widget("b", { size: 0, colour: "pink" }))).toMatchObject({
      status: 422,
      body: {
        message:
          'Widget.example.com "b" is invalid: [spec.size: Invalid value: 0: spec.size in body should be greater than or equal to 1, spec.colour: Unsupported value: "pink": supported values: "red", "blue"]',
      },
    })
    expect(world.object("GET", `${widgets}/a`)).not.toHaveProperty("spec.weight")
  })

  it("enforces its CEL rules on creates and updates, but ratchets unchanged values", () => {
    const spec = {
      type: "object",
      properties: {
        size: { type: "integer", "x-kubernetes-validations": [{ rule: "self >= oldSelf", message: "never shrinks" }] },
      },
      "x-kubernetes-validations": [
        { rule: "self.size < 10", messageExpression: "'%d is too much'.format([self.size])" },
      ],
    }
    const world = defined({
      versions: [{ ...version, schema: { openAPIV3Schema: { type: "object", properties: { spec } } } }],
    })
    const patch = (size: number): unknown =>
      world.request("PATCH", `${widgets}/a`, { spec: { size } }, "application/merge-patch+json")
    expect(world.request("POST", widgets, widget("a", { size: 12 }))).toMatchObject({
      status: 422,
      body: { message: 'Widget.example.com "a" is invalid: spec: Invalid value: 12 is too much' },
    })
    world.object("POST", widgets, widget("a", { size: 5 }))
    expect(patch(4)).toMatchObject({
      status: 422,
      body: { message: 'Widget.example.com "a" is invalid: spec.size: Invalid value: 4: never shrinks' },
    })
    expect(patch(6)).toMatchObject({ status: 200 })
    world.object(
      "PATCH",
      `${definitions}/widgets.example.com`,
      [
        {
          op: "replace",
          path: "/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations/0/rule",
          value: "self.size < 6",
        },
      ],
      "application/json-patch+json",
    )
    world.run(1)
    expect(
      world.request("PATCH", `${widgets}/a`, { metadata: { labels: { a: "b" } } }, "application/merge-patch+json"),
    ).toMatchObject({ status: 200, headers: { warning: expect.stringContaining("6 is too much") as string } })
  })

  /** The versions of a definition whose `spec.l` has that schema, with a rule that visits each pair of its items. */
  function withRuleForPairs(list: JsonObject): JsonObject {
    const rule = { rule: "self.l.all(a, self.l.all(b, a + b != -1))" }
    const spec = { type: "object", properties: { l: list }, "x-kubernetes-validations": [rule] }
    return { versions: [{ ...version, schema: { openAPIV3Schema: { type: "object", properties: { spec } } } }] }
  }
  const integers = { type: "array", items: { type: "integer" } }

  it("is rejected if a rule could be too expensive", () => {
    expect(new ApiWorld().request("POST", definitions, definition(withRuleForPairs(integers)))).toMatchObject({
      status: 422,
      body: { message: expect.stringContaining("estimated rule cost exceeds budget") as string },
    })
  })

  it("stops a rule that runs out of its budget", () => {
    const world = defined(withRuleForPairs({ ...integers, maxItems: 1_000 }))
    expect(world.request("POST", widgets, widget("a", { l: Array.from({ length: 1_000 }, () => 1) }))).toMatchObject({
      status: 422,
      body: { message: expect.stringContaining("running out of cost budget") as string },
    })
  })

  it("appears in OpenAPI, at a new URL after each change", () => {
    const world = defined()
    const address = (): string =>
      (world.request("GET", "/openapi/v3").body as { paths: Record<string, { serverRelativeURL: string }> }).paths[
        "apis/example.com/v1"
      ]?.serverRelativeURL ?? ""
    const before = address()
    expect(world.request("GET", before).body).toMatchObject({
      components: {
        schemas: {
          "com.example.v1.Widget": {
            properties: { spec: { required: ["size"] }, metadata: {} },
            "x-kubernetes-group-version-kind": [{ kind: "Widget" }],
          },
        },
      },
    })
    world.object(
      "PATCH",
      `${definitions}/widgets.example.com`,
      [{ op: "add", path: "/spec/versions/0/schema/openAPIV3Schema/description", value: "A thing." }],
      "application/json-patch+json",
    )
    world.run(1)
    expect(address()).not.toBe(before)
  })

  it("is deleted only after its objects' finalizers are removed", () => {
    const world = defined()
    world.object("POST", widgets, widget("a"))
    world.object("POST", widgets, widget("held", {}, { finalizers: ["example.com/hold"] }))
    expect(world.object("DELETE", `${definitions}/widgets.example.com`)).toMatchObject({
      metadata: { finalizers: ["customresourcecleanup.apiextensions.k8s.io"] },
    })
    world.run(2)
    expect(conditions(world).at(-1)).toBe("Terminating=True InstanceDeletionInProgress")
    expect(world.object("GET", widgets)).toMatchObject({ items: [{ metadata: { name: "held" } }] })
    expect(world.request("POST", widgets, widget("late"))).toMatchObject({
      status: 403,
      body: {
        message:
          'widgets.example.com "late" is forbidden: create not allowed while custom resource definition is terminating',
      },
    })
    world.object("PATCH", `${widgets}/held`, { metadata: { finalizers: null } }, "application/merge-patch+json")
    world.run(5)
    expect(world.request("GET", `${definitions}/widgets.example.com`).status).toBe(404)
    expect(world.request("GET", widgets).status).toBe(404)
  })

  it("is not established while another CRD has one of its names", () => {
    const world = defined()
    const other = definition({ names: { kind: "Gadget", plural: "gadgets", shortNames: ["wd"] } })
    world.object("POST", definitions, { ...other, metadata: { name: "gadgets.example.com" } })
    world.run(1)
    expect(conditions(world, "gadgets.example.com")).toEqual([
      "NamesAccepted=False ShortNamesConflict",
      "Established=False NotAccepted",
    ])
    world.object("DELETE", `${definitions}/widgets.example.com`)
    world.run(1)
    expect(conditions(world, "gadgets.example.com")).toEqual([
      "NamesAccepted=True NoConflicts",
      "Established=True InitialNamesAccepted",
    ])
  })
})
