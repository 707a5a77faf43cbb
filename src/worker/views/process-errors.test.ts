import { expect, test } from "vitest"
import type { Kernel } from "../../core/sim/kernel.ts"
import { Laptop } from "../../dev/testing/laptop.ts"
import { blockersOf } from "../../teaching/diagnosis/blockers.ts"
import type { Reason } from "../../teaching/diagnosis/cause.ts"
import { clusterSnapshot } from "../../teaching/diagnosis/facts/snapshot.ts"
import { viewHosts } from "../observers/host-view.ts"

const errorsIn = (reasons: readonly Reason[]): readonly unknown[] =>
  reasons.flatMap(({ about, reasons: more }) => [...(about?.["error"] ? [about["error"]] : []), ...errorsIn(more)])

test('"why not" quotes the error of a misconfigured component @medium', () => {
  const laptop = new Laptop()
  const errorsOf = (key: string): readonly unknown[] => {
    const kernel = laptop.world.kernels[0] as Kernel
    return errorsIn(blockersOf(key, clusterSnapshot(kernel, viewHosts(kernel))))
  }
  const edit = (machine: string, line: string): string => laptop.exec(line, 15, undefined, machine)
  const manifests = "/etc/kubernetes/manifests"

  edit("control-plane", `sed -i s/--leader-elect/--elect/ ${manifests}/kube-scheduler.yaml`)
  laptop.exec("kubectl run web --image=nginx")
  expect(errorsOf("pods/default/web")).toEqual(["unknown flag: --elect"])

  edit("control-plane", `echo 'spec: [' >> ${manifests}/kube-scheduler.yaml`)
  expect(errorsOf("pods/default/web")).toEqual([expect.stringContaining("couldn't parse as pod(yaml: line")])

  edit("node-1", "rm /var/lib/kubelet/config.yaml; systemctl restart kubelet")
  expect(errorsOf("nodes/node-1")).toEqual([expect.stringMatching(/config.yaml: no such file or directory$/)])

  edit("control-plane", `sed -i s/:2379/:2479/ ${manifests}/kube-apiserver.yaml`)
  expect(errorsOf("pods/default/web")).toEqual([expect.stringMatching(/etcd at 127.0.0.1:2479: .*refused$/)])
})
