import { optional, record } from "../../../core/base/shape/record.ts"
import { oneOf } from "../../../core/base/shape/scalars.ts"
import { list, type Shaped } from "../../../core/base/shape/shape.ts"
import { actorId } from "../../../core/sim/types.ts"
import { certificateNames, type CertificateChange } from "../agent-protocol.ts"
import { toHosts } from "./actions.ts"
import type { FaultInput, MachineFault, FaultScope } from "./fault.ts"

const settings = record({
  certificates: optional(list(oneOf(...certificateNames), { min: 1, max: certificateNames.length })),
})

/** These read their certificates only when they start. etcd reads its own for every connection. */
const restarted = ["kube-apiserver", "kube-controller-manager", "kube-scheduler"]

/** kubeadm's certificates on a control plane node get an end date in the past. When the fault ends they are renewed. */
export const certificatesExpired: MachineFault<Shaped<typeof settings>> = {
  hits: "machines",
  roles: ["control-plane"],
  everywhere: true,
  unit: "kubelet",
  settings,
  begin: (scope, { certificates = certificateNames }) => reissue(scope, certificates, true),
  end: (scope, { certificates = certificateNames }) => reissue(scope, certificates, false),
}

function reissue({ machines }: FaultScope, names: CertificateChange["names"], expired: boolean): readonly FaultInput[] {
  const body: CertificateChange = { type: "agent/certificates", by: "fault", names, expired }
  return [
    ...machines.map(({ id }) => ({ to: actorId(id, 0), body })),
    ...restarted.flatMap((process) => toHosts(machines, { type: "process/kill", process })),
  ]
}
