import { definitionsPrefix, withDefined, type Resources } from "../../kubernetes/apiserver/resources.ts"
import type { Kernel } from "../../core/sim/kernel.ts"
import { servedUnder } from "./observe.ts"
import { resources } from "./etcd-keys.ts"

/** The resources that the cluster's API currently serves, built-in and custom. For use outside the simulation. */
export const resourcesIn = (kernel: Kernel): Resources => withDefined(resources, servedUnder(kernel, definitionsPrefix))
