// Copies of the private key of the cluster's certificate authority. A copy can sign an administrator's certificate.
import { prefixEnd } from "../../../core/base/table.ts"
import type { MachineReader } from "../conditions/cluster-reader.ts"
import type { Change } from "./change.ts"

const keyPath = "/etc/kubernetes/pki/ca.key"

/** Where people put files. */
const directories = ["/etc/kubernetes/", "/home/", "/root/", "/tmp/"]

const isControlPlane = ({ name, disk }: MachineReader): boolean =>
  name.startsWith("control-plane") || disk.read("/etc/kubernetes/manifests/kube-apiserver.yaml") !== undefined

/** Those on the laptop and the workers. A `scope` includes a copy by its machine or by its path. */
export function strayCaKeys(machines: readonly MachineReader[]): readonly Change[] {
  const originals = new Set(machines.filter(isControlPlane).map(({ disk }) => disk.read(keyPath)))
  return machines
    .filter((machine) => !isControlPlane(machine))
    .flatMap(({ name, disk, kubelet }) =>
      directories
        .flatMap((directory) => [...disk.entries(directory, prefixEnd(directory))])
        .filter(([, content]) => originals.has(content))
        .map(([path]): Change => ({
          kind: kubelet ? "Node" : "Machine",
          name,
          namespace: "",
          scopes: [name, path],
          aspect: "credentials",
          details: ["ca.key"],
          text: `has the private key of the cluster's certificate authority in ${path}`,
        })),
    )
}
