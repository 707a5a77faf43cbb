import { actorId } from "../../../core/sim/types.ts"
import { noSettings } from "./actions.ts"
import type { FaultInput, MachineFault, FaultScope } from "./fault.ts"

/**
 * Removes images from the registry. Nodes that have them cached can still start them; other nodes get a not-found
 * error.
 */
export const imagePullError: MachineFault = {
  hits: "machines",
  roles: ["registry"],
  images: true,
  settings: noSettings,
  begin: (scope) => withhold(scope, "registry/withhold"),
  end: (scope) => withhold(scope, "registry/restore"),
}

/**
 * Sends the registry one message per image. Each image is then restored separately, so that one which another active
 * fault also withholds can stay unavailable.
 */
const withhold = (
  { machines, names }: FaultScope,
  type: "registry/withhold" | "registry/restore",
): readonly FaultInput[] =>
  machines.flatMap(({ id }) => names.map((name) => ({ to: actorId(id, 1), body: { type, images: [name] } })))
