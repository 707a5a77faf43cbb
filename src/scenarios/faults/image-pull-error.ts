import { actorId, type Body } from "../../sim/types.ts"
import { plain } from "./deeds.ts"
import type { Deed, MachineFault, Stage } from "./fault.ts"

/**
 * Removes images from the registry. Nodes that have them cached can still start them; other nodes get a not-found
 * error.
 */
export const imagePullError: MachineFault = {
  hits: "machines",
  roles: ["registry"],
  images: true,
  settings: plain,
  begin: (stage) => withhold(stage, "registry/withhold"),
  end: (stage) => withhold(stage, "registry/restore"),
}

/** Sends the registry's only process one message per image, because another fault may still withhold some of them. */
const withhold = ({ machines, names }: Stage, type: "registry/withhold" | "registry/restore"): readonly Deed[] =>
  machines.flatMap(({ id }) => names.map((name) => ({ to: actorId(id, 1), body: { type, images: [name] } as Body })))
