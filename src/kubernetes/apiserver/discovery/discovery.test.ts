import { readFileSync } from "node:fs"
import { expect, test } from "vitest"
import { ApiWorld } from "../../../dev/testing/apiserver.ts"

const aggregated = "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList"

interface KindName {
  readonly group: string
  readonly version: string
  readonly kind: string
}
interface Served {
  readonly responseKind: KindName
  readonly verbs: readonly string[]
}
interface Resource extends Served {
  readonly resource: string
  readonly singularResource: string
  readonly scope: string
  readonly shortNames?: readonly string[]
  readonly categories?: readonly string[]
  readonly subresources?: readonly (Served & { readonly subresource: string })[]
}
interface GroupList {
  readonly items: readonly {
    readonly metadata: { readonly name?: string }
    readonly versions: readonly { readonly version: string; readonly resources: readonly Resource[] }[]
  }[]
}

const allVerbs = "create delete deletecollection get list patch update watch"
const verbsText = ({ verbs }: Served): string => (verbs.join(" ") === allVerbs ? "all verbs" : verbs.join(" "))
const kindText = ({ responseKind: { group, version, kind } }: Served): string =>
  [group, version, kind].filter(Boolean).join("/")
const marked = (mark: string, names: readonly string[] = []): string =>
  names.length > 0 ? ` ${mark}${names.join(",")}` : ""

/** Formats an aggregated discovery response with one line per resource. */
const lines = ({ items }: GroupList): string[] =>
  items.flatMap(({ metadata: { name }, versions }) =>
    versions.flatMap(({ version, resources }) =>
      resources
        .flatMap((each) => [
          `${each.resource} ${each.singularResource} ${kindText(each)} ${each.scope}: ${verbsText(each)}${marked("=", each.shortNames)}${marked("@", each.categories)}`,
          ...(each.subresources ?? []).map(
            (below) => `${each.resource}/${below.subresource} ${kindText(below)}: ${verbsText(below)}`,
          ),
        ])
        .map((line) => `${name ? `${name}/${version}` : version} ${line}`),
    ),
  )

test("aggregated discovery matches a real server's, in the same order", () => {
  const world = new ApiWorld()
  const own = ["/api", "/apis"].flatMap((path) =>
    lines(
      world.request("GET", path, undefined, undefined, { accept: `${aggregated},application/json` })
        .body as unknown as GroupList,
    ),
  )
  const real = readFileSync(new URL("real.txt", import.meta.url), "utf8")
    .trimEnd()
    .split("\n")
  expect(own).toEqual(real.filter((line) => own.includes(line)))
  expect(real.filter((line) => !own.includes(line))).toEqual([])
})

test("legacy discovery serves the same data one group at a time", () => {
  const world = new ApiWorld()
  expect(world.request("GET", "/api").body).toEqual({
    kind: "APIVersions",
    versions: ["v1"],
    serverAddressByClientCIDRs: [{ clientCIDR: "0.0.0.0/0", serverAddress: "10.0.0.10:6443" }],
  })
  const groups = world.request("GET", "/apis").body as { groups: { name: string }[] }
  expect(groups.groups.slice(0, 3).map(({ name }) => name)).toEqual(["apiregistration.k8s.io", "apps", "events.k8s.io"])
  expect(world.request("GET", "/apis/apps").body).toEqual({
    kind: "APIGroup",
    apiVersion: "v1",
    name: "apps",
    versions: [{ groupVersion: "apps/v1", version: "v1" }],
    preferredVersion: { groupVersion: "apps/v1", version: "v1" },
  })
  const core = world.request("GET", "/api/v1").body as { resources: { name: string }[] }
  expect(core).toMatchObject({ kind: "APIResourceList", groupVersion: "v1" })
  expect(core).not.toHaveProperty("apiVersion")
  expect(core.resources.find(({ name }) => name === "pods")).toEqual({
    name: "pods",
    singularName: "pod",
    namespaced: true,
    kind: "Pod",
    verbs: allVerbs.split(" "),
    shortNames: ["po"],
    categories: ["all"],
  })
  expect(core.resources.find(({ name }) => name === "pods/eviction")).toEqual({
    name: "pods/eviction",
    singularName: "",
    namespaced: true,
    group: "policy",
    version: "v1",
    kind: "Eviction",
    verbs: ["create"],
  })
  expect(world.request("GET", "/apis/apps/v1").body).toMatchObject({
    kind: "APIResourceList",
    apiVersion: "v1",
    groupVersion: "apps/v1",
  })
})

test("serves every path listed at the root, and returns 404 for others", () => {
  const world = new ApiWorld()
  const { paths } = world.request("GET", "/").body as { paths: string[] }
  expect(paths).toContain("/apis/apps/v1")
  for (const path of paths) expect([path, world.request("GET", path).status]).toEqual([path, 200])
  expect(world.request("GET", "/nope")).toMatchObject({
    status: 404,
    body: "404 page not found\n",
    headers: { "content-type": "text/plain; charset=utf-8" },
  })
  expect(world.request("POST", "/apis")).toMatchObject({ status: 405 })
})
