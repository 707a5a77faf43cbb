import { expect, test } from "vitest"
import { act, monitoredShop, valuesOf } from "../../dev/testing/monitoring.ts"

test("Prometheus sees a request as the users and the server do, and the users' first failures too @slow", () => {
  const cluster = monitoredShop()
  const server = "--image=orrery.dev/server:2 --port=8080 --env=PATHS=/search --annotations=prometheus.io/scrape=true"
  act(cluster, `kubectl run back ${server} --expose; kubectl run front ${server} --env=CALLS=back:8080`, 10)
  act(cluster, "kubectl expose pod front --type=NodePort")
  act(cluster, "kubectl exec back -- sh -c 'mkdir /tmp/metrics; echo backlog 7 > /tmp/metrics/queue.prom'")
  const traffic = [
    { name: "search", to: "svc/front", from: "outside", path: "/search?q=a", rps: 2, arrivals: "even" },
  ] as const
  cluster.sendToRunner({ type: "play/start", script: { traffic, goals: [{ name: "open", expect: "false" }] } })
  act(cluster, "true", 60)
  const rateOf = (selector: string): readonly number[] => valuesOf(cluster, `round(irate(${selector}[1m]))`)
  expect(rateOf('user_requests_total{stream="search", path="/search", code="200"}')).toEqual([2])
  expect(rateOf('http_requests_total{path="/search", code="200"}')).toEqual([2, 2])
  expect(valuesOf(cluster, "backlog")).toEqual([7])
  expect(valuesOf(cluster, 'user_requests_total{code="0"}')).toEqual([0])
  act(cluster, "kubectl delete pod front", 35)
  expect(rateOf('user_requests_total{code="0"}')).toEqual([2])
})
