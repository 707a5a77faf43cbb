import { assert } from "../../core/base/assert.ts"
import { expect, it } from "vitest"
import { boot } from "./headless-cluster.ts"
import { readTopology } from "./topology.ts"

it("obeys haproxy.cfg in front of API servers with an external etcd @slow", () => {
  const topology = readTopology({ profile: 3, controlPlanes: 3, etcdTopology: "external", nodes: 1 })
  assert(!("error" in topology), "the topology is valid")
  const cluster = boot(topology)
  const run = (line: string): string => cluster.command(line).output
  const onBalancer = (line: string): string => run(`ssh load-balancer '${line}'`)
  const configure = (edit: string, job = "reload"): string =>
    onBalancer(`sed "${edit}" good.cfg > /etc/haproxy/haproxy.cfg; systemctl ${job} haproxy; sleep 3`)
  const request = (): string => run("kubectl get --raw /livez")
  onBalancer("cp /etc/haproxy/haproxy.cfg good.cfg")

  expect(configure("s/balance/balanse/")).toContain("Job for haproxy.service failed.")
  expect(request()).toContain("ok")
  expect(configure("s/balance/balanse/", "restart")).toContain("control process exited with error code")
  expect(request()).toContain("was refused")

  configure("/mode tcp/d", "restart")
  expect(request()).toContain("server gave HTTP response to HTTPS client")

  configure("s/ check-ssl//")
  expect(request()).toContain("EOF")
  expect(onBalancer("journalctl -u haproxy -n 2")).toMatch(/wrong status, code: 400[^]*has no server available!/)

  configure("s/10:6443/10:6444/; s/11:6443/11:6443 backup/; /httpchk/d")
  for (let i = 0; i < 3; i++) expect(request()).toContain("ok")
  expect(onBalancer("grep 10.0.8.10 /var/log/haproxy.log | tail -2").match(/control-plane-\d/g)).toEqual([
    "control-plane-3",
    "control-plane-3",
  ])
  expect(onBalancer("journalctl -u haproxy -n 1")).toMatch(/control-plane-1 is DOWN.*Connection refused/)
})
