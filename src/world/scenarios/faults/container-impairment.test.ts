import { describe, expect, test } from "vitest"
import { seconds } from "../../../core/base/time.ts"
import { boot, type HeadlessCluster } from "../../cluster/headless-cluster.ts"
import { defaultTopology } from "../../cluster/topology.ts"
import { timed, withFaults } from "../../../dev/testing/running-faults.ts"
import { degradationsOn } from "../../../machine/containers/degradations.ts"
import type { FabricState } from "../../../machine/net/places.ts"

const ticker = "setInterval(() => console.log(new Date().toISOString()), 1000)"
const pods = `apiVersion: v1
kind: Pod
metadata: {name: app}
spec:
  volumes: [{name: data, emptyDir: {}}, {name: cache, emptyDir: {}}]
  containers:
  - name: shell
    image: busybox
    command: [sh, -c, "echo hello > /data/index.html; sleep 9999"]
    volumeMounts: [{name: data, mountPath: /data}, {name: cache, mountPath: /cache}]
  - {name: web, image: nginx, volumeMounts: [{name: data, mountPath: /usr/share/nginx/html}, {name: cache, mountPath: /var/run/app}]}
  - {name: redis, image: redis, args: [--appendonly, "yes"], volumeMounts: [{name: cache, mountPath: /data}]}
  - {name: node, image: "node:22", command: [node, -e, "${ticker}"], volumeMounts: [{name: data, mountPath: /data}]}
---
apiVersion: v1
kind: Pod
metadata: {name: bare}
spec: {containers: [{name: web, image: nginx}]}
`
const lab = boot(defaultTopology)
lab.enter("kubectl apply -f -", pods)
lab.enter("kubectl wait --for=condition=Ready pod --all --timeout=5m")

const target = { names: ["app"] }
const exec = (cluster: HeadlessCluster, line: string, container = "shell") =>
  timed(cluster, `kubectl exec app -c ${container} -- ${line}`)

describe("VolumeError", () => {
  test("fails reads and writes of volumes only, and loses no data @medium", () => {
    const cluster = withFaults(lab, { kind: "VolumeError", target, duration: "20s" })
    expect(exec(cluster, "cat /data/index.html").text).toContain("Input/output error")
    expect(exec(cluster, "sh -c 'echo more >> /data/index.html'").text).toContain("Input/output error")
    expect(exec(cluster, "sh -c 'echo ok > /tmp/x; cat /tmp/x'").text).toBe("ok\n")
    expect(exec(cluster, "wget -qO- localhost").text).toContain("500 Internal Server Error")
    expect(exec(cluster, "redis-cli set a 1", "redis").text).toContain("MISCONF")
    expect(exec(cluster, `node -e 'fs.readFileSync("/data/index.html")'`, "node").text).toContain("EIO: i/o error")
    cluster.run(seconds(20))
    expect(exec(cluster, "cat /data/index.html").text).toBe("hello\n")
  })

  test("ENOSPC under one path leaves reads and other volumes alone", () => {
    const cluster = withFaults(lab, { kind: "VolumeError", target, with: { error: "ENOSPC", path: "/data" } })
    expect(exec(cluster, "touch /data/new").text).toContain("No space left on device")
    expect(exec(cluster, "cat /data/index.html").text).toBe("hello\n")
    expect(exec(cluster, "touch /cache/new").text).toBe("")
  })

  test.each([{}, { path: "/var/run/app" }])("with %j, hits a volume below the link /var/run", (settings) => {
    const cluster = withFaults(lab, { kind: "VolumeError", target, with: settings })
    for (const directory of ["/var/run/app", "/run/app"])
      expect(exec(cluster, `touch ${directory}/f`, "web").text).toContain("Input/output error")
  })

  test("hits the given share of accesses @medium", () => {
    const cluster = withFaults(lab, { kind: "VolumeError", target, with: { share: 25 } })
    const { text } = exec(cluster, "sh -c 'for i in $(seq 200); do cat /data/index.html; sleep 0.1; done'")
    expect((text.split("error").length - 1) / 200).toBeCloseTo(0.25, 1)
  })
})

