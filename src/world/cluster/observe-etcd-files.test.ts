import { assert, expect, test } from "vitest"
import { boot } from "./headless-cluster.ts"
import { etcdDataAt, servedDirectory } from "./observe-etcd-files.ts"
import { defaultTopology } from "./topology.ts"

test("a snapshot keeps the keys of its moment, and the data directory follows its member", () => {
  const cluster = boot({ ...defaultTopology, profile: 4, zones: 1, nodes: 1 })
  const pki = "/etc/kubernetes/pki/etcd"
  const save = `etcdctl --cacert ${pki}/ca.crt --cert ${pki}/server.crt --key ${pki}/server.key snapshot save /root/a.db`
  cluster.command("kubectl create configmap shop-a")
  expect(cluster.command(`${save} && head -c 200 /root/a.db > /root/cut.db`, { host: "control-plane" }).problem).toBe(
    "",
  )
  cluster.command("kubectl create configmap shop-b")
  const host = cluster.kernel.hosts.find(({ spec }) => spec.name === "control-plane")
  assert(host)
  const prefix = "/registry/configmaps/default/shop-"
  const namesAt = (path: string) => {
    const data = etcdDataAt(host, path)
    return typeof data === "object" ? data.keysUnder(prefix).map(({ key }) => key.slice(prefix.length)) : data
  }
  expect(servedDirectory(host)).toBe("/var/lib/etcd")
  expect(["/root/a.db", "/var/lib/etcd", "/root/cut.db", "/etc/hosts", "/absent"].map(namesAt)).toEqual([
    ["a"],
    ["a", "b"],
    "damaged",
    undefined,
    undefined,
  ])
})
