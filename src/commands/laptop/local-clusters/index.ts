import type { CallProgram, Machine } from "../../../machine/terminal/machine.ts"
import { loadTool, type ToolName } from "./tools.on-demand.ts"
import { programOnDemand } from "../../../machine/terminal/on-demand.ts"

const toolNamed = (name: ToolName): CallProgram => programOnDemand(() => loadTool(name))

/** The tools with which books and courses run containers and a cluster on the reader's computer. */
export const localClusterTools: Machine["programs"] = {
  docker: toolNamed("docker"),
  podman: toolNamed("podman"),
  minikube: toolNamed("minikube"),
  kind: toolNamed("kind"),
  k3d: toolNamed("k3d"),
}
