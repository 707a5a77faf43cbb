import { describe, expect, it, test } from "vitest"
import { builtinRegistry } from "../../core/api/kinds/index.ts"
import type { Status, WatchEvent } from "../../core/api/meta.ts"
import { collectionPath } from "../../core/api/path.ts"
import { ApiWorld } from "../../dev/testing/apiserver.ts"

const configMaps = "/api/v1/namespaces/default/configmaps"
const as = (kind: string, version = "v1"): string => `application/json;as=${kind};v=${version};g=meta.k8s.io`

interface Table {
  readonly kind: string
  readonly apiVersion: string
  readonly metadata: object
  readonly columnDefinitions: readonly { readonly name: string }[] | null
  readonly rows: readonly {
    readonly cells: readonly unknown[]
    readonly object: { readonly kind: string; readonly metadata: { readonly name: string } } | null
  }[]
}

function open(...names: string[]): ApiWorld {
  const world = new ApiWorld()
  for (const name of names)
    world.object("POST", configMaps, { apiVersion: "v1", kind: "ConfigMap", metadata: { name }, data: { x: "1" } })
  return world
}
const get = (world: ApiWorld, path: string, accept: string): unknown =>
  world.request("GET", path, undefined, undefined, { accept }).body

/** Formats a Table as lines, with the object embedded in each row. */
const lines = ({ metadata, columnDefinitions, rows }: Table): string[] => [
  `${JSON.stringify(metadata).replace(/"\d+"/, '"N"')} ${columnDefinitions?.map(({ name }) => name).join() ?? "as before"}`,
  ...rows.map(
    ({ cells, object }) => `${cells.join(" ")} <- ${object ? `${object.kind} ${object.metadata.name}` : "nothing"}`,
  ),
]

describe("a table", () => {
  it("is returned for one object, a list and a page of a list", () => {
    const world = open("a", "b")
    expect(lines(get(world, `${configMaps}/a`, as("Table")) as Table)).toEqual([
      '{"resourceVersion":"N"} Name,Data,Age',
      "a 1 0s <- PartialObjectMetadata a",
    ])
    expect(lines(get(world, configMaps, as("Table")) as Table)).toEqual([
      '{"resourceVersion":"N"} Name,Data,Age',
      "a 1 0s <- PartialObjectMetadata a",
      "b 1 0s <- PartialObjectMetadata b",
    ])
    const page = get(world, `${configMaps}?limit=1`, as("Table")) as Table
    expect(page.metadata).toMatchObject({ continue: expect.any(String) as string, remainingItemCount: 1 })
    expect(page.rows).toHaveLength(1)
  })

  it("embeds as much of each object as includeObject requests", () => {
    const world = open("a")
    const rows = (include: string): unknown =>
      (get(world, `${configMaps}?includeObject=${include}`, as("Table")) as Table).rows
    expect([rows("None"), rows("Metadata"), rows("Object")]).toMatchObject([
      [{ object: null }],
      [{ object: { kind: "PartialObjectMetadata", apiVersion: "meta.k8s.io/v1" } }],
      [{ object: { kind: "ConfigMap", data: { x: "1" } } }],
    ])
    expect(get(world, `${configMaps}?includeObject=Foo`, as("Table"))).toMatchObject({
      code: 400,
      message:
        "Unable to convert to Table as requested: includeObject: Invalid value: \"Foo\": must be 'Metadata', 'Object', 'None', or empty",
    })
  })

  it("is also returned for writes, but a Status is not converted", () => {
    const world = open("a")
    const written = world.request("PATCH", `${configMaps}/a`, { data: { y: "2" } }, "application/merge-patch+json", {
      accept: as("Table"),
    }).body as unknown as Table
    expect(lines(written)[1]).toBe("a 2 0s <- PartialObjectMetadata a")
    expect(
      world.request("DELETE", `${configMaps}/a`, undefined, undefined, { accept: as("Table") }).body,
    ).toMatchObject({
      kind: "Status",
      status: "Success",
    })
    expect(get(world, `${configMaps}/a`, as("Table"))).toMatchObject({ kind: "Status", code: 404 })
  })

  it("works for every kind and for every kind's bookmarks", () => {
    const world = new ApiWorld()
    for (const kind of builtinRegistry.kinds.filter(({ verbs }) => verbs.includes("watch"))) {
      const path = collectionPath(kind)
      expect([path, get(world, path, as("Table"))]).toMatchObject([path, { kind: "Table" }])
      const n = world.send(
        "GET",
        `${path}?watch=1&sendInitialEvents=true&resourceVersionMatch=NotOlderThan&allowWatchBookmarks=true`,
        undefined,
        { headers: { accept: as("Table") } },
      )
      world.run(0.1)
      const last = world.events(n).at(-1) as unknown as WatchEvent<Table>
      expect([path, last.type, last.object.rows.map(({ cells }) => cells.length)]).toEqual([
        path,
        "BOOKMARK",
        [kind.columns.length],
      ])
    }
  })
})