test("VolumeLatency delays the commands and requests that use the volume @medium", () => {
  const cluster = withFaults(lab, { kind: "VolumeLatency", target, with: { delay: "2s" }, duration: "60s" })
  expect(exec(cluster, "cat /data/index.html")).toEqual({ text: "hello\n", seconds: expect.closeTo(2, 0) })
  expect(exec(cluster, "sh -c 'cat /data/index.html; touch /data/x; true'").seconds).toBeCloseTo(4, 0)
  expect(exec(cluster, "wget -qO- localhost")).toEqual({ text: "hello\n", seconds: expect.closeTo(2, 0) })
  expect(exec(cluster, "redis-cli set a 1", "redis").seconds).toBeCloseTo(2, 0)
  expect(exec(cluster, "cat /etc/hostname").seconds).toBeCloseTo(0, 0)
  cluster.run(seconds(60))
  expect(exec(cluster, "cat /data/index.html").seconds).toBeCloseTo(0, 0)
})

describe("ClockSkew", () => {
  const skewOf = (cluster: HeadlessCluster) =>
    Number(exec(cluster, "date +%s").text) - Number(cluster.command("date +%s").output)

  test("shifts the time of day until it ends, and overlapping faults add up", () => {
    const cluster = withFaults(
      lab,
      { kind: "ClockSkew", target, with: { offset: "-10m100ns" }, duration: "10s" },
      { kind: "ClockSkew", target, with: { offset: "1h" }, duration: "20s" },
    )
    for (const expected of [3_000, 3_600, 0]) {
      expect(skewOf(cluster)).toBeCloseTo(expected, -1)
      cluster.run(seconds(10))
    }
  })

  test("a program's timers keep their pace when its clock goes back", () => {
    const cluster = withFaults(lab, { kind: "ClockSkew", target, with: { offset: "-1h" } })
    cluster.run(seconds(5))
    const lines = cluster.command("kubectl logs app -c node --timestamps --since=5s").output.trim().split("\n")
    expect(lines.length).toBeGreaterThanOrEqual(4)
    for (const [node = 0, own = 0] of lines.map((line) => line.split(" ").map(Date.parse)))
      expect((own - node) / 60_000).toBeCloseTo(-60, 1)
  })

  test("a client whose clock is years ahead rejects a valid certificate", () => {
    const request = "curl -sS -o /dev/null https://example.com"
    expect(exec(lab.fork(), request, "web").text).toBe("")
    const cluster = withFaults(lab, { kind: "ClockSkew", target, with: { offset: "87000h" } })
    expect(exec(cluster, request, "web").text).toContain("certificate has expired")
  })
})

test.each([
  [{ kind: "VolumeError", target: { names: ["bare"] } }, "mounts no claim, emptyDir or hostPath"],
  [{ kind: "VolumeLatency", target, with: { path: "/database" } }, "at /database"],
  [{ kind: "ClockSkew", target, with: { container: "no" } }, "has no container no"],
  [{ kind: "ClockSkew", target: { selector: "component=etcd", namespace: "kube-system" } }, "not simulated"],
])("%j reports that it cannot act", (fault, reason) => {
  expect(withFaults(lab, fault).scenarioRun?.why).toContain(reason)
})

test.each([
  ["VolumeError", "volumeErrors"],
  ["VolumeLatency", "slowVolume"],
  ["ClockSkew", "clockSkew"],
  ["DNSError", "dnsFault"],
  ["PodBandwidth", "networkFault"],
])("observers see %s as %s while it lasts", (kind, degradation) => {
  const cluster = withFaults(lab, { kind, target, duration: "5s" })
  const seen = () => {
    const { hosts, fabric, now } = cluster.kernel
    const all = hosts.flatMap((host) => degradationsOn(host, (fabric as FabricState).rules, now))
    return [...new Set(all.map((each) => each.kind))]
  }
  expect(seen()).toEqual([degradation])
  cluster.run(seconds(5))
  expect(seen()).toEqual([])
})
