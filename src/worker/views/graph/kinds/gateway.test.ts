import { expect, test } from "vitest"
import { yamlObject } from "../../../../dev/testing/yaml-object.ts"
import type { ObjectIndex } from "../object-index.ts"
import { gateway, httpRoute } from "./gateway.ts"

const index = {
  all: new Map([["services/shop/web", yamlObject("spec: {ports: [{port: 80}]}")]]),
} as unknown as ObjectIndex
const attached = 'status: {parents: [{parentRef: {name: edge}, conditions: [{type: Accepted, status: "True"}]}]}'
const routeWith = (spec: string, status = attached) =>
  httpRoute.describe(
    yamlObject(`metadata: {name: a, namespace: shop}, spec: {${spec}}`, status) as never,
    index,
    {} as never,
  )
const toWeb = (path: string) => `{matches: [{path: {value: ${path}}}], backendRefs: [{name: web}]}`

test.each([
  ["", "starting", { say: "noController" }],
  ['conditions: [{type: Programmed, status: "False", reason: AddressNotAssigned}]', "starting", { say: "noAddress" }],
  [
    'addresses: [{value: a}], conditions: [{type: Programmed, status: "True"}], listeners: [{conditions: [{type: Conflicted, status: "False"}]}]',
    "ready",
    "a",
  ],
  [
    'addresses: [{value: a}], listeners: [{conditions: [{type: ResolvedRefs, status: "False", message: oops}]}]',
    "notReady",
    "a",
  ],
])("a Gateway with the status %j", (fields, look, status) => {
  const object = yamlObject(`spec: {listeners: [{protocol: HTTP, port: 80}]}, status: {${fields}}`)
  expect(gateway.describe(object as never, index, {} as never)).toEqual({ look, status, detail: "HTTP :80" })
})

test.each([
  [toWeb("/"), undefined],
  ["{backendRefs: [{name: web, weight: 2}, {name: new}]}", "web 67%, new 33%"],
  ["{backendRefs: [{name: web, weight: 0}, {name: new, weight: 0}]}", "web 0%, new 0%"],
  [
    "{matches: [{method: POST, headers: [{name: beta, value: a}]}], backendRefs: [{name: new}]}, {filters: []}",
    "POST / beta=a → new",
  ],
  [["/a", "/b", "/c", "/d"].map(toWeb).join(), "/a → web · /b → web · /c → web · /d → web"],
  [["/a", "/b", "/c", "/d", "/e"].map(toWeb).join(), "/a → web · /b → web · /c → web · …"],
])("a route says how it divides its requests: %#", (rules, detail) => {
  expect(routeWith(`rules: [${rules}]`)).toMatchObject({ look: "ready", detail })
})

test("a route's line is inactive to a Gateway that has not accepted it, and to a Service without the port", () => {
  const inactiveOf = (port: number) =>
    routeWith(
      `parentRefs: [{name: edge}, {name: other}], rules: [{backendRefs: [{name: web, port: ${port}}]}]`,
    )?.references?.map(({ inactive }) => inactive)
  expect([inactiveOf(80), inactiveOf(81)]).toEqual([
    [false, true, false],
    [false, true, true],
  ])
  expect(routeWith("", "")).toMatchObject({ look: "starting", detail: { say: "notAttached" } })
})
