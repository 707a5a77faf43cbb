import { expect, it } from "vitest"
import { offeredTarget, parseTarget } from "./offered-traffic.ts"

const service = (namespace: string, name: string, summary: string, look: "ready" | "notReady" = "ready") =>
  [`services/${namespace}/${name}`, { kind: "Service", namespace, name, summary, look }] as const
const kubernetes = service("default", "kubernetes", "10.96.0.1:443/TCP")
const dns = service("kube-system", "kube-dns", "10.96.0.10:53/UDP")

it("offers the user's Service by name, or by address if there is no DNS", () => {
  expect(offeredTarget(new Map([kubernetes, dns]))).toBeUndefined()
  expect(offeredTarget(new Map([kubernetes, dns, service("default", "web", "10.96.12.7:80/TCP")]))).toBe("web")
  expect(offeredTarget(new Map([kubernetes, dns, service("shop", "api", "10.96.12.8:8080/TCP")]))).toBe("api.shop:8080")
  expect(offeredTarget(new Map([kubernetes, service("default", "web", "10.96.12.7:80:30080/TCP")]))).toBe(
    "10.96.12.7:80",
  )
})

it("prefers a Service with ready endpoints to the first one", () => {
  const empty = service("default", "empty", "10.96.12.9:80/TCP", "notReady")
  expect(offeredTarget(new Map([kubernetes, dns, empty]))).toBe("empty")
  expect(offeredTarget(new Map([kubernetes, dns, empty, service("default", "web", "10.96.12.7:80/TCP")]))).toBe("web")
})

it("prefers an application's exposed Service to those behind it", () => {
  const api = service("default", "api", "10.96.12.8:8080/TCP")
  const web = service("default", "web", "10.96.12.7:80:30080/TCP")
  expect(offeredTarget(new Map([kubernetes, dns, api, web]))).toBe("web")
})

it("splits a URL into target and path", () => {
  expect(parseTarget("http://web.shop:8080/cart?id=1", "/")).toEqual({ target: "web.shop:8080", path: "/cart?id=1" })
  expect(parseTarget("http://web/", "/health")).toEqual({ target: "web", path: "/health" })
  expect(parseTarget("web:8080", "/health")).toEqual({ target: "web:8080", path: "/health" })
})

it("offers a web server rather than a database", () => {
  const ready = { kind: "Service", namespace: "default", look: "ready" } as const
  const services = [
    { ...ready, name: "cache", summary: "10.96.0.2:6379" },
    { ...ready, name: "web", summary: "10.96.0.3:80" },
  ]
  expect(offeredTarget({ get: () => true, values: () => services })).toBe("web")
})
