import { beforeAll, describe, expect, it } from "vitest"
import { seconds } from "../../core/base/time.ts"
import { boot, type HeadlessCluster } from "./headless-cluster.ts"
import { defaultTopology } from "./topology.ts"

let booted: HeadlessCluster

beforeAll(() => {
  booted = boot({ ...defaultTopology, profile: 1, nodes: 1 })
  booted.enter("kubectl run tools --image=busybox:1.36 -- sleep 3600")
  booted.run(seconds(10))
})

/** Runs each line in a copy of the cluster, and expects it to succeed. */
function expectSuccess(...lines: readonly string[]): void {
  const cluster = booted.fork()
  for (const line of lines) expect(cluster.enter(line), line).toBe("")
}

describe("profile 1", () => {
  it("enforces RBAC, as every profile does", () => {
    expectSuccess('kubectl --token "$(kubectl create token default)" get secrets -A 2>&1 | grep -q Forbidden')
  })

  it("fails at once to read a URL, because its recordings contain no downloads", () => {
    expectSuccess("kubectl apply -f https://example.invalid/web.yaml 2>&1 | grep -q 'no internet access'")
  })
})

describe("DNS in a cluster without the host internet", () => {
  it.each([
    ["missing", "NXDOMAIN"],
    ["example.com", "SERVFAIL"],
  ])("answers %s at once, with %s", (name, code) => {
    const cluster = booted.fork()
    const started = cluster.now
    expect(cluster.enter(`kubectl exec tools -- nslookup ${name} 2>&1 | tail -n 3 | grep -q ${code}`)).toBe("")
    expect(cluster.now - started).toBeLessThan(seconds(2))
  })
})
