import { describe, expect, it } from "vitest"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { dnsFilesOf } from "./dns-files.ts"

const files = (spec: object = {}): Readonly<Record<string, string>> =>
  dnsFilesOf(
    {
      apiVersion: "v1",
      kind: "Pod",
      metadata: { name: "web-0", namespace: "shop" },
      spec: { containers: [], ...spec },
    } as unknown as Pod,
    "10.244.1.2",
  )
const cluster =
  "search shop.svc.cluster.local svc.cluster.local cluster.local\nnameserver 10.96.0.10\noptions ndots:5\n"
const node = "nameserver 10.0.0.2\n"

describe("/etc/resolv.conf", () => {
  it.each([
    ["uses the cluster DNS by default", {}, cluster],
    ["uses the node's DNS with dnsPolicy Default", { dnsPolicy: "Default" }, node],
    ["uses the node's DNS with hostNetwork", { hostNetwork: true }, node],
    [
      "uses the cluster DNS with ClusterFirstWithHostNet",
      { hostNetwork: true, dnsPolicy: "ClusterFirstWithHostNet" },
      cluster,
    ],
    [
      "contains only dnsConfig with dnsPolicy None",
      {
        dnsPolicy: "None",
        dnsConfig: {
          nameservers: ["1.1.1.1"],
          searches: ["a.b"],
          options: [{ name: "ndots", value: "2" }, { name: "edns0" }],
        },
      },
      "search a.b\nnameserver 1.1.1.1\noptions ndots:2 edns0\n",
    ],
    [
      "merges dnsConfig into the defaults",
      {
        dnsConfig: {
          nameservers: ["1.1.1.1", "10.96.0.10"],
          searches: ["a.b", "cluster.local"],
          options: [{ name: "ndots", value: "1" }],
        },
      },
      "search shop.svc.cluster.local svc.cluster.local cluster.local a.b\nnameserver 10.96.0.10\nnameserver 1.1.1.1\noptions ndots:1\n",
    ],
  ])("%s", (_, spec, text) => expect(files(spec)["/etc/resolv.conf"]).toBe(text))
})

it("/etc/hosts has the Pod's hostname and hostAliases, and /etc/hostname has the hostname", () => {
  const own = files({ hostname: "db", hostAliases: [{ ip: "10.1.2.3", hostnames: ["foo.local", "bar.local"] }] })
  expect(own["/etc/hosts"]).toBe(
    "# Kubernetes-managed hosts file.\n127.0.0.1\tlocalhost\n::1\tlocalhost ip6-localhost ip6-loopback\n10.244.1.2\tdb\n10.1.2.3\tfoo.local\tbar.local\n",
  )
  expect(own["/etc/hostname"]).toBe("db\n")
  expect(files({ hostNetwork: true })["/etc/hosts"]).not.toContain("10.244.1.2")
})
