import type { CallProgram } from "../../../machine/terminal/machine.ts"
import { nodeProgram } from "../node-program.ts"
import { aptGet } from "./apt-get.ts"
import { aptMark } from "./apt-mark.ts"
import { orOnLoadBalancer } from "./load-balancer.ts"
import { aptCache, dpkg } from "./queries.ts"

/** Debian's package commands, for the three packages of Kubernetes. */
export const packagePrograms: Readonly<Record<string, CallProgram>> = {
  apt: orOnLoadBalancer(
    nodeProgram("apt", (args, node) => (args.argv[0] === "policy" ? aptCache : aptGet)(args, node)),
  ),
  "apt-cache": nodeProgram("apt-cache", aptCache),
  "apt-get": orOnLoadBalancer(nodeProgram("apt-get", aptGet)),
  "apt-mark": nodeProgram("apt-mark", aptMark),
  dpkg: nodeProgram("dpkg", dpkg),
}