test("PartialObjectMetadata works for objects and lists, and a mismatch between them gets a 406", () => {
  const world = open("a")
  const partial = { kind: "PartialObjectMetadata", apiVersion: "meta.k8s.io/v1", metadata: { name: "a" } }
  expect(get(world, `${configMaps}/a`, as("PartialObjectMetadata"))).toMatchObject(partial)
  expect(get(world, `${configMaps}/a`, as("PartialObjectMetadata"))).not.toHaveProperty("data")
  expect(get(world, configMaps, as("PartialObjectMetadataList"))).toMatchObject({
    kind: "PartialObjectMetadataList",
    apiVersion: "meta.k8s.io/v1",
    metadata: { resourceVersion: expect.any(String) as string },
    items: [partial],
  })
  expect(get(world, configMaps, as("PartialObjectMetadata"))).toMatchObject({
    code: 406,
    reason: "NotAcceptable",
    message: "you requested PartialObjectMetadata, but the requested object is a list (*core.ConfigMapList)",
  })
  expect(get(world, `${configMaps}/a`, as("PartialObjectMetadataList"))).toMatchObject({
    code: 406,
    message: "you requested PartialObjectMetadataList, but the requested object is not a list (*core.ConfigMap)",
  })
})

describe("a watch", () => {
  it("sends one-row Tables, with the column definitions only in the first", () => {
    const world = open("a")
    const n = world.send(
      "GET",
      `${configMaps}?watch=1&sendInitialEvents=true&resourceVersionMatch=NotOlderThan&allowWatchBookmarks=true`,
      undefined,
      { headers: { accept: as("Table") } },
    )
    world.run(1)
    world.object("PATCH", `${configMaps}/a`, { data: { y: "2" } }, "application/merge-patch+json")
    world.request("DELETE", `${configMaps}/a`)
    world.run(1)
    const events = world.events(n) as unknown as WatchEvent<Table>[]
    expect(events.map(({ type, object }) => `${type} ${lines(object).join(" | ")}`)).toEqual([
      'ADDED {"resourceVersion":"N"} Name,Data,Age | a 1 0s <- PartialObjectMetadata a',
      'BOOKMARK {"resourceVersion":"N"} as before |  0 <unknown> <- PartialObjectMetadata undefined',
      'MODIFIED {"resourceVersion":"N"} as before | a 2 1s <- PartialObjectMetadata a',
      'DELETED {"resourceVersion":"N"} as before | a 2 1s <- PartialObjectMetadata a',
    ])
    expect(events[1]?.object.rows[0]?.object?.metadata).toMatchObject({
      annotations: { "k8s.io/initial-events-end": "true" },
    })
  })

  it("sends PartialObjectMetadata, and leaves errors unconverted", () => {
    const world = new ApiWorld({ config: { historyMin: 1, historyMax: 1, historyMicros: 1 } })
    for (let value = 0; value < 5; value++)
      world.object(
        value ? "PATCH" : "POST",
        value ? `${configMaps}/a` : configMaps,
        { metadata: { name: "a" }, data: { x: String(value) } },
        value ? "application/merge-patch+json" : undefined,
      )
    const n = world.send("GET", `${configMaps}?watch=1`, undefined, {
      headers: { accept: as("PartialObjectMetadata") },
    })
    const old = world.send("GET", `${configMaps}?watch=1&resourceVersion=1`, undefined, {
      headers: { accept: as("Table") },
    })
    world.run(1)
    expect(world.events(n)).toMatchObject([
      { type: "ADDED", object: { kind: "PartialObjectMetadata", metadata: { name: "a" } } },
    ])
    expect(world.events(old)).toMatchObject([{ type: "ERROR", object: { kind: "Status", code: 410 } }])
  })
})

test("content negotiation picks the best supported type in the Accept header", () => {
  const world = open("a")
  const kindFor = (accept: string): string => {
    const { kind, message } = get(world, `${configMaps}/a`, accept) as Status
    return message ?? kind
  }
  const route = "406: Not Acceptable\n\nAvailable representations: application/json, application/yaml"
  const none = "only the following media types are accepted: application/json, application/yaml"
  expect(
    [
      "application/vnd.kubernetes.protobuf,application/json",
      "*/*",
      `${as("Table")},application/json`,
      `application/json,${as("Table")}`,
      `application/json;q=0.5,${as("Table")}`,
      `${as("Table", "v2")},application/json`,
      as("Table", "v1beta1"),
      as("Table", "v2"),
      "application/json;as=Table",
      "application/json;stream=watch",
      "application/json; charset=utf-8",
      "application/cbor",
      "application/*;q=0.1",
      "garbage",
    ].map(kindFor),
  ).toEqual([
    "ConfigMap",
    "ConfigMap",
    "Table",
    "ConfigMap",
    "Table",
    "ConfigMap",
    "Table",
    none,
    none,
    "ConfigMap",
    "ConfigMap",
    route,
    route,
    route,
  ])
})

test("objects, lists, Tables and errors are returned as YAML if the client prefers it", () => {
  const world = open("a")
  const yaml = (path: string, accept = "application/yaml"): string =>
    String(get(world, path, accept))
      .replace(/(uid|creationTimestamp|resourceVersion): .*/g, "$1")
      .replace(/ {2}managedFields:\n[^]*?time: .*\n/, "")
  expect(yaml(`${configMaps}/a`)).toBe(
    'apiVersion: v1\ndata:\n  x: "1"\nkind: ConfigMap\nmetadata:\n  creationTimestamp\n  name: a\n  namespace: default\n  resourceVersion\n  uid\n',
  )
  expect(yaml(configMaps)).toMatch(/^apiVersion: v1\nitems:\n- apiVersion: v1\n/)
  expect(yaml(configMaps, "application/yaml;as=Table;v=v1;g=meta.k8s.io")).toContain("kind: Table\n")
  expect(yaml(`${configMaps}/b`)).toContain('message: configmaps "b" not found\n')
  expect(get(world, `${configMaps}/a`, "application/yaml;q=0.5,application/json")).toMatchObject({ kind: "ConfigMap" })
})
