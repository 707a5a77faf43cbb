// The annotations, the choice of endpoints and the log, without a running controller.
import { describe, expect, test } from "vitest"
import {
  ingressNotSimulated,
  ingressSettingsNotSimulated,
} from "../../../core/api/kinds/networking/ingress-not-simulated.ts"
import type { ApiObject } from "../../../core/api/meta.ts"
import { seconds } from "../../../core/base/time.ts"
import { yamlObject } from "../../../dev/testing/yaml-object.ts"
import type { WebRequest, WebResponse } from "../../../machine/net/web.ts"
import { affinityOf, stickyEndpoint, withSessionCookie, type Affinity } from "./affinity.ts"
import { nextEndpoint } from "./balancer.ts"
import type { Target } from "./external-name.ts"
import type { Ingress } from "./ingress.ts"
import { accessLine, backendFindings, classFinding, errorLine } from "./log.ts"
import { proxySettingsOf } from "./proxy-settings.ts"
import type { IngressState, ProxiedRequest, RoutedRequest } from "./state.ts"

function ingressWith(settings: Record<string, string> = {}, paths = ["/", "/shop"], more = "") {
  const annotations = Object.fromEntries(
    Object.entries(settings).map(([name, value]) => [`nginx.ingress.kubernetes.io/${name}`, value]),
  )
  const rule = {
    http: { paths: paths.map((path, i) => ({ path, backend: { service: { name: `s${i}`, port: { number: 80 } } } })) },
  }
  return yamlObject(
    `metadata: ${JSON.stringify({ name: "in", namespace: "shop", annotations })}, spec: {rules: [${JSON.stringify(rule)}]}`,
    more,
  ) as Ingress & ApiObject
}

const defaults = {
  connectMax: seconds(5),
  readMax: seconds(60),
  conditions: ["error", "timeout"],
  triesMax: 3,
  retryMax: 0,
}

test.each([
  [{}, {}],
  [
    { "proxy-connect-timeout": "1", "proxy-read-timeout": "2", "proxy-next-upstream-timeout": "3" },
    { connectMax: seconds(1), readMax: seconds(2), retryMax: seconds(3) },
  ],
  [{ "proxy-connect-timeout": "0", "proxy-read-timeout": "2s" }, {}],
  [{ "proxy-next-upstream": " error  http_503 " }, { conditions: ["error", "http_503"] }],
  [{ "proxy-next-upstream": "error http_501" }, {}],
  [{ "proxy-next-upstream-tries": "1" }, { triesMax: 1 }],
  [{ "proxy-next-upstream-tries": "0" }, { triesMax: 20 }],
  [{ "proxy-next-upstream-tries": "21" }, { triesMax: 20 }],
])("an invalid setting means the default: %j", (settings, expected) => {
  expect(proxySettingsOf(ingressWith(settings))).toEqual({ ...defaults, ...expected })
})

test.each([
  [{ "proxy-next-upstream-tries": "20" }, "/a(?!b)", []],
  [{ "proxy-next-upstream-tries": "21" }, "/", ["tries]"]],
  [{ "proxy-next-upstream-tries": "0" }, "/", ["tries]"]],
  [{ "limit-rps": "1" }, "/", ["rps]"]],
  [{ "use-regex": "true" }, "/a(?!b)", ["paths[0].path"]],
  [{ "rewrite-target": "/" }, String.raw`/(a)\1`, ["paths[0].path"]],
  [{ "use-regex": "true" }, String.raw`/[*+]\++(?:a)`, []],
])("what is not simulated of %j with the path %s is reported", (settings, path, endings) => {
  expect(ingressNotSimulated(ingressWith(settings, [path])).map((gap) => gap.path)).toEqual(
    endings.map((each) => expect.stringContaining(each)),
  )
})

test.each([
  ["name: my-ingress-nginx-controller", 1],
  ["name: a, labels: {app.kubernetes.io/name: ingress-nginx}", 1],
  ["name: tcp-services, namespace: ingress-nginx", 1],
  ["name: tcp-services, namespace: shop", 0],
  ["name: a, namespace: ingress-nginx", 0],
])("only the controller's own ConfigMaps are reported: %s", (metadata, count) => {
  expect(ingressSettingsNotSimulated(yamlObject(`metadata: {${metadata}}, data: {a: b}`) as never)).toHaveLength(count)
})

const endpoints = [1, 2, 3].map((number) => ({ address: `10.0.0.${number}`, port: 80 })) as [Target, Target, Target]
const request = { path: "/shop/cart" } as WebRequest
const response = { status: 200, body: "hello" } as WebResponse
const affinityWith = (settings: Record<string, string> = {}, more = {}) =>
  affinityOf(ingressWith({ affinity: "cookie", ...settings }), { ...request, ...more }) as Affinity
const cookieFor = (endpoint: Target) =>
  withSessionCookie(response, affinityWith(), endpoint).headers?.["set-cookie"]?.split(";")[0]
