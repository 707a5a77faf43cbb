import { describe, expect, test } from "vitest"
import { seconds } from "../../../core/base/time.ts"
import { faultLab } from "../../../dev/testing/fault-lab.ts"
import { timed, withFaults } from "../../../dev/testing/running-faults.ts"
import { faults } from "./index.ts"

const lab = faultLab()
const web = { selector: "app=web" }
const far = { names: ["far"] }
const webIp = lab.command("kubectl get pod -l app=web -o jsonpath='{.items[0].status.podIP}'").output
const inPod = (pod: string, line: string) => `kubectl exec ${pod} -c b -- ${line}`
const get = (pod: string, url: string) => inPod(pod, `wget -qO /dev/null -T 20 ${url}`)

describe("direction", () => {
  test.each([
    ["both", 4],
    ["sent", 2],
    ["received", 2],
  ])("a delay of 1 s on %s packets adds %i s to a new connection, for client and server alike", (direction, total) => {
    for (const target of [web, far]) {
      const cluster = withFaults(lab, { kind: "PodLatency", target, with: { delay: "1s", direction } })
      expect(timed(cluster, get("far", webIp)).seconds).toBeCloseTo(total, 0)
    }
  })

  test("a request never reaches a server whose sent packets are dropped", () => {
    const cluster = withFaults(lab, { kind: "PodPartition", target: web, with: { direction: "sent" } })
    expect(timed(cluster, get("far", `${webIp}/unseen`)).text).toContain("timed out")
    expect(cluster.command("kubectl logs -l app=web --tail=100").output).not.toContain("unseen")
  })
})

describe("external targets", () => {
  test.each([
    ["example.com", true],
    ["www.example.com:80", true],
    ["198.51.0.0/16", true],
    ["example.com:443", false],
    ["8.8.8.8", false],
  ])("a partition from %s blocks http://example.com: %s", (address, isBlocked) => {
    const cluster = withFaults(lab, { kind: "PodPartition", target: far, with: { external: [address] } })
    expect(timed(cluster, get("far", "example.com")).text.includes("timed out")).toBe(isBlocked)
    expect(timed(cluster, get("far", "web")).text).toBe("")
    expect(timed(cluster, get("near", "example.com")).text).toBe("")
  })

  test.each(["api.stripe.com", "1.2.3.4:70000", "10.0.0.0/33", ""])("%j is refused", (address) => {
    expect(faults.PodPartition.settings.problems({ external: [address] }, "with")).toEqual([
      { path: "with.external[0]", message: expect.stringContaining("a simulated site (example.com") },
    ])
  })

  test("received packets cannot be chosen", () => {
    const fault = { kind: "PodLatency", target: far, with: { external: ["8.8.8.8"], direction: "received" } }
    expect(() => withFaults(lab, fault)).toThrow("only sent packets")
  })
})

test("peerCount cuts off only that many peers", () => {
  const cluster = withFaults(lab, {
    kind: "PodPartition",
    target: web,
    with: { peers: "app in (near,far,web)", peerCount: 1 },
  })
  const blocked = ["near", "far"].filter((pod) => timed(cluster, get(pod, webIp)).text.includes("timed out"))
  expect(blocked).toHaveLength(1)
})

test("a bandwidth limit delays a response by its size, and concurrent responses queue", () => {
  const cluster = withFaults(lab, { kind: "PodBandwidth", target: web, with: { kibPerSecond: 10, direction: "sent" } })
  cluster.command(
    "kubectl exec deploy/web -- sh -c 'head -c 30720 /dev/zero | tr \"\\0\" x > /usr/share/nginx/html/big'",
  )
  expect(timed(cluster, get("far", webIp)).seconds).toBeLessThan(0.5)
  expect(timed(cluster, get("far", `${webIp}/big`)).seconds).toBeCloseTo(3, 0)
  const twice = `sh -c 'wget -qO /dev/null ${webIp}/big & wget -qO /dev/null ${webIp}/big; wait'`
  expect(timed(cluster, inPod("far", twice)).seconds).toBeCloseTo(6, 0)
})

test("duplicate packets do not repeat a TCP request", () => {
  const cluster = withFaults(lab, { kind: "PodPacketDuplication", target: far, with: { share: 100 } })
  timed(cluster, get("far", "web/once"))
  expect(cluster.command("kubectl logs -l app=web --tail=100").output.match(/"GET \/once.*" 404/g)).toHaveLength(1)
})

describe("DNSError", () => {
  test("fails the matching names for the target only, until it ends @medium", () => {
    const cluster = withFaults(lab, { kind: "DNSError", target: far, with: { patterns: ["w?b.*"] }, duration: "20s" })
    expect(timed(cluster, get("far", "web")).text).toContain("bad address")
    expect(timed(cluster, inPod("far", "nslookup web.default.svc.cluster.local")).text).toContain("SERVFAIL")
    expect(timed(cluster, get("far", "example.com")).text).toBe("")
    expect(timed(cluster, get("near", "web")).text).toBe("")
    cluster.run(seconds(20))
    expect(timed(cluster, get("far", "web")).text).toBe("")
  })

  test("a random answer sends connections to an address that does not respond", () => {
    const cluster = withFaults(lab, {
      kind: "DNSError",
      target: far,
      with: { patterns: ["example.com"], answer: "random" },
    })
    expect(timed(cluster, inPod("far", "nslookup example.com")).text).toContain("203.0.113.")
    expect(timed(cluster, get("far", "example.com")).text).toContain("timed out")
  })
})
