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

describe("profile 1 lacks the enforcement that came later", () => {
  it("warns that limits are not enforced", () => {
    const overrides = '{"spec":{"containers":[{"name":"a","image":"nginx","resources":{"limits":{"memory":"1Mi"}}}]}}'
    expectSuccess(
      `kubectl run a --image=nginx --overrides='${overrides}' 2>warnings`,
      "grep -q 'limits: not simulated: this cluster has profile 1' warnings",
    )
  })

  it("lets a ServiceAccount without roles read Secrets", () => {
    expectSuccess('kubectl --token "$(kubectl create token default)" get secrets -A')
  })
})

describe("corrections apply to profile 1 too", () => {
  it("passes only exported variables to a child shell", () => {
    expectSuccess(`a=1; export b=2; test "$(sh -c 'echo $a$b')" = 2`)
  })

  it("assigns a Pod when a Binding is created", () => {
    const binding = '{"apiVersion":"v1","kind":"Binding","metadata":{"name":"a"},"target":{"name":"node-1"}}'
    expectSuccess(
      `kubectl run a --image=nginx --overrides='{"spec":{"schedulerName":"none"}}'`,
      `echo '${binding}' | kubectl create -f - 2>warnings; test ! -s warnings`,
      "test $(kubectl get pod a -o jsonpath={.spec.nodeName}) = node-1",
    )
  })

  it("forwards a hostPort, without a warning that it would not", () => {
    const container = '{"name":"a","image":"nginx","ports":[{"containerPort":80,"hostPort":8080}]}'
    expectSuccess(
      `kubectl run a --image=nginx --overrides='{"spec":{"containers":[${container}]}}' 2>warnings; test ! -s warnings`,
      "kubectl wait --for=condition=Ready pod/a --timeout=60s",
      "curl -s node-1:8080 | grep -q nginx",
    )
  })

  it("mirrors the Endpoints of a Service without a selector", () => {
    const named = '"apiVersion":"v1","metadata":{"name":"db"}'
    expectSuccess(
      `echo '{${named},"kind":"Service","spec":{"ports":[{"port":80}]}}' | kubectl create -f -`,
      `echo '{${named},"kind":"Endpoints","subsets":[{"addresses":[{"ip":"10.9.9.9"}],"ports":[{"port":80}]}]}' | kubectl create -f -`,
      "sleep 2; kubectl get endpointslices | grep -q 10.9.9.9",
    )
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