const sessionOn = (endpoint: Target, settings = {}) =>
  affinityWith(settings, { headers: { cookie: cookieFor(endpoint) } })

describe("a session cookie", () => {
  test("is for the longest matching path, unless annotations say otherwise", () => {
    expect(affinityOf(ingressWith(), request)).toBeUndefined()
    expect(affinityWith()).toEqual({
      name: "INGRESSCOOKIE",
      attributes: "Path=/shop; HttpOnly",
      value: null,
      changesOnFailure: false,
    })
    expect(affinityWith({}, { path: "/a", tls: true }).attributes).toBe("Path=/; Secure; HttpOnly")
    const settings = { name: "route", path: "/x", expires: "9", "max-age": "60", secure: "true", samesite: "Lax" }
    expect(
      affinityWith(
        Object.fromEntries(Object.entries(settings).map(([key, value]) => [`session-cookie-${key}`, value])),
      ),
    ).toMatchObject({
      name: "route",
      attributes: "Max-Age=60; Path=/x; Secure; HttpOnly; SameSite=Lax",
    })
  })

  test("names its endpoint, and is set again only for another one", () => {
    const [first, second] = endpoints
    const session = sessionOn(second)
    expect([stickyEndpoint(session, endpoints), stickyEndpoint(session, [first])]).toEqual([second, undefined])
    expect(withSessionCookie(response, session, second)).toBe(response)
    expect(withSessionCookie({ ...response, headers: { "set-cookie": "a=b" } }, session, first).headers).toEqual({
      "set-cookie": `a=b, ${cookieFor(first)}; Path=/shop; HttpOnly`,
    })
  })
})

describe("the endpoint of a try", () => {
  /** The last digits of the addresses of four requests. */
  function turnsOf(more: Partial<ProxiedRequest>, offered: readonly Target[] = endpoints) {
    const state = { turns: new Map() } as unknown as IngressState
    const proxied = {
      route: { service: "shop/web", port: 80 },
      tried: [],
      external: { endpoints: offered },
      ...more,
    } as ProxiedRequest
    return Array.from({ length: 4 }, () => nextEndpoint(state, proxied)?.address.at(-1)).join("")
  }
  const tried = [endpoints[1]]

  test.each([
    ["takes its turn, even after a failure there", { tried }, "2312"],
    ["stays with its session, even after a failure there", { tried, affinity: sessionOn(endpoints[1]) }, "2222"],
    [
      "stays with a session that has not failed",
      { affinity: sessionOn(endpoints[1], { "session-cookie-change-on-failure": "true" }) },
      "2222",
    ],
    [
      "can leave its session after a failure",
      { tried, affinity: sessionOn(endpoints[1], { "session-cookie-change-on-failure": "true" }) },
      "3131",
    ],
    ["avoids a failed one for a new session", { tried, affinity: affinityWith() }, "3131"],
    ["is any for a new session once all have failed", { tried: endpoints, affinity: affinityWith() }, "2312"],
  ])("%s", (_, proxied, expected) => expect(turnsOf(proxied)).toBe(expected))

  test("is the last one if the backend has none left", () => expect(turnsOf({ tried }, [])).toBe("2222"))
})

describe("the log", () => {
  test.each([
    ["", "does not contain a valid IngressClass"],
    ["spec: {ingressClassName: alb}", "no object matching key"],
    ["metadata: {annotations: {kubernetes.io/ingress.class: alb}}", "annotation is not equal"],
  ])("says why an Ingress with %j is ignored", (more, error) => {
    expect(classFinding(ingressWith({}, [], more), false)[1]).toContain(error)
    expect(classFinding(ingressWith({}, [], more), true)[1]).toContain("Found valid IngressClass")
  })

  test("warns of a Service that has no endpoint, or does not exist", () => {
    const counts: Record<string, number> = { "shop/s0": 1, "shop/s1": 0 }
    expect(backendFindings(ingressWith({}, ["/a", "/b", "/c"]), (service) => counts[service])).toEqual([
      ["W", expect.stringContaining('Service "shop/s1" does not have any active Endpoint')],
      ["W", expect.stringContaining('no object matching key "shop/s2"')],
    ])
  })

  test("has every try of a request", () => {
    const routed = {
      request: { path: "/a", client: "1.1.1.1", agent: "curl", host: "shop.test" },
      route: { service: "shop/web", port: 80, host: "", path: "/b" },
      tried: endpoints.slice(0, 2),
      statuses: [502, 200],
    } as unknown as RoutedRequest
    expect(accessLine(routed, response)).toContain(
      '"GET /a HTTP/1.1" 200 5 "-" "curl" [shop-web-80] [] 10.0.0.1:80, 10.0.0.2:80 502, 200\n',
    )
    expect(accessLine({ ...routed, tried: [] }, response)).toContain("[] - -\n")
    expect(errorLine(7, "failed", routed)).toContain(
      '*7 failed, client: 1.1.1.1, server: _, request: "GET /a HTTP/1.1", upstream: "http://10.0.0.2:80/b", host: "shop.test"\n',
    )
  })
})
