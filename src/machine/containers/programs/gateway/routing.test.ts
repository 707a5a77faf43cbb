import { expect, test } from "vitest"
import type { WebRequest } from "../../../net/web.ts"
import type { Match, ProxyConfig, ProxyRoute } from "./config.ts"
import { listenerFor, ruleFor } from "./routing.ts"

const route = (name: string, match: Match, hostname = ""): ProxyRoute => ({
  name,
  hostnames: [hostname],
  rules: [{ matches: [match], filters: [], backends: [], mirrors: [] }],
})

const config: ProxyConfig = {
  listeners: [
    {
      port: 80,
      hostname: "",
      routes: [
        route("older", {}),
        route("newer", {}),
        route("prefix", { path: { value: "/api/" } }),
        route("query", { path: { value: "/api/" }, queryParams: [{ name: "v", value: "2" }] }),
        route("method", { path: { value: "/api/" }, method: "POST" }),
        route("exact", { path: { type: "Exact", value: "/api" } }),
        route("pattern", { path: { type: "RegularExpression", value: "/item/[0-9]+" } }),
        route("wildcard", {}, "*.shop.example"),
      ],
    },
    { port: 80, hostname: "admin.example", routes: [] },
  ],
}

test.each([
  ["GET any.example /apiary", "older"],
  ["GET any.example /api/books", "prefix"],
  ["GET any.example /api/books?v=2", "query"],
  ["POST any.example /api/books?v=2", "method"],
  ["POST any.example /api", "exact"],
  ["GET any.example /item/12", "pattern"],
  ["GET any.example /item/12x", "older"],
  ["GET a.b.shop.example /api", "wildcard"],
  ["GET shop.example /", "older"],
  ["GET admin.example /", undefined],
])("%s goes to the route %s", (line, name) => {
  const [method = "", host = "", path = ""] = line.split(" ")
  const request: WebRequest = { type: "container/get", method, path, agent: "", client: "" }
  const listener = listenerFor(config, 80, host)
  expect(listener && ruleFor(listener, host, request)?.route).toBe(name)
})
