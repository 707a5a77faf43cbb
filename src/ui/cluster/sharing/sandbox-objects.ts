// The objects that the user has created in the open cluster.
import type { JsonObject } from "../../../core/base/json.ts"
import { headStart } from "../../../worker/protocol/time.ts"
import { peek } from "../engine/connection.ts"
import { world } from "../engine/world.ts"

/** Kinds and names that the cluster creates by itself, without an owner. */
const generated =
  /^(Endpoints|EndpointSlice|IPAddress|VolumeAttachment|CSINode|CertificateSigningRequest|ControllerRevision)\/|^ConfigMap\/kube-root-ca\.crt$|^ServiceAccount\/default$|^PersistentVolume\/pvc-/

/** The objects that were created in the open cluster after it had started, as kubectl's arguments. */
export function sandboxObjects(
  { resources, pods } = world.getState(),
): readonly { readonly type: string; readonly name: string; readonly namespace: string }[] {
  const ownPods = [...pods.values()]
    .filter(({ mirror }) => !mirror)
    .map((pod) => ({ ...pod, kind: "Pod", apiVersion: "v1" }))
  return [...resources.values(), ...ownPods]
    .filter(
      ({ kind, name, owner, createdAt }) =>
        owner === "" && createdAt >= headStart && !generated.test(`${kind}/${name}`),
    )
    .map(({ kind, apiVersion, name, namespace }) => ({
      type: [kind, ...apiVersion.split("/").slice(0, -1)].join("."),
      name,
      namespace,
    }))
}

/** Reads those objects, and leaves out any that cannot be read. */
export async function readSandboxObjects(): Promise<readonly JsonObject[]> {
  const answers = await Promise.all(
    sandboxObjects().map(({ type, name, namespace }) =>
      peek(`kubectl get ${type} ${JSON.stringify(name)} -n ${namespace || "default"} -o json`),
    ),
  )
  return answers.flatMap((answer) => (answer?.exit === 0 ? objectsIn(answer.text) : []))
}

/** The output for a very large object is cut, and is then no longer JSON. */
function objectsIn(output: string): readonly JsonObject[] {
  try {
    return [JSON.parse(output) as JsonObject]
  } catch {
    return []
  }
}
