import type { CloudService } from "./api.ts"
import { instances } from "./instances.ts"
import { loadBalancers } from "./load-balancers.ts"
import { nodeGroups } from "./node-groups.ts"
import { routes } from "./routes.ts"
import { volumes } from "./volumes.ts"

/** Every collection of the cloud API. */
export const cloudServices: readonly CloudService[] = [instances, routes, loadBalancers, volumes, nodeGroups]
