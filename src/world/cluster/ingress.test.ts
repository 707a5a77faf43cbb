import { expect, it } from "vitest"
import { Laptop } from "../../dev/testing/laptop.ts"
import type { Ingress } from "../../kubernetes/addons/ingress-nginx/ingress.ts"
import { chooseRoute } from "../../kubernetes/addons/ingress-nginx/routes.ts"

const visit = { headers: {}, draw: () => 0, hasEndpoints: () => true }

it("routes Ingress traffic from every node once a controller is running @slow", () => {
  const laptop = new Laptop({ nodes: 2 })
  laptop.exec("kubectl apply -f ingress.yaml", 25)
  expect(laptop.exec("curl -s -m 3 node-1")).toBe("[7]")
  expect(laptop.exec("kubectl get ingress")).toMatch(/shops +nginx +books.example +80 /)
  laptop.exec("kubectl apply -f ingress-nginx.yaml", 65)
  expect(laptop.exec("curl -s -H 'Host: books.example' node-1")).toBe("books\n[0]")
  expect(laptop.exec("curl -s node-2")).toBe("toys\n[0]")
  expect(laptop.exec("kubectl get ingress")).toMatch(/shops +nginx +books.example +10.0.16.11,10.0.16.12 +80 /)
  laptop.exec("kubectl delete pod toys")
  expect(laptop.exec("curl -s -o /dev/null -w '%{http_code}' node-2")).toBe("503[0]")
  expect(laptop.exec("kubectl delete ingress shops; curl -s -o /dev/null -w '%{http_code}' node-2")).toContain("404")
})

const ingressOf = (
  name: string,
  spec: NonNullable<Ingress["spec"]>,
  annotations: Readonly<Record<string, string>> = {},
): Ingress => ({
  apiVersion: "networking.k8s.io/v1",
  kind: "Ingress",
  metadata: { name, namespace: "default", creationTimestamp: `2026-01-01T12:00:0${name}Z`, annotations },
  spec,
})
const backendOf = (name: string) => ({ service: { name, port: { number: 80 } } })

it.each([
  ["a.example", "/", "any"],
  ["shop.example", "/", "shop"],
  ["shop.example", "/cart", "cart"],
  ["shop.example", "/cart/1", "shop"],
  ["shop.example", "/books/7?page=2", "books"],
  ["shop.example", "/bookshelf", "shop"],
  ["eu.wild.example", "/", "wild"],
  ["deep.eu.wild.example", "/", "any"],
  ["old.example", "/api/v1", "old /v1"],
  ["old.example", "/api/v1?page=2", "old /v1?page=2"],
  ["old.example", "/elsewhere", undefined],
  ["bare.example", "/cart", "fallback"],
])("%s%s goes to %s", (host, path, service) => {
  const rule = (own: string | undefined, ...paths: readonly (readonly [string, string, string])[]) => ({
    ...(own ? { host: own } : {}),
    http: { paths: paths.map(([at, pathType, name]) => ({ path: at, pathType, backend: backendOf(name) })) },
  })
  const all = [
    ingressOf("1", {
      rules: [
        rule("shop.example", ["/", "Prefix", "shop"], ["/books", "Prefix", "books"], ["/cart", "Exact", "cart"]),
        rule("*.wild.example", ["/", "Prefix", "wild"]),
        rule(undefined, ["/", "Prefix", "any"]),
      ],
    }),
    ingressOf(
      "2",
      { rules: [rule("old.example", ["/api(/.*)", "ImplementationSpecific", "old"])] },
      { "nginx.ingress.kubernetes.io/rewrite-target": "$1" },
    ),
    ingressOf("3", { rules: [rule("shop.example", ["/", "Prefix", "late"])] }),
    ingressOf("4", { rules: [{ host: "bare.example" }], defaultBackend: backendOf("fallback") }),
  ]
  const route = chooseRoute(all, host, path, visit)?.route
  expect(route && `${route.service.slice("default/".length)}${route.path === path ? "" : ` ${route.path}`}`).toBe(
    service,
  )
})

it("is not blocked by a path regex with catastrophic backtracking", () => {
  const hostile = ingressOf(
    "1",
    {
      rules: [
        {
          http: {
            paths: [
              { path: "/(a+)+$", pathType: "ImplementationSpecific", backend: backendOf("old") },
              { path: "/", pathType: "Prefix", backend: backendOf("any") },
            ],
          },
        },
      ],
    },
    { "nginx.ingress.kubernetes.io/rewrite-target": "/$1" },
  )
  expect(chooseRoute([hostile], "any.example", `/${"a".repeat(60)}!`, visit)?.route.service).toBe("default/any")
})
